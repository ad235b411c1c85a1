internal import Replication

/// A sleeping daemon enforces nothing, so its goodbye carries its decisions. No program on this
/// machine outlives a boot.
extension LockLayer {
    package mutating func prepareForSleep(_ out: inout Outbox) {
        // Otherwise a tab that was closed a moment ago would keep its article all night.
        expireSessions(grace: .zero, &out)
    }

    /// Returns a stored claim as it stands at the start of this run.
    ///
    /// Ada closes a tab, and shuts down at once. Next morning that claim is released before any
    /// colleague hears of it again, and she gets no notice that Bo has the article now.
    func resumed(_ claim: Claim, after boot: Boot, _ out: inout Outbox) -> Claim {
        guard claim.isHeld else { return claim }
        var claim = claim
        // Releases up to 0.22.0 marked some claims during a sleep, and may have stored that.
        if claim.hasSleepMark { claim.changes = nil }
        let belongsToSessions = boot.claimOwners[claim.article]?.lifetime == .whileOpen
        guard boot.isNewBoot, belongsToSessions, !claim.isUnsaved, !roster.isSeat(member)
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
