internal import Replication

extension LockLayer {
    /// Returns whether this member can claim an article. An editor can continue with a lock that
    /// she holds on another device.
    func availability(
        of article: ArticleID, for details: ClaimDetails? = nil, offline: Bool
    ) -> Availability {
        guard let lock = claims.lockTable.lock(of: article) else {
            if let recipient = rivalRecipient(of: article) { return .kept(for: recipient) }
            // Supersede a free article's last claim, so that its holder is not treated as a rival
            // if it has not learned of the release yet.
            return .free(
                naming: claims.lockTable.contests[article]?.deciding.map { [$0.claim.id] } ?? [])
        }
        if lock.member == member { return .mine(lock) }
        let isDirect =
            offline && peers.isOutOfReach(lock.member)
            || details.map { continuesOnThisDevice(from: lock, $0) } == true
        guard isDirect || claims.isOrphaned(lock) else {
            return .held(lock, peers.isOutOfReach(lock.member) ? .cutOff : .heldByOther)
        }
        if claims.mayBeUnsaved(lock) { return .held(lock, .unsaved) }
        if !isDirect, let recipient = rivalRecipient(of: article) { return .kept(for: recipient) }
        return .free(naming: [lock.id])
    }

    /// Returns a colleague's lock if this node is in a minority under `quorum`, and does not hear
    /// her. The lock may look orphaned here while she works among the majority, so she cannot be
    /// asked.
    public func lockBeyondSplit(of article: ArticleID) -> Claim? {
        peers.isConnectedOrAlone ? nil : unheardLock(of: article)
    }

    /// Returns when the line may first move on from such a lock; nil if there is none.
    ///
    /// Ada and then Bo wait in a minority. Their turns must not pass meanwhile, and when the
    /// majority returns, the holder needs time to be heard. One `goneAfter` is too short, because
    /// a moment's majority counts as connected for that long.
    func earliestTurn(for article: ArticleID) -> Moment? {
        guard unheardLock(of: article) != nil else { return nil }
        return (peers.inTouchSince ?? moment) + roster.goneAfter * 2
    }

    private func unheardLock(of article: ArticleID) -> Claim? {
        guard needsMajority, let lock = claims.lockTable.lock(of: article), lock.member != member
        else { return nil }
        return peers[lock.member]?.status == .here ? nil : lock
    }
}

/// An article's state from the point of view of a new claim.
enum Availability {
    case free(naming: [StampID])
    case mine(Claim)
    case held(Claim, RefusalReason)
    /// The article is vacant, but it is another member's turn.
    case kept(for: MemberID)
}
