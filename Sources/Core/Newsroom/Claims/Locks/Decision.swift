internal import Replication

/// Why a claim holds its article, and which claims lost to it.
public struct Decision: Hashable, Sendable {
    /// The rule that selected the holder. See Architecture.md, Lock rules.
    public enum Rule: String, Hashable, Sendable, CaseIterable {
        /// There was no competing claim.
        case unopposed
        /// The claim took the article from a holder and superseded that holder's claim.
        case takeover
        /// The claim has the highest term.
        case highestTerm
        /// Among simultaneous claims, this one was acknowledged by a majority.
        case established
        /// Among simultaneous claims, this one has the lowest Lamport stamp.
        case lowestStamp
        /// Among simultaneous claims with equal stamps, this one has the lowest member id.
        case lowestMember
        /// The holder stayed connected, and the other claim was made while cut off.
        case stayedConnected
        /// The holder had the article first, and was out of the other claimant's reach.
        case heldFirst
        /// A majority of the voters certified the claim (`quorum` policy).
        case majority
    }

    /// The rule.
    public let rule: Rule
    /// The other members' last claims that lost to this tenure, in the order of their stamps.
    public let losers: [Claim]
    /// The claim that won. The winner of a tie then claims again, with a higher stamp.
    public let winner: StampID
}

extension ClaimLayer {
    /// Returns the explanation of an article's lock; nil if the article is free.
    public func decision(of article: ArticleID) -> Decision? {
        guard let contest = lockTable.contests[article], let lock = contest.lock?.claim else {
            return nil
        }
        // order-free: sorted
        let losers = contest.contenders.values.map(\.claim).filter { other in
            guard other.member != lock.member, !contest.pending.contains(other) else {
                return false
            }
            if let loss = other.loss { return loss.winnerSince == lock.since }
            // A holder who is away has not withdrawn yet, and older daemons record no loss.
            let isPredecessor =
                lock.hasPassed(other) || other.id == lock.handover?.from
                || lock.supersedes.contains(other.id)
            return other.term == lock.term || isPredecessor && (other.isHeld || lock.isTakeover)
        }.sorted { $0.id < $1.id }
        let rival = losers.first {
            $0.origin.term >= lock.origin.term || $0.loss?.reason == .tie
        }
        // An older daemon's renewal does not say how its tenure began, but names its earlier claim.
        let isOldRenewal = lock.tenure == nil && rival?.term ?? lock.term < lock.term
        let winner = isOldRenewal ? lock.earliestOwnClaim : lock.firstID
        let unrivalled: Decision.Rule = losers.isEmpty ? .unopposed : .highestTerm
        var rule = rival.map { tieRule(of: lock, as: winner, over: $0) } ?? unrivalled
        if lock.isTakeover { rule = .takeover }
        if needsMajority { rule = .majority }
        return Decision(rule: rule, losers: losers, winner: winner)
    }

    private func tieRule(of lock: Claim, as id: StampID, over rival: Claim) -> Decision.Rule {
        if let tenure = lock.tenure {
            if tenure.term < rival.origin.term { return .heldFirst }
            if tenure.term > rival.origin.term { return .highestTerm }
            // After a tie, only the renewal is established.
            if tenure.established == tenure.term { return .established }
        }
        if id > rival.firstID { return rival.isMarked ? .stayedConnected : .established }
        return id.lamport == rival.origin.lamport ? .lowestMember : .lowestStamp
    }
}
