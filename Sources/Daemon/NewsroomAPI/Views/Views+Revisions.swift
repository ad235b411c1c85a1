internal import BylineClient
internal import Newsroom
internal import Replication

/// Revisions as the local API shows them.
extension Views {
    func revision(_ revision: Newsroom.Revision, of article: ArticleID) -> BylineClient.Revision {
        var shown = BylineClient.Revision(
            revision: revision.name.description, by: author(of: revision, article),
            at: timestamp(state.peers.localTime(revision.at, of: revision.member)))
        shown.base = revision.base?.name.description
        shown.stamp = revision.position?.lamport.value
        shown.baseStamp = revision.base?.lamport?.value
        shown.run = revision.run?.id.hex
        shown.origin = revision.run?.origin.map {
            .init("\($0.name)", stamp: $0.lamport?.value, run: revision.run?.originRun?.hex)
        }
        return shown
    }

    /// Names an agent for as long as the claim under which it saved is its member's latest.
    func author(of revision: Newsroom.Revision, _ article: ArticleID) -> Holder {
        let claim = state.claim(of: article, by: revision.member)
        let isUnderClaim = claim?.term == revision.position?.term
        return holder(revision.member, agent: isUnderClaim ? claim?.agent?.description : nil)
    }

    func revisions(of article: ArticleID) -> RevisionList {
        var list = RevisionList(
            last: state.locking.claims.lastRevision(of: article).map { revision($0, of: article) },
            known: state.locking.claims.knownRevisions(of: article).map(\.description))
        list.saves = state.locking.claims.savedRevisions(of: article).map {
            revision($0, of: article)
        }
        if let claim = state.locking.guestSave(of: article), let saved = claim.changes?.since {
            let local = { self.timestamp(self.state.peers.localTime($0, of: claim.member)) }
            list.guestSave = GuestSave(
                by: holder(of: claim), since: local(claim.since), at: local(saved))
        }
        return list
    }

    /// Returns a warning about the revision that the editor's copy is based on, or nil if it is the
    /// latest.
    func warning(aboutCopy copy: Text?, of article: ArticleID) -> String? {
        guard let copy else { return nil }
        func saved(_ last: Newsroom.Revision) -> String {
            "\(short(holder(last.member))) saved revision \(last.name) of \(article), but you "
                + "have \(copy). Fetch the latest revision before you edit"
        }
        switch state.locking.claims.status(ofCopy: copy, of: article) {
        case .current: return nil
        case .superseded(let last): return saved(last)
        case .unknown(let last):
            return saved(last) + ", or if yours is newer, record it as saved"
        case .possiblyNewer(let last):
            return
                "this machine has never seen revision \(copy) of \(article), which may "
                + "have been saved while it was offline. The last known revision is \(last.name)"
        }
    }

    func notice(of fork: RevisionFork) -> Event {
        personal(.revisionForked, of: fork.article) {
            let saves = [fork.own, fork.other].map { revision($0, of: fork.article) }
            $0.by = holder(fork.other.member)
            $0.saves = saves
            $0.conflict = saves.allSatisfy(\.revision.isFileRevision) ? true : nil
            $0.notice = "\(fork.id)"
            $0.at = timestamp(fork.at)
        }
    }

    func overlap(with release: Claim, at time: WallTime) -> Event {
        var facts = EventFacts()
        facts.isOwnMachine = person(of: release.member) == person(of: state.member)
        return personal(.overlapped, of: release.article, facts) {
            $0.by = holder(of: release)
            $0.notice = "\(release.id)"
            $0.at = timestamp(time)
        }
    }
}
