internal import Replication

/// Keeps an agent from ending the lock of the user on its machine. ``conflict(over:with:)`` keeps
/// it from sharing that lock.
extension LockLayer {
    /// Returns whether a command names an agent, itself or through its session.
    public func isByAgent(_ command: Command) -> Bool {
        command.agent != nil || command.caller.flatMap { sessionTable.sessions[$0]?.agent } != nil
    }

    /// Returns the refusal of an agent's release that would end the user's lock.
    func refusal(toEndUsersLockBy command: Command) -> Reply? {
        guard isByAgent(command) else { return nil }
        func refusal(_ article: ArticleID) -> Reply? {
            heldClaim(of: article).flatMap { isAgentClaim($0) ? nil : .refused($0, .exclusive) }
        }
        switch command {
        case .release(let article, _, _, _, _): return refusal(article)
        case .releaseAll(let articles, _, _):
            let blockers = articles.compactMap { article in
                refusal(article).map { BatchItem(article: article, reply: $0) }
            }
            return blockers.isEmpty ? nil : .blocked(blockers)
        default: return nil
        }
    }

    /// Answers an agent's release of an article that the user has opened meanwhile. The lock stays,
    /// and ends with the user's sessions. Returns false if the user has not opened the article.
    mutating func leaveToUser(
        _ mine: Claim, saved revision: Text?, caller: SessionID?, _ out: inout Outbox
    ) -> Bool {
        let article = mine.article
        let users = usersSessions(with: mine).filter { $0 != caller }
        guard !users.isEmpty else { return false }
        let request = out.request.take()
        if let revision { recordSave(of: article, SaveReport(revision: revision), &out) }
        let sessions = sessionTable.sessions(with: article)
        setOwners(ClaimOwners(.whileOpen, sessions: sessions), of: article, &out)
        for id in sessions where !users.contains(id) {
            _ = close(article, in: id, &out)
            out.add(.notify(.moved(article, of: id, to: .nowhere)))
        }
        passToUser(article, &out)
        out.request = request
        out.answer(.released(claims.lockTable.claim(of: article, by: member) ?? mine))
        return true
    }

    /// Makes an agent's claim the user's own.
    mutating func passToUser(_ article: ArticleID, _ out: inout Outbox) {
        guard var mine = claims.lockTable.claim(of: article, by: member), mine.isHeld,
            mine.agent != nil
        else { return }
        mine.metadata.agent = nil
        mine.metadata.note = nil
        mine.isByHand = handFlag(for: mine)
        mutableClaims.amend(mine, &out)
    }

    /// Gives the user's take-over an agent's claim on this machine. Like any lock that was taken
    /// over, it lasts until the user has opened and closed the article.
    mutating func takeFromOwnAgent(_ mine: Claim, _ out: inout Outbox) {
        guard mine.agent != nil else { return }
        let users = usersSessions(with: mine)
        let agents = sessionTable.sessions(with: mine.article).filter { !users.contains($0) }
        let lifetime: Lifetime = users.isEmpty ? .untilOpened : .whileOpen
        let article = mine.article
        // The agent's sessions stay owners for now, so that closing them ends their reports too.
        setOwners(ClaimOwners(lifetime, sessions: agents + users), of: article, &out)
        for id in agents {
            _ = close(article, in: id, &out)
            out.add(.notify(.moved(article, of: id, to: .nowhere)))
        }
        passToUser(article, &out)
        setOwners(ClaimOwners(lifetime, sessions: users), of: article, &out)
    }

    /// Returns whether a lock is the user's, or an agent's that the user has opened.
    func isUsedByUser(_ mine: Claim) -> Bool {
        !isAgentClaim(mine) || !usersSessions(with: mine).isEmpty
    }

    /// Returns whether only the user's sessions keep an agent's claim.
    func isOpenOnlyForUser(_ article: ArticleID) -> Bool {
        guard let mine = heldClaim(of: article), lifetime(of: mine) == .whileOpen else {
            return false
        }
        return usersSessions(with: mine) == sessionTable.sessions(with: article)
    }

    /// Returns the sessions in which the user has opened an article that an agent holds.
    private func usersSessions(with mine: Claim) -> [SessionID] {
        guard mine.agent != nil, !isHeldExclusively(mine) else { return [] }
        return sessionTable.sessions(with: mine.article).filter {
            sessionTable.sessions[$0]?.agent == nil
        }
    }
}
