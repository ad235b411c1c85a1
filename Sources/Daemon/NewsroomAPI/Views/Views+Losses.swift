internal import BylineClient
internal import Newsroom
internal import Replication

/// What an editor is told when she has lost an article.
extension Views {
    func loss(_ notice: Notice) -> Event {
        let winner = notice.winner
        let own = state.claim(of: notice.article, by: state.member).flatMap {
            $0.id == notice.claim ? $0 : nil
        }
        let save = own.flatMap(laterSave)
        var facts = EventFacts()
        facts.laterRevision = save?.revision
        return personal(.lost, of: notice.article, facts) {
            $0.takenBack = winner?.takesBack == true ? true : nil
            // Notices from before format 7 have no changes of their own.
            $0.changes = (notice.changes ?? own?.changes?.state).map { .init($0) }
            if own != nil {
                $0.savedBy = save?.by
                $0.undoUntil = state.locking.undoDeadline(of: notice.article).map(timestamp)
            }
            $0.by =
                winner.map(holder(of:)) ?? own?.offer.map { holder($0.member) }
                ?? remover(of: notice)
            $0.reason = .init(notice.reason)
            $0.why = winner?.reason?.description
            $0.since = winner.map { timestamp(state.peers.localTime($0.began, of: $0.member)) }
            $0.sessions = state.sessions(thatLost: notice.claim).map(\.description)
            $0.session = $0.sessions?.first
            $0.notice = "\(notice.claim)"
            $0.at = timestamp(notice.at)
        }
    }

    /// Returns the last save by a colleague since this member's claim ended.
    private func laterSave(than mine: Claim) -> (by: Holder, revision: String?)? {
        if let last = state.locking.claims.lastRevision(of: mine.article),
            last.member != state.member, last != mine.revision
        {
            return (holder(last.member), "\(last.name)".isFileRevision ? nil : "\(last.name)")
        }
        // order-free: a maximum
        let last = state.contests[mine.article]?.contenders.values.map(\.claim)
            .filter { $0.term > mine.term && $0.changes?.state == .saved }.max { $0.id < $1.id }
        return last.map { (holder($0.member), nil) }
    }

    /// Returns the author of the removal that has ended the claim.
    private func remover(of notice: Notice) -> Holder? {
        guard notice.reason == .ended, let removal = state.roster.ended[notice.claim] else {
            return nil
        }
        return state.facts.facts[removal].map { holder($0.author) }
    }
}
