internal import Replication

/// Notices of an article or a request that has arrived unnoticed. Each ends by itself once it
/// has become pointless, so that an ordinary day leaves nothing to dismiss.
extension LockLayer {
    /// Keeps a notice of a hand-over that the editor did not expect. A note has its own alert.
    mutating func noticeGift(_ release: Claim) {
        guard release.offer?.waitID == nil, needsNotice(release) else { return }
        mutableClaims.keep(
            LockNotice(id: release.id, article: release.article, kind: .gift, at: now.wall))
    }

    /// Keeps a notice that the user's wait has succeeded, unless a program was waiting and so shows
    /// that itself. Call it before the wait is forgotten.
    mutating func noticeTurn(for article: ArticleID) {
        guard let place = waitQueue.ownPlace(for: article),
            let mine = claims.lockTable.lock(of: article), mine.member == member,
            !mine.isTakeover, !isAgentClaim(mine), lifetime(of: mine) != .whileOpen,
            !place.waiters.compactMap(\.session).contains(where: isUsersOpenSession)
        else { return }
        let release = gift(before: mine)
        guard release.map(needsNotice) ?? true else { return }
        // The ids of the request and of the claim also name the notices of an answer and a loss.
        let id = StampID(lamport: node.clock.tick(), member: member)
        let kind = LockNotice.Kind.turn(giver: release?.member)
        mutableClaims.keep(LockNotice(id: id, article: article, kind: kind, at: now.wall))
    }

    /// An agent that waits shows the user nothing.
    private func isUsersOpenSession(_ id: SessionID) -> Bool {
        sessionTable.isOpen(id) && sessionTable.sessions[id]?.agent == nil
    }

    private func needsNotice(_ release: Claim) -> Bool {
        release.handoverNote == nil && !claims.isSameEditor(member, release.member)
    }

    /// Ends those notices, because a program has opened or saved the article.
    mutating func endArrivalNotice(about article: ArticleID, _ out: inout Outbox) {
        mutableClaims.endLockNotices(about: article, &out, where: \.isArrival)
    }

    /// Tells the editor of a person's request that this daemon has answered by itself.
    mutating func noticeMissedRequest(_ request: WaitEntry, _ ask: Ask, _ out: inout Outbox) {
        guard !isAgentRequest(request) else { return }
        endMissedRequest(like: request, &out)
        let notice = LockNotice(
            id: StampID(lamport: ask.lamport, member: request.member), article: request.article,
            kind: .missedRequest(message: ask.message), at: now.wall)
        mutableClaims.keep(notice)
        out.add(.notify(.lockNotice(notice)))
    }

    /// Ends the notice of the same colleague's earlier request for the article.
    mutating func endMissedRequest(like request: WaitEntry, _ out: inout Outbox) {
        mutableClaims.endLockNotices(about: request.article, &out) {
            !$0.isArrival && $0.colleague == request.member
        }
    }
}
