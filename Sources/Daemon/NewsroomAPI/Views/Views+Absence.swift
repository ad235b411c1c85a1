internal import BylineClient
internal import Newsroom
internal import Replication

/// What becomes of a lock whose holder is gone.
extension Views {
    /// Says that the holder is gone and who gets the article when, or that her lock is only last
    /// known. Returns nil if she is present, or if this machine is cut off and cannot tell.
    func absence(ofHolder lock: Claim, in words: Wording) -> String? {
        if state.locking.claims.unverifiedReason(about: lock) == .lastKnown {
            return words.t("This machine is alone, so that is only what it last knew.")
        }
        guard let seconds = secondsUntilOrphaned(lock) else { return nil }
        return words.join([
            words.t("{name} is gone.", ["name": words.subject(holder(lock.member))]),
            prospect(of: lock, after: seconds, in: words),
        ])
    }

    /// Rewords an answer that would tell the caller to ask a holder who is gone, or to wait for
    /// her.
    func mentioningAbsence(in answer: LockAnswer, about article: ArticleID) -> LockAnswer {
        guard let lock = state.locking.claims.lock(of: article)?.claim,
            let seconds = secondsUntilOrphaned(lock)
        else { return answer }
        let isRefused = answer.refusal == .heldByOther || answer.refusal == .unsaved
        let place = answer.outcome.isOpen ? answer.place : nil
        guard isRefused || place != nil else { return answer }
        func text(in words: Wording) -> String {
            let values = ["name": words.holder(of: answer.lock), "place": "\(place ?? 1)"]
            guard isRefused else {
                let position = words.t("You are number {place} in line for {article}.", values)
                return words.join([position, absence(ofHolder: lock, in: words)])
            }
            return words.join([
                words.t("{name} holds {article}, but is gone.", values),
                prospect(of: lock, after: seconds, in: words),
                lock.isUnsaved ? nil : words.t("Wait in line, or take it over."),
            ])
        }
        var answer = answer
        answer.holderGone = true
        answer.editorText = text(in: wording(about: "\(article)"))
        guard lock.isUnsaved else {
            answer.text = text(in: terminalWording(about: article)).withoutControls
            return answer
        }
        // Only the blockage says since when the changes are unsaved.
        let position = place.map { "you are number \($0) in line; " } ?? ""
        let blockage = blockage(by: lock, isGone: true).after(position)
        answer.text = blockage.text.withoutControls
        return answer.naming(blockage.time)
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

    func terminalWording(about article: ArticleID) -> Wording {
        Wording(terminalAbout: "\(article)", now: timestamp(state.now.wall))
    }

    /// Returns nil unless the holder is known to be gone, and 0 once her lock is orphaned.
    private func secondsUntilOrphaned(_ lock: Claim) -> Int? {
        guard lock.member != state.member,
            state.locking.claims.unverifiedReason(about: lock) == nil,
            state.peers[lock.member]?.status ?? .gone == .gone
        else { return nil }
        if state.locking.claims.lock(of: lock.article)?.condition == .orphaned { return 0 }
        // After a start or a reconnection, her grace begins when she has had time to be heard.
        let now = state.now.monotonic
        let since = state.peers[lock.member]?.goneSince ?? now + NewsroomLimits.goneAfter
        let left = since + NewsroomLimits.orphanGrace - now
        return max(1, Int((left.milliseconds + 999) / 1_000))
    }

    private func prospect(of lock: Claim, after seconds: Int, in words: Wording) -> String {
        if lock.isUnsaved {
            return words.t("Only a take-over gets it, because it may have unsaved changes.")
        }
        let next = state.locking.line(of: lock.article).first.map { holder($0.member) }
        let values = ["name": words.name(next), "time": words.length(seconds: seconds)]
        return switch (next, seconds) {
        case (nil, 0): words.t("Anyone may claim it.")
        case (nil, _): words.t("Anyone may claim it in {time}.", values)
        case (let next?, 0) where next.isSelf: words.t("It passes to you in a moment.")
        case (let next?, _) where next.isSelf: words.t("It passes to you in {time}.", values)
        case (_, 0): words.t("It is reserved for {name}.", values)
        default: words.t("It passes to {name}, who is next in line, in {time}.", values)
        }
    }
}
