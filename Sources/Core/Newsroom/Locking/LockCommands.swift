internal import Replication

/// Checks the requirements of every command, and executes those that concern this layer.
extension LockLayer {
    /// Prepares a command. Returns the answer if it must not be executed.
    package mutating func admit(_ command: Command, _ out: inout Outbox) -> Reply? {
        let required = command.requirements
        if let refusal = refusal(for: required) { return refusal }
        if required.isWork, command.caller.flatMap({ sessionTable.sessions[$0]?.agent }) == nil {
            sessionTable.recordActivity(at: moment)
        }
        if let article = required.article, let details = command.claimDetails,
            isSuperseded(details, of: article)
        {
            return .superseded
        }
        return resolveExclusivity(for: command, &out)
    }

    package mutating func perform(_ command: Command, _ out: inout Outbox) {
        if let article = command.requirements.article, let details = command.claimDetails {
            renewOwnClaim(of: article, sessionTable.attributed(details), &out)
        }
        let claimed = ownAway == nil ? [] : articlesClaimedByHand(in: command)
        execute(command, &out)
        if claimed.contains(where: { lockTable.claim(of: $0, by: member)?.isHeld == true }) {
            setAway(nil, &out)
        }
    }

    /// Returns the articles whose claim shows that the editor is back. An agent's claim, or a claim
    /// that a program repeats after reconnecting, does not count.
    private func articlesClaimedByHand(in command: Command) -> [ArticleID] {
        var (articles, details) = (
            command.requirements.article.map { [$0] } ?? [], command.claimDetails
        )
        if case .claimAll(let all, let common, _) = command { (articles, details) = (all, common) }
        guard let details = details.map(sessionTable.attributed), details.agent == nil,
            details.resumes == nil
        else { return [] }
        return articles.filter {
            details.session == nil || lockTable.claim(of: $0, by: member)?.isHeld != true
        }
    }

    private mutating func execute(_ command: Command, _ out: inout Outbox) {
        switch command {
        case .claim(let article, let details, let offline):
            claim(article, sessionTable.attributed(details), offline: offline, &out)
            setLeases(of: [article], details)
        case .take(let article, let details, let offline, let takeoverMode):
            take(article, sessionTable.attributed(details), offline: offline, takeoverMode, &out)
            setLeases(of: [article], details)
        case .release(let article, let revision, let note, _):
            release(article, revision, note: note, &out)
        case .claimAll(let articles, let details, let offline):
            claimAll(articles, sessionTable.attributed(details), offline: offline, &out)
        case .releaseAll(let articles, let note): releaseAll(articles, note: note, &out)
        case .reportChanges(let article, let report): reportChanges(of: article, report, &out)
        case .setAway(let note):
            setAway(note, &out)
            out.answer(.noted)
        case .setFolders(let names, let session):
            setFolders(names, of: session, &out)
            out.answer(.noted)
        case .saved(let article, let report): recordSave(of: article, report, &out)
        case .wait(let article, let details, let isLasting):
            wait(for: article, sessionTable.attributed(details), isLasting: isLasting, &out)
        case .unwait(let article): unwait(article, &out)
        case .give(let article, let heir, let note): give(article, to: heir, note: note, &out)
        case .ask(let article, let question): ask(article, question, &out)
        case .answer(let article, let asker, let word, let message):
            answer(article, to: asker, word, message, &out)
        case .openSession(let id, let agent, let isExclusive):
            openSession(id, agent: agent, isExclusive: isExclusive, &out)
        case .report(let id, let activity):
            let isApplied = sessionTable.applyReport(activity, of: id, at: moment)
            out.answer(isApplied ? .noted : .noSession)
        case .endSession(let id): endSession(id, &out)
        case .vouch(let other, let isOwn): setDeviceLink(for: other, isOwn, &out)
        case .see(let notices): markNoticesSeen(notices, &out)
        case .adopt, .invite, .withdraw, .grant, .remove, .rekey, .leave, .rename, .emit,
            .setNetwork:
            preconditionFailure("the store passes this command to a lower layer")
        }
    }

    private func refusal(for required: Requirements) -> Reply? {
        let isAllowed =
            switch required.role {
            case .anyone: true
            case .member: !membership.isOutsider
            case .admin: membership.isAdmin
            }
        guard isAllowed else { return .forbidden }
        guard sessionTable.isOpen(required.session) else { return .noSession }
        let isBarred =
            switch required.machine {
            case .any: false
            case .speaker: peers.cloneWatch.isYielding
            case .single: peers.isCloned(member)
            }
        return isBarred ? .cloned : nil
    }
}
