/// Follows a change of this machine's wall clock, as when NTP corrects it.
///
/// Ada's clock is two hours slow. She claims one article, and waits 30 minutes for another. When
/// the clock is set, her claim is still a minute old, and her wait still has 29 minutes.
///
/// Times from before this run stay as they are. The clock may have been right then, and wrong only
/// since the machine started.
extension LockLayer {
    /// - Parameter step: how far the clock has just been set forward.
    package mutating func followClockStep(_ step: Span, _ out: inout Outbox) {
        guard membership.isActive, !peers.isDuplicated(member) else { return }
        let before = now.wall.deadline(after: step * -1)
        // The two clocks drift a little against each other.
        let start = before.deadline(after: (node.uptime + NewsroomLimits.clockStep) * -1)
        let thisRun = min(start, before)...before
        for article in waitQueue.waits.keys.sorted() {
            moveDeadlines(of: article, by: step, setDuring: thisRun, &out)
        }
        // People read times to the minute.
        guard max(step, step * -1) > NewsroomLimits.clockTolerance / 2 else { return }
        for claim in claims.ownClaims {
            let corrected = correcting(claim, by: step, setDuring: thisRun)
            if corrected != claim { mutableClaims.amend(corrected, &out) }
        }
        // After a restart, a time from 1970 would put all claims beyond the horizon.
        log.saveLiveness(&out)
    }

    private mutating func correcting(
        _ claim: Claim, by step: Span, setDuring thisRun: ClosedRange<WallTime>
    ) -> Claim {
        func corrected(_ time: WallTime) -> WallTime {
            thisRun.contains(time) ? time.deadline(after: step) : time
        }
        var claim = claim
        // `since` identifies the tenure, so it stays as it is.
        if claim.isHeld, thisRun.contains(claim.began) {
            let correction = (claim.clockCorrection ?? .zero) + step
            claim.clockCorrection = correction == .zero ? nil : correction
        }
        claim.releasedAt = claim.releasedAt.map(corrected)
        if let since = claim.changes?.since { claim.changes?.since = corrected(since) }
        handovers.trackers[claim.article]?.correctTimes(corrected)
        if let save = claim.revision, save.member == member, save.position != nil {
            claim.revision?.at = corrected(save.at)
        }
        return claim
    }

    private mutating func moveDeadlines(
        of article: ArticleID, by step: Span, setDuring thisRun: ClosedRange<WallTime>,
        _ out: inout Outbox
    ) {
        guard var own = waitQueue.ownPlace(for: article) else { return }
        own.updateWaiters { waiter in
            if !waiter.isRestored { waiter.deadline = waiter.deadline?.deadline(after: step) }
        }
        if let ask = own.entry.ask, let deadline = own.askDeadline,
            thisRun.contains(deadline.deadline(after: ask.lifetime * -1))
        {
            own.askDeadline = deadline.deadline(after: step)
        }
        storePlace(own, &out)
    }
}
