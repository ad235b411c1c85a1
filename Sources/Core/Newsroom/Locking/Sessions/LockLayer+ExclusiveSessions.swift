internal import Replication

/// Keeps the claims of exclusive sessions apart from the other programs on this machine. These
/// rules are local: other members see one claim per member and article, as always.
extension LockLayer {
    /// Returns the reply to a command that would affect or share an exclusive session's claim or
    /// place in line; nil if it may proceed. A person's take-over first ends the other claim.
    mutating func resolveExclusivity(for command: Command, _ out: inout Outbox) -> Reply? {
        switch command {
        case .claim(let article, let details, _), .wait(let article, let details, _):
            return conflict(over: article, with: details)
        case .claimAll(let articles, let details, _):
            let blockers = articles.compactMap { article in
                conflict(over: article, with: details)
                    .map { BatchItem(article: article, reply: $0) }
            }
            return blockers.isEmpty ? nil : .blocked(blockers)
        case .ask(let article, let question):
            return conflict(
                over: article, with: question.requester)
        case .take(let article, let details, _, let mode):
            let refusal = conflict(over: article, with: details)
            guard case .refused(let mine, _) = refusal,
                sessionTable.attributed(details).agent == nil,
                !details.takesBack, mine.agent != nil || mode >= .confirmed
            else { return refusal }
            // The offer keeps the line from claiming the article between the two entries.
            let offer =
                claims.ownPending(article) == nil ? Offer(to: member, waitID: nil) : nil
            releaseOwnClaim(mine, to: offer, &out)
            return nil
        // A session that has ended, or has not reconnected since a restart, may be exclusive.
        case .release(let article, _, _, let session?, _)
        where sessionTable.sessions[session]?.isExclusive != false:
            guard !sessionTable.hasOpen(article, session) else { return nil }
            if endWait(for: article, in: session, &out) { return .leftLine }
            return heldClaim(of: article).map { .refused($0, .exclusive) }
        default: return nil
        }
    }

    /// Returns this member's lock or pending claim.
    func heldClaim(of article: ArticleID) -> Claim? {
        claims.ownPending(article)
            ?? claims.lockTable.lock(of: article).flatMap { $0.member == member ? $0 : nil }
    }

    /// Returns the refusal of a request that would share another program's claim or place in line,
    /// if either of them is in an exclusive session. An agent never shares those of the user.
    func conflict(
        over article: ArticleID, with details: ClaimDetails
    ) -> Reply? {
        let isExclusive = sessionTable.isExclusive(details.session)
        let isAgent = sessionTable.attributed(details).agent != nil
        if let mine = heldClaim(of: article) {
            guard !sessionTable.sessions(with: article).contains(where: { $0 == details.session }),
                isExclusive || isHeldExclusively(mine) || isAgent && !isAgentClaim(mine)
            else { return nil }
            return .refused(mine, .exclusive)
        }
        guard let wait = waitQueue.waits[article], let own = keptPlace(for: article, by: details)
        else { return nil }
        if isAgent, !isAgentRequest(own.entry) { return .awaitedHere }
        guard own.waiters.contains(where: { $0.session != details.session }),
            isExclusive || isAwaitedExclusively(wait)
        else { return nil }
        return .awaitedHere
    }

    /// Returns the place in line that a request continues; nil if there is none, or if a person's
    /// request displaces her agent's wait.
    func keptPlace(for article: ArticleID, by details: ClaimDetails) -> OwnPlace? {
        guard let own = waitQueue.ownPlace(for: article) else { return nil }
        let isSameSession = details.session != nil && own[details.session] != nil
        let isDisplaced =
            own.entry.agent != nil && !isSameSession
            && sessionTable.attributed(details).agent == nil
        return isDisplaced ? nil : own
    }

    private func isAwaitedExclusively(_ wait: Wait) -> Bool {
        guard let id = wait.session, !wait.isLasting else { return false }
        return sessionTable.sessions[id]?.isExclusive ?? (wait.entry.agent != nil)
    }

    /// Returns whether an exclusive session owns one of this member's claims. Until the sessions
    /// have reconnected after a restart, this is assumed for an agent's claim with one owner.
    public func isHeldExclusively(_ mine: Claim) -> Bool {
        guard let id = sessionTable.claimOwners[mine.article]?.soleSession else { return false }
        return sessionTable.sessions[id]?.isExclusive ?? (mine.agent != nil)
    }

    /// Returns whether a wait request was made by a program rather than a person.
    public func isAgentRequest(_ waitRequest: WaitEntry) -> Bool {
        waitRequest.agent != nil || membership.isAgent(waitRequest.member)
    }

    /// Returns whether an ask for this member's lock is granted after the yield deadline: a person
    /// asks, and an agent holds the article in an exclusive session.
    public func yieldsToPerson(_ waitRequest: WaitEntry) -> Bool {
        guard let lock = claims.lockTable.lock(of: waitRequest.article), lock.member == member
        else {
            return false
        }
        return isAgentClaim(lock) && isHeldExclusively(lock) && !isAgentRequest(waitRequest)
    }

    /// Gives agents' articles to the people who have asked for them.
    mutating func grantAsksToPeople(_ out: inout Outbox) {
        let due = waitQueue.asks(olderThan: NewsroomLimits.yieldDeadline, at: moment)
        for article in Set(due.map(\.article)).sorted() where claims.ownPending(article) == nil {
            let first = openAsks(about: article).first {
                due.contains($0) && yieldsToPerson($0) && peers.detector.isReachable($0.member)
                    && log.hasAllWrites(of: $0.member)
            }
            guard let first, let lock = claims.lockTable.lock(of: article) else { continue }
            releaseOwnClaim(lock, to: Offer(to: first.member, waitID: first.lamport), &out)
        }
    }
}
