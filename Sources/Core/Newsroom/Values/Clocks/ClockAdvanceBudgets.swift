public import Replication

/// Tracks and limits how far each member's messages advance this node's Lamport clock.
public struct ClockAdvanceBudgets: Hashable, Sendable {
    private struct Push: Hashable, Sendable {
        var budget: TokenBucket
        /// The member's recent advances, which distinguish normal work from an attempt to drive the
        /// clock up.
        var lately: TokenBucket
        var total: UInt64 = 0

        init(at now: Moment) {
            let size = NewsroomLimits.clockAdvance
            budget = TokenBucket(size, each: NewsroomLimits.clockAdvancePeriod, at: now)
            lately = TokenBucket(size, each: NewsroomLimits.clockWatch, at: now)
        }
    }

    private var pushes: [MemberID: Push] = [:]

    /// How far each member has advanced the clock since the daemon started.
    public var totals: [MemberID: UInt64] { pushes.mapValues(\.total) }

    /// Advances a clock towards `stamp` as far as the member's budget allows. Returns whether it
    /// reached `stamp`.
    package mutating func push(
        _ clock: inout LamportClock, to stamp: LamportStamp, by member: MemberID, at now: Moment
    ) -> Bool {
        guard stamp > clock.now else { return true }
        let distance = stamp.value - clock.now.value
        var push = pushes[member] ?? Push(at: now)
        let step = min(distance, push.budget.left(at: now))
        clock.merge(clock.now.advanced(by: step))
        push.budget.spend(step, at: now)
        push.lately.spend(step, at: now)
        push.total += step
        pushes[member] = push
        return step == distance
    }

    /// Returns the members that recently advanced the clock more than normal work does, largest
    /// total first.
    func drivers(at now: Moment) -> [MemberID] {
        pushes.filter { $0.value.lately.spent(at: now) > NewsroomLimits.clockDriven }
            .sorted { ($1.value.total, $0.key) < ($0.value.total, $1.key) }.map(\.key)
    }

    package mutating func forget(_ member: MemberID) { pushes[member] = nil }
}
