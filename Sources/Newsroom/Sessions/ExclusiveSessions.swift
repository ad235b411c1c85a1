internal import Replication

/// Keeps the claims of exclusive sessions apart from the other programs on this machine. These
/// rules are local: other members see one claim per member and article, as always. See
/// Architecture.md, Sessions.
extension NewsroomState {
    /// Returns the refusal of a command that would share a claim or a place in line with an
    /// exclusive session; nil if it may proceed. A person's request first displaces an agent's
    /// wait, and her take-over ends the other claim.
    mutating func resolveExclusivity(for command: Command, _ out: inout Outbox) -> Reply? {
        let session = command.requirements.session
        switch command {
        case .claim(let article, _, _): return conflict(over: article, in: session)
        case .claimAll(let articles, _, _):
            let blockers = articles.compactMap { article in
                conflict(over: article, in: session).map { BatchItem(article: article, reply: $0) }
            }
            return blockers.isEmpty ? nil : .blocked(blockers)
        case .wait(let article, _, _), .ask(let article, _):
            if let refusal = conflict(over: article, in: session) { return refusal }
            if let other = waitQueue.waits[article]?.session, other != session,
                workplace.isExclusive(other)
            {
                leaveLine(article, &out)
            }
            return nil
        case .take(let article, let details, _, let mode):
            let refusal = conflict(over: article, in: session)
            guard case .refused(let mine, _) = refusal, workplace.attributed(details).agent == nil,
                mine.agent != nil || mode >= .confirmed
            else { return refusal }
            // The offer keeps the line from claiming the article between the two entries.
            releaseOwnClaim(mine, to: Offer(to: member, wish: nil), &out)
            return nil
        case .release(let article, _, _, let session?) where workplace.isExclusive(session):
            if waitQueue.waits[article]?.session == session, heldClaim(of: article) == nil {
                leaveLine(article, &out)
                return .leftLine
            }
            return heldClaim(of: article) == nil ? nil : conflict(over: article, in: session)
        default: return nil
        }
    }

    private func heldClaim(of article: ArticleID) -> Claim? {
        ownPending(article)
            ?? lockTable.lock(of: article).flatMap { $0.member == member ? $0 : nil }
    }

    private func conflict(over article: ArticleID, in session: SessionID?) -> Reply? {
        let isExclusive = session.map(workplace.isExclusive) ?? false
        guard let mine = heldClaim(of: article) else {
            let wait = waitQueue.waits[article]
            return isExclusive && wait != nil && wait?.session != session ? .awaitedHere : nil
        }
        let owners = workplace.claimOwners[article]?.sessions ?? []
        guard !owners.contains(where: { $0 == session }) else { return nil }
        return isExclusive || isHeldExclusively(mine) ? .refused(mine, .exclusive) : nil
    }

    /// Returns whether an exclusive session owns one of this member's claims. Until the sessions
    /// have reconnected after a restart, this is assumed for every agent's session.
    public func isHeldExclusively(_ mine: Claim) -> Bool {
        workplace.claimOwners[mine.article]?.sessions.contains {
            workplace.sessions[$0]?.isExclusive ?? (mine.agent != nil)
        } ?? false
    }

    /// Returns whether a wait request was made by a program rather than a person.
    public func isAgentRequest(_ wish: WaitEntry) -> Bool {
        wish.agent != nil || isAgent(wish.member)
    }

    /// Returns whether an ask for this member's lock is granted after the yield deadline: a person
    /// asks, and an agent holds the article in an exclusive session.
    public func yieldsToPerson(_ wish: WaitEntry) -> Bool {
        guard let lock = lockTable.lock(of: wish.article), lock.member == member else {
            return false
        }
        return isAgentClaim(lock) && isHeldExclusively(lock) && !isAgentRequest(wish)
    }

    /// Gives agents' articles to the people who have asked for them.
    mutating func grantAsksToPeople(_ out: inout Outbox) {
        let due = waitQueue.asks(olderThan: NewsroomLimits.yieldDeadline, at: moment)
        for article in Set(due.map(\.article)).sorted() {
            let first = openAsks(about: article).first {
                due.contains($0) && yieldsToPerson($0) && detector.isReachable($0.member)
            }
            guard let first, let lock = lockTable.lock(of: article) else { continue }
            releaseOwnClaim(lock, to: Offer(to: first.member, wish: first.lamport), &out)
        }
    }
}
