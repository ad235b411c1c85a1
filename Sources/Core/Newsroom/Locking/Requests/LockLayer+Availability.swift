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
        if lock.isUnsaved { return .held(lock, .unsaved) }
        if !isDirect, let recipient = rivalRecipient(of: article) { return .kept(for: recipient) }
        return .free(naming: [lock.id])
    }

    /// Returns a colleague's lock if this node is in a minority under `quorum`, and does not hear
    /// her. The lock may look orphaned here while she works among the majority, so she cannot be
    /// asked, and no wait may end in a claim.
    func lockBeyondSplit(of article: ArticleID) -> Claim? {
        guard needsMajority, !peers.isConnectedOrAlone,
            let lock = claims.lockTable.lock(of: article), lock.member != member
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
