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
        /// A majority of the voters certified the claim (`quorum` policy).
        case majority
    }

    /// The rule.
    public let rule: Rule
    /// The other members' last claims that lost to this tenure, in the order of their stamps.
    public let losers: [Claim]
}

extension LockLayer {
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
                other.id == lock.handover?.from || lock.supersedes.contains(other.id)
            return other.term == lock.term || isPredecessor && (other.isHeld || lock.isTakeover)
        }.sorted { $0.id < $1.id }
        return Decision(rule: rule(of: lock, over: losers), losers: losers)
    }

    private func rule(of lock: Claim, over losers: [Claim]) -> Decision.Rule {
        if needsMajority { return .majority }
        if lock.isTakeover { return .takeover }
        guard let rival = losers.first(where: { $0.term == lock.term || $0.loss?.reason == .tie })
        else { return losers.isEmpty ? .unopposed : .highestTerm }
        // The winner of a tie claims again and supersedes its own winning claim.
        let won = lock.supersedes.first { $0.member == lock.member && rival.term < lock.term }
        let id = won ?? lock.id
        if id > rival.id { return .established }
        return id.lamport == rival.id.lamport ? .lowestMember : .lowestStamp
    }
}
