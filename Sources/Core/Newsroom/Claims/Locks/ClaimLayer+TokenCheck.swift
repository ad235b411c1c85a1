public import Replication

/// The result of checking whether an article may be saved, based on this node's current state. Only
/// `current` permits a save.
public enum Verdict: Hashable, Sendable {
    /// The token is the holder's, this node can verify the lock, and the text is based on the last
    /// revision as far as is known.
    case current(LockView)
    /// The token is the holder's, but the text is not based on the last revision.
    case staleCopy(LockView, last: Revision)
    /// The article is held under another token. An older token of the same holder is stale too,
    /// because a rival's token may lie between the two.
    case stale(LockView)
    /// The token belongs to another claim, which got the same number on the other side of a
    /// partition.
    case otherClaim(LockView)
    /// The token is the holder's, but the holder has been gone for the grace period, so anyone may
    /// be claiming the article now.
    case orphaned(LockView)
    /// The token belongs to a claim that is waiting for a majority's acks.
    case pending(PendingView)
    /// Nobody holds the article.
    case free
    /// This node cannot verify the token. The lock is the last known one.
    case unverified(LockView?, UnverifiedReason)
}

/// The reason why a node cannot verify a lock.
public enum UnverifiedReason: Hashable, Sendable {
    /// The node has not received the claim yet.
    case unheardClaim
    /// The node is no longer a member, so it learns of no change.
    case removed
    /// Two machines run with this holder's key.
    case cloned(MemberID)
    /// The node is neither connected nor alone.
    case cutOff(CutOffReason)
    /// The node is alone, and does not know whether the holder has left.
    case lastKnown
    /// The node is alone, and colleagues may have taken its lock while it was away.
    case unconfirmed
    /// A full disk prevents the node from sending messages, so peers may consider it gone.
    case mute
    /// The node's clock is so far ahead that peers reject all its messages.
    case farAhead
    /// The node could not persist its own claim, so a restart would lose it.
    case unwritten
}

/// A token, given without its claim id, matches more than one known claim.
public struct AmbiguousToken: Error, Hashable, Sendable {
    /// The claims that have the token, in order.
    public let claims: [StampID]
}

extension ClaimLayer {
    /// Checks whether an article may be saved. Without this check, a lock restrains only
    /// cooperating clients. Kleppmann, "How to do distributed locking" (2016), calls it fencing.
    ///
    /// The deciding claim is chosen by term, stamp and member. The token is only the stamp, so it
    /// may match two claims, or a claim that this node never accepted.
    ///
    /// - Parameters:
    ///   - shown: the caller's claim; nil for this member's current claim.
    ///   - copy: the base revision of the text; nil if it is unknown.
    public func check(
        _ article: ArticleID, _ shown: StampID?, revision copy: Text? = nil
    ) -> Verdict {
        let lock = lock(of: article)
        func isMeant(_ claim: Claim) -> Bool {
            shown.map { claim.id == $0 } ?? (claim.member == member)
        }
        if let lock, isMeant(lock.claim) {
            if let cause = unverifiedReason(about: lock.claim) { return .unverified(lock, cause) }
            if lock.condition == .orphaned { return .orphaned(lock) }
            let last = status(ofCopy: copy, of: article).missedRevision
            return last.map { .staleCopy(lock, last: $0) } ?? .current(lock)
        }
        if let waiting = pending(of: article).first(where: { isMeant($0.claim) }) {
            return .pending(waiting)
        }
        if let lock, shown?.lamport == lock.claim.id.lamport { return .otherClaim(lock) }
        if let shown, !hasHeard(of: shown, article) {
            return .unverified(
                lock, lock.flatMap { unverifiedReason(about: $0.claim) } ?? .unheardClaim)
        }
        return lock.map { .stale($0) } ?? .free
    }

    /// Checks whether an article may be saved, given a token without its claim id.
    ///
    /// - Parameter copy: the base revision of the text; nil if it is unknown.
    /// - Throws: ``AmbiguousToken`` if this node knows several claims of the article with this
    ///   token. Two sides of a partition can issue the same one.
    public func check(
        _ article: ArticleID, token: LamportStamp, revision copy: Text? = nil
    ) throws(AmbiguousToken) -> Verdict {
        let known = knownClaims(of: article)
        let matching = known.filter { $0.lamport == token }
        guard matching.count < 2 else { throw AmbiguousToken(claims: matching) }
        if let claim = matching.first { return check(article, claim, revision: copy) }
        let lock = lock(of: article)
        guard known.contains(where: { $0.lamport > token }) else {
            return .unverified(
                lock, lock.flatMap { unverifiedReason(about: $0.claim) } ?? .unheardClaim)
        }
        return lock.map { .stale($0) } ?? .free
    }

    /// Returns whether this node knows a claim's outcome: it has the claimant's writes from that
    /// stamp or later.
    private func hasHeard(of claim: StampID, _ article: ArticleID) -> Bool {
        let newest = lockTable.claim(of: article, by: claim.member)?.id
        return newest.map { $0 >= claim } ?? false || log.syncedStamp(claim.member) >= claim.lamport
    }

    /// Returns the reason why this node cannot verify a lock; nil if it can.
    public func unverifiedReason(about lock: Claim) -> UnverifiedReason? {
        if membership.isOutsider { return .removed }
        if peers.isDuplicated(lock.member) { return .cloned(lock.member) }
        if let reason = peers.connectivity.cutOffReason { return .cutOff(reason) }
        guard lock.member == member else {
            return peers.isUnaccountedFor(lock.member) ? .lastKnown : nil
        }
        if log.isMute { return .mute }
        if peers.isFarAhead { return .farAhead }
        if unconfirmedArticles.contains(lock.article) { return .unconfirmed }
        return log.gate.unwritten.contains(lock.id) ? .unwritten : nil
    }

    /// Whether this node can verify its own locks, apart from `unconfirmedArticles`.
    package var isTrusted: Bool {
        peers.isConnectedOrAlone && !log.isMute && !peers.isFarAhead && !peers.isDuplicated(member)
    }

    /// Returns each member's newest claim of an article and the claims promised here, sorted.
    private func knownClaims(of article: ArticleID) -> [StampID] {
        // order-free: sorted below
        let newest = lockTable.contests[article]?.contenders.values.map(\.claim.id) ?? []
        // order-free: sorted below
        let promised = promises[article].map { Array($0.values) } ?? []
        return Set(newest + promised).sorted()
    }
}
