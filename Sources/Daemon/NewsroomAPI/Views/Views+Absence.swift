internal import BylineClient
internal import Newsroom
internal import Replication

/// What becomes of a lock whose holder is gone.
extension Views {
    /// Returns nil unless a colleague's lock is only last known, because this machine is alone.
    func doubtWhileAlone(about lock: Claim, in words: Wording) -> String? {
        state.locking.claims.unverifiedReason(about: lock) == .lastKnown
            ? words.t("You are alone in the office, so that may have changed.") : nil
    }

    /// Returns the alert for an editor who has opened a colleague's file; nil if no colleague
    /// keeps her out.
    func holderAlert(about article: ArticleID) -> Event? {
        guard let claim = state.locking.claims.lock(of: article)?.claim,
            claim.member != state.member, let lock = lock(of: article), lock.keepsOthersOut
        else { return nil }
        var facts = HolderState.Facts()
        facts.presence = .init(state.peers[claim.member]?.status ?? .gone)
        facts.isCutOff = state.peers.isCutOff
        facts.isRemoved = state.membership.isOutsider
        facts.isClaiming = ownPending(of: article) != nil
        let isLooking = [.listening, .syncing].contains(state.peers.connectivity.cutOffReason)
        return .holderAlert(
            lock, HolderState(lock, facts), isLooking: isLooking, in: wording(about: lock.article))
    }

    /// Returns nil unless the holder is known to be gone.
    func absence(ofHolderOf article: ArticleID) -> GoneHolder? {
        guard let view = state.locking.claims.lock(of: article),
            case let member = view.claim.member,
            member != state.member,
            state.locking.claims.unverifiedReason(about: view.claim) == nil
                || state.locking.claims.isReservedWhileOffline(view.claim),
            state.peers[member]?.status ?? .gone == .gone
        else { return nil }
        // After a start or a reconnection, her grace begins when she has had time to be heard.
        let now = state.now.monotonic
        let since = state.peers[member]?.goneSince ?? now + NewsroomLimits.goneAfter
        let left = (since + NewsroomLimits.orphanGrace - now).milliseconds
        return GoneHolder(
            of: holder(member),
            seconds: view.condition == .orphaned ? 0 : max(1, Int((left + 999) / 1_000)),
            next: state.locking.line(of: article).first.map { holder($0.member) })
    }
}
