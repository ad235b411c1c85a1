internal import Replication

/// Decides when this voter starts a ballot for the next configuration. Voters wait in turn, and
/// back off randomly for longer after each undecided ballot, so that soon only one of them is
/// proposing.
struct BallotScheduler: Hashable, Sendable {
    /// The earliest time for the next ballot, or nil while there is nothing to decide.
    private var next: Moment?
    /// The number of ballots since the last decision.
    private(set) var round = 0
    /// The last time this voter sealed although no change of voters was due.
    private var needless: Moment?
    /// For each proposer, the number of its ballots that this voter joined, and the time until
    /// which it joins no more of them.
    private var joined: [MemberID: Joined] = [:]

    private struct Joined: Hashable {
        let count: Int
        let until: Moment
    }

    /// Resets the schedule when there is nothing left to decide.
    mutating func reset() {
        next = nil
        round = 0
        joined = [:]
    }

    /// Returns whether to start a ballot now. `turn` is the number of voters that should start one
    /// first.
    mutating func isDue(turn: Int, at now: Moment) -> Bool {
        let due = next ?? now + NewsroomLimits.ballotDelay * Int64(turn + 1)
        next = due
        return now >= due
    }

    /// Records that a ballot started, by this voter or another, and allows it `pause` to finish.
    mutating func startRound(pause: Span, at now: Moment) {
        next = now + pause
        round += 1
    }

    /// Returns whether this voter may join another ballot of this proposer. The required interval
    /// grows with each ballot, but stays shorter than the proposer's own backoff.
    func mayJoinBallot(_ owner: MemberID, at now: Moment) -> Bool {
        joined[owner].map { now >= $0.until } ?? true
    }

    mutating func recordJoinedBallot(_ owner: MemberID, at now: Moment) {
        let count = joined[owner]?.count ?? 0
        let pause = NewsroomLimits.leastBallotPause * (1 << Int64(min(count, 5)))
        joined[owner] = Joined(count: count + 1, until: now + pause)
    }

    func allowsNeedlessBallot(at now: Moment) -> Bool {
        needless.map { now - $0 >= NewsroomLimits.needlessBallotPause } ?? true
    }

    mutating func recordNeedlessBallot(at now: Moment) { needless = now }
}
