internal import Replication

/// A sleeping daemon enforces nothing, so its goodbye carries its decisions. No program on this
/// machine outlives a boot.
extension LockLayer {
    package mutating func prepareForSleep(_ out: inout Outbox) {
        // Otherwise a tab that was closed a moment ago would keep its article all night.
        expireSessions(grace: .zero, &out)
        markFilesClaimedByHand(&out)
    }

    /// Marks the files that the editor has claimed by hand as possibly unsaved, so that only a
    /// take-over moves them while she sleeps. The mark is not stored, and so ends with this run.
    package mutating func markFilesClaimedByHand(_ out: inout Outbox) {
        var marked: [Claim] = []
        for article in claims.heldArticles.sorted() {
            guard var mine = claims.lockTable.lock(of: article), mine.member == member,
                !mine.isUnsaved, mine.isByHand == true
            else { continue }
            mine.changes = Changes(.possiblyUnsaved, since: now.wall)
            marked.append(mine)
        }
        mutableClaims.amendForThisRun(marked, &out)
    }

    /// Puts back what the editor's programs had reported before the sleep.
    mutating func removeSleepMarks(_ out: inout Outbox) {
        for article in claims.heldArticles.sorted() {
            guard var mine = claims.lockTable.claim(of: article, by: member), mine.hasSleepMark
            else {
                continue
            }
            track(&mine) { _ in }
            mutableClaims.amend(mine, &out)
        }
    }

    /// Returns a stored claim as it stands at the start of this run.
    ///
    /// Ada closes a tab, and shuts down at once. Next morning that claim is released before any
    /// colleague hears of it again, and she gets no notice that Bo has the article now.
    func resumed(_ claim: Claim, after boot: Boot, _ out: inout Outbox) -> Claim {
        guard claim.isHeld else { return claim }
        var claim = claim
        // Another change just before the sleep may have stored it.
        if claim.hasSleepMark { claim.changes = nil }
        let belongsToSessions = boot.claimOwners[claim.article]?.isLasting == false
        guard boot.isNewBoot == true, belongsToSessions, !claim.isUnsaved, !roster.isSeat(member)
        else { return claim }
        let released = claim.released(at: max(boot.lastAlive ?? now.wall, claim.began))
        out.write([.ownClaim(released, written: now.wall)])
        return released
    }
}

extension Claim {
    /// Whether it is possibly unsaved although no program has said so.
    fileprivate var hasSleepMark: Bool {
        guard let changes, changes.state == .possiblyUnsaved else { return false }
        return !changes.isByScript && !changes.isBySession
    }
}
