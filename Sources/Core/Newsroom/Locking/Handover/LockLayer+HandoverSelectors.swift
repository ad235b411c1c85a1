internal import Replication

extension LockLayer {
    /// Returns how a claim's predecessor ended. The predecessor's release is preferred, because it
    /// may be more recent than the claim's copy.
    public func handover(before claim: Claim) -> Handover? {
        guard let handover = claim.handover else { return nil }
        let last = claims.lockTable.claim(of: claim.article, by: handover.from.member)
        guard let last, last.id == handover.from, !last.isHeld, !claims.hasExpired(last) else {
            return handover
        }
        return Handover(endOf: last)
    }

    /// Returns whether a lock is orphaned with unsaved changes, so that only a take-over moves it.
    public func isUnsavedOrphan(_ lock: Claim) -> Bool {
        claims.mayBeUnsaved(lock) && claims.isOrphaned(lock)
    }

    /// Returns what this member must assume about the text under a lock; nil if it is unknown.
    public func changes(under lock: Claim) -> Changes? {
        guard !lock.isUnsaved, claims.isLeftByHand(lock) else { return lock.changes }
        return Changes(.possiblyUnsaved, since: lock.changes?.since ?? lock.began)
    }

    /// Returns the deadline for undoing this member's loss; nil if it cannot be undone now. A
    /// claim that was outvoted was never held, so there is nothing to take back.
    public func undoDeadline(of article: ArticleID) -> WallTime? {
        guard let loss = claims.lockTable.claim(of: article, by: member)?.loss,
            loss.reason != .outvoted
        else { return nil }
        let deadline = loss.at.deadline(after: NewsroomLimits.undoWindow)
        return now.wall < deadline ? deadline : nil
    }

    /// The articles that this member may take back, the latest loss first.
    public var undoableArticles: [ArticleID] {
        claims.ownClaims.compactMap { claim in
            undoDeadline(of: claim.article).map { ($0, claim.article) }
        }
        .sorted { $0 > $1 }.map(\.1)
    }
}
