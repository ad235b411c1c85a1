public import Replication

/// Limits every stamp and term that comes from another machine. If the stamp range were exhausted,
/// tokens could never rise again.
///
/// One member can advance the clock by at most `NewsroomLimits.clockAdvance` at once, and by the
/// same amount per minute. An entry beyond the clock is not merged, and anti-entropy delivers it
/// again. Entries that are legitimately ahead, as after a partition, therefore arrive some minutes
/// late, and exhausting the range would take centuries. No term exceeds the clock either, so terms
/// need no budget of their own.
extension LocalNode {
    /// Advances the clock towards a member's stamp. Returns false if the stamp is beyond the
    /// member's budget.
    @discardableResult
    package mutating func advanceClock(
        _ stamp: LamportStamp, from other: MemberID
    ) -> Bool {
        guard clockPushes.push(&clock, to: stamp, by: other, at: moment) else {
            drop(.farAhead)
            return false
        }
        return true
    }

    /// The members that advance this node's clock more than normal work does, each with its total
    /// since the daemon started, largest first.
    public var clockDrivers: [(member: MemberID, advance: UInt64)] {
        let totals = clockPushes.totals
        return clockPushes.drivers(at: moment).map { ($0, totals[$0] ?? 0) }
    }

    /// Advances the clock to a token that an external store has seen, so that the next claim
    /// exceeds it. Returns false if peers would reject such a large step.
    package mutating func raiseClock(to token: LamportStamp) -> Bool {
        guard token <= clock.now.advanced(by: NewsroomLimits.clockAdvance), token < .max else {
            return false
        }
        return clockPushes.push(&clock, to: token, by: member, at: moment)
    }
}
