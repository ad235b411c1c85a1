internal import BylineClient
internal import Newsroom
internal import Replication

/// What an editor is told when she has lost an article.
extension Views {
    func loss(_ notice: Notice) -> Event {
        let winner = notice.winner
        let who = winner.map(holder(of:)) ?? recipient(of: notice) ?? remover(of: notice)
        let since = winner.map { timestamp(state.peers.localTime($0.began, of: $0.member)) }
        var words = TimedText(text(of: notice, to: who))
        if notice.reason == .takenOver, let since {
            words = TimedText(words.text + " at ", since, now: timestamp(state.now.wall)).then(
                saying(winner?.reason))
        }
        let own = state.claim(of: notice.article, by: state.member)
        let terminal = Wording(terminalAbout: "\(notice.article)", now: timestamp(state.now.wall))
        let advice = who.flatMap { absence(of: $0, holding: notice.article, in: terminal) }
        let text = terminal.join([words.text + aftermath(of: notice), advice])
        return Event(.lost, text, of: "\(notice.article)") {
            $0.textTime = words.time
            $0.takenBack = winner?.takesBack == true ? true : nil
            if let own, own.id == notice.claim {
                $0.changes = own.changes.map { .init($0.state) }
                $0.savedBy = laterSave(than: own)?.by
                $0.undoUntil = state.locking.undoDeadline(of: notice.article).map(timestamp)
            }
            $0.lock = lock(of: notice.article)
            $0.by = who
            $0.reason = .init(notice.reason)
            $0.why = winner?.reason?.description
            $0.since = since
            $0.sessions = state.sessions(thatLost: notice.claim).map(\.description)
            $0.session = $0.sessions?.first
            $0.notice = "\(notice.claim)"
            $0.at = timestamp(notice.at)
        }
    }

    /// Says how to get an article back whose new holder's machine is not here; nil if it is.
    ///
    /// Cy's laptop sleeps at home. Ada is first in and claims his article, and Bo brings Cy's lock.
    func absence(of winner: Holder, holding article: ArticleID, in words: Wording) -> String? {
        guard let lock = state.locking.claims.lock(of: article)?.claim,
            "\(lock.member)" == winner.member, !state.peers.hears(lock.member)
        else { return nil }
        let name = ["name": words.name(winner)]
        let absence = words.t("The machine of {name} is not here.", name)
        guard words.isForTerminal else {
            let advice =
                lock.isUnsaved
                ? words.t("It may have unsaved changes, so only Take over gets you the article.")
                : words.t("Choose Wait. If that machine stays away, you get the article soon.")
            return words.join([absence, advice])
        }
        let advice =
            lock.isUnsaved
            ? "it may have unsaved changes, so only `byline take` gets you the article"
            : "`byline claim --wait` gets you the article once that lock is orphaned"
        return words.join([absence, advice])
    }

    /// Returns a loss message, such as "you lost budget-2025: Grace on host-2 took it over".
    private func text(of notice: Notice, to holder: Holder?) -> String {
        let wording = Wording(terminalAbout: "\(notice.article)", now: timestamp(state.now.wall))
        return wording.loss(.init(notice.reason), to: holder)
            ?? "you lost \(notice.article): \(wording.name(holder)) took it "
            + "\(direction(of: notice.winner))"
    }

    /// Returns the member to whom this daemon handed the article after an unanswered ask.
    private func recipient(of notice: Notice) -> Holder? {
        let last = state.claim(of: notice.article, by: state.member)
        return last?.id == notice.claim ? last?.offer.map { holder($0.member) } : nil
    }

    /// Returns the author of the removal that has ended the claim.
    private func remover(of notice: Notice) -> Holder? {
        guard notice.reason == .ended, let removal = state.roster.ended[notice.claim] else {
            return nil
        }
        return state.facts.facts[removal].map { holder($0.author) }
    }
}
