internal import Replication

/// The acks received for a pending claim (`quorum` policy).
struct AckTally: Hashable, Sendable {
    let claim: StampID
    /// The newest ack of each member.
    var acks: [MemberID: Ack] = [:]
    /// The members that have refused since the claim was last written, so that each refusal is
    /// relayed only once.
    var refusers: Set<MemberID> = []
}

/// The votes in progress under the policy `quorum`.
///
/// Invariant: each pending claim has one tally, and one attempt if it is this member's. No other
/// claim has either.
struct QuorumRounds: Hashable, Sendable {
    private var pendingTallies: [ArticleID: [MemberID: AckTally]] = [:]
    private var attempts: [ArticleID: ClaimAttempt] = [:]

    func isValid(in table: LockTable, of member: MemberID) -> Bool {
        let pending = table.contests.values.flatMap { $0.pending.map(\.id) }.sorted()
        let tallied = pendingTallies.values.flatMap { $0.values.map(\.claim) }.sorted()
        let attempted = attempts.values.map(\.claim).sorted()
        return tallied == pending && attempted == pending.filter { $0.member == member }
    }

    /// The articles of this member's pending claims, sorted.
    var attempted: [ArticleID] { attempts.isEmpty ? [] : attempts.keys.sorted() }

    func attempt(for article: ArticleID) -> ClaimAttempt? { attempts[article] }

    mutating func follow(_ roster: Roster) {
        pendingTallies = pendingTallies.mapValues {
            $0.mapValues { tally in
                var tally = tally
                tally.acks = tally.acks.filter { roster.includes($0.key) }
                return tally
            }
        }
    }

    /// Returns the acks received for a pending claim.
    func tally(of claim: StampID, for article: ArticleID) -> AckTally? {
        let tally = pendingTallies[article]?[claim.member]
        return tally?.claim == claim ? tally : nil
    }

    /// Counts an ack and returns its claim's tally; nil if the claim is not pending.
    mutating func tally(pending ack: Ack) -> AckTally? {
        let claimant = ack.claim.member
        guard pendingTallies[ack.article]?[claimant]?.claim == ack.claim else { return nil }
        pendingTallies[ack.article]?[claimant]?.acks[ack.member] = ack
        return pendingTallies[ack.article]?[claimant]
    }

    /// Starts or continues the tally for a member's newly written pending claim, or removes the
    /// tally if `claim` is nil.
    mutating func trackPending(_ claim: Claim?, of claimant: MemberID, for article: ArticleID) {
        let held = pendingTallies[article]?[claimant]
        guard claim != nil || held != nil else { return }
        var tally = claim.map { held?.claim == $0.id ? held : AckTally(claim: $0.id) } ?? nil
        tally?.refusers = []
        pendingTallies[article, default: [:]][claimant] = tally
        if pendingTallies[article]?.isEmpty == true { pendingTallies[article] = nil }
    }

    mutating func addRefusal(_ refusal: AckRefusal) -> Bool {
        pendingTallies[refusal.article]?[refusal.claim.member]?.refusers.insert(refusal.member)
            .inserted == true
    }

    mutating func track(_ attempt: ClaimAttempt, for article: ArticleID) {
        attempts[article] = attempt
    }

    mutating func hold(_ request: RequestID, for article: ArticleID) {
        attempts[article]?.request = request
    }

    /// Removes the retry state of a claim that is no longer pending, and returns the waiting
    /// request.
    mutating func endAttempt(for article: ArticleID) -> RequestID? {
        attempts.removeValue(forKey: article)?.request
    }
}
