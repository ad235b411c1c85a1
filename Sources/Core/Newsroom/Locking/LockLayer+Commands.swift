internal import Replication

/// Checks the requirements of every command, and prepares this layer for it.
extension LockLayer {
    /// Prepares a command. Returns the answer if it must not be executed.
    package mutating func admit(_ command: Command, _ out: inout Outbox) -> Reply? {
        let required = command.requirements
        if let refusal = refusal(for: required) { return refusal }
        if required.isWork, !isByAgent(command) { sessionTable.recordActivity(at: moment) }
        if let article = required.article, let details = command.claimDetails,
            isSuperseded(details, of: article)
        {
            return .superseded
        }
        return resolveExclusivity(for: command, &out) ?? refusal(toEndUsersLockBy: command)
    }

    /// Runs before a command. Returns the articles to pass to ``endAway(ifHoldingOrAwaiting:_:)``
    /// after it.
    package mutating func prepare(_ command: Command, _ out: inout Outbox) -> [ArticleID] {
        if let article = command.requirements.article, let details = command.claimDetails {
            mutableClaims.renewOwnClaim(of: article, sessionTable.attributed(details), &out)
        }
        return away(of: member) == nil ? [] : articlesRequestedByUser(in: command)
    }

    package mutating func endAway(ifHoldingOrAwaiting articles: [ArticleID], _ out: inout Outbox) {
        if articles.contains(where: isHeldOrAwaited) { setAway(nil, &out) }
    }

    private func isHeldOrAwaited(_ article: ArticleID) -> Bool {
        claims.lockTable.claim(of: article, by: member)?.isHeld == true
            || waitQueue.waits[article] != nil
    }

    /// Returns the articles whose request shows that the user is back. An agent's request does not
    /// count, and nor does one that a program repeats. A user who reserves a story may be leaving.
    private func articlesRequestedByUser(in command: Command) -> [ArticleID] {
        guard !isByAgent(command) else { return [] }
        if case .ask(let article, _) = command { return [article] }
        var articles = command.requirements.article.map { [$0] } ?? []
        var details = command.claimDetails
        if case .claimAll(let all, let common, _) = command {
            articles = all
            details = common
        }
        guard let details, details.resumes == nil, !details.reserves else { return [] }
        return articles.filter { details.session == nil || !isHeldOrAwaited($0) }
    }

    package mutating func report(_ activity: ActivityReport, of id: SessionID, _ out: inout Outbox)
    {
        out.answer(sessionTable.applyReport(activity, of: id, at: moment) ? .noted : .noSession)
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
            case .speaker: peers.duplicateWatch.isSilent
            case .single: peers.isDuplicated(member)
            }
        return isBarred ? .cloned : nil
    }
}
