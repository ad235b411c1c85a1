internal import Replication

/// Checks the requirements of every command, and prepares this layer for it.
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

    /// Runs before a command. Returns the articles to pass to ``endAway(ifHolding:_:)`` after it.
    package mutating func prepare(_ command: Command, _ out: inout Outbox) -> [ArticleID] {
        if let article = command.requirements.article, let details = command.claimDetails {
            mutableClaims.renewOwnClaim(of: article, sessionTable.attributed(details), &out)
        }
        return ownAway == nil ? [] : articlesClaimedByHand(in: command)
    }

    package mutating func endAway(ifHolding articles: [ArticleID], _ out: inout Outbox) {
        if articles.contains(where: { claims.lockTable.claim(of: $0, by: member)?.isHeld == true })
        {
            setAway(nil, &out)
        }
    }

    /// Returns the articles whose claim shows that the editor is back. An agent's claim, or a claim
    /// that a program repeats after reconnecting, does not count.
    private func articlesClaimedByHand(in command: Command) -> [ArticleID] {
        var articles = command.requirements.article.map { [$0] } ?? []
        var details = command.claimDetails
        if case .claimAll(let all, let common, _) = command {
            articles = all
            details = common
        }
        guard let details = details.map(sessionTable.attributed), details.agent == nil,
            details.resumes == nil
        else { return [] }
        return articles.filter {
            details.session == nil || claims.lockTable.claim(of: $0, by: member)?.isHeld != true
        }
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
