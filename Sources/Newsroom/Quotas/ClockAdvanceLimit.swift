public import Replication

/// Limits every stamp and term that comes from another machine. If the stamp range were exhausted,
/// tokens could never rise again.
///
/// One member can advance the clock by at most `NewsroomLimits.clockAdvance` at once, and by the
/// same amount per minute. An entry beyond the clock is not merged, and anti-entropy delivers it
/// again. Entries that are legitimately ahead, as after a partition, therefore arrive some minutes
/// late, and exhausting the range would take centuries. No term exceeds the clock either, so terms
/// need no budget of their own.
extension NewsroomState {
    /// Advances the clock towards a member's stamp. Returns false if the stamp is beyond the
    /// member's budget.
    @discardableResult
    mutating func advanceClock(
        _ stamp: LamportStamp, from other: MemberID, under rules: CommonRules
    ) -> Bool {
        guard rules.advanceClock(&clockPushes, &clock, stamp, other, moment) else {
            drop(.farAhead)
            return false
        }
        return true
    }

    /// Returns whether an entry may be merged now: its member's quota has room, and the clock has
    /// reached, or can be advanced to, the entry's stamps and term.
    mutating func admits(_ entry: NewsroomEntry, under rules: CommonRules) -> Bool {
        guard quotas.spendEntry(of: entry.member, at: moment) else {
            refuse(.entries, of: entry.member)
            quotas.pauseEntries(from: entry.member, at: moment)
            return false
        }
        guard advanceClockToEntry(entry, under: rules) else {
            quotas.pauseEntries(from: entry.member, at: moment)
            return false
        }
        return true
    }

    private mutating func advanceClockToEntry(_ entry: NewsroomEntry, under rules: CommonRules)
        -> Bool
    {
        guard case .claim(let claim) = entry.payload.body else {
            return advanceClock(entry.lamport, from: entry.member, under: rules)
        }
        // A rival's next claim must have a higher term, and a later stamp.
        let term = LamportStamp(clamping: claim.term.number)
        return advanceClock(
            max(entry.lamport, claim.id.lamport, term), from: entry.member, under: rules)
    }

    /// Returns the delta cut off before the first entry that may not be merged now.
    mutating func admitted(_ delta: NewsroomDelta, under rules: CommonRules) -> NewsroomDelta {
        let known = delta.entries.prefix {
            replica.knows($0) || admits($0, under: rules)
        }
        guard known.count < delta.entries.count else { return delta }
        return NewsroomDelta(
            member: delta.member, instance: delta.instance, from: delta.from,
            upTo: min(delta.upTo, known.last?.version ?? delta.from), entries: Array(known))
    }

    /// Advances the clock towards a greeting's stamp. A newcomer has no clock yet, so it adopts the
    /// newsroom's, which may be years ahead, from the first peer that greets it.
    mutating func advanceClockOnGreeting(
        _ stamp: LamportStamp, from other: MemberID, under rules: CommonRules
    ) {
        let isNewcomer = keyring.newsroomKey == nil
        if isNewcomer, stamp <= clock.now.advanced(by: NewsroomLimits.firstClockAdvance) {
            clock.merge(stamp)
        } else {
            advanceClock(stamp, from: other, under: rules)
        }
    }

    /// The members that advance this node's clock more than normal work does, each with its total
    /// since the daemon started, largest first.
    public var clockDrivers: [(member: MemberID, advance: UInt64)] {
        let totals = clockPushes.totals
        return clockPushes.drivers(at: moment).map { ($0, totals[$0] ?? 0) }
    }

    /// Whether this node's clock is so far ahead that no present member accepts its entries.
    public var isFarAhead: Bool {
        // Twice the limit, because this clock may just have been advanced by one full step. The
        // other members catch up within a second.
        let reach = NewsroomLimits.clockAdvance * 2
        guard clock.now.value > reach else { return false }
        var isHeard = false
        // order-free: an existence test
        for (other, peer) in detector.peers where peer.status == .here {
            guard let beacon = detector.newestBeacons[other] else { continue }
            if beacon.lamport.advanced(by: reach) >= clock.now { return false }
            isHeard = true
        }
        return isHeard
    }
}
