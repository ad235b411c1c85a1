internal import Replication

/// Opens and closes sessions, and releases their claims when they end.
extension LockLayer {
    package mutating func openSession(
        _ id: SessionID, agent: Text?, isExclusive: Bool?, _ out: inout Outbox
    ) {
        guard sessionTable.open(id, agent: agent, isExclusive: isExclusive) else {
            return out.answer(.full(limit: NewsroomLimits.sessions))
        }
        if sessionTable.isExclusive(id) {
            // The session was not known to be exclusive when another program joined these claims.
            for article in sessionTable.claimed(in: id).sorted()
            where sessionTable.claimOwners[article]?.soleSession == nil {
                _ = close(article, in: id, &out)
            }
        }
        out.answer(.session(articles(of: id)))
    }

    /// Ends a session and all its connections at its own request. Repeat it until the session is
    /// gone.
    package mutating func endSession(_ id: SessionID, _ out: inout Outbox) {
        guard sessionTable.sessions[id] != nil else { return out.answer(.noSession) }
        out.answer(.session(releaseAll(of: id, &out)))
    }

    /// Ends the leases that have expired, and the sessions whose programs have not returned.
    mutating func expireSessions(grace: Span = NewsroomLimits.sessionGrace, _ out: inout Outbox) {
        for (id, article) in sessionTable.expiredLeases(at: moment) {
            guard close(article, in: id, &out), sessionTable.isOpen(id) else { continue }
            out.add(.notify(.moved(article, of: id, to: .nowhere)))
        }
        for id in sessionTable.abandoned(at: moment, grace: grace) {
            let leased = sessionTable.sessions[id]?.leases.keys.sorted() ?? []
            _ = releaseAll(of: id, except: leased + unsavedOrphans(of: id), &out)
        }
    }

    /// Returns the articles that a seat's vanished page keeps. It may be a closed lid, which this
    /// daemon cannot tell from a closed tab. A later session takes its place.
    private func unsavedOrphans(of id: SessionID) -> [ArticleID] {
        guard roster.isSeat(member) else { return [] }
        return sessionTable.claimed(in: id).filter {
            sessionTable.sessions(with: $0).last == id
                && handovers.trackers[$0]?.hasUnsavedChanges(in: id) == true
        }
    }

    /// Sets or removes the lease of the claims that a request has made in its session.
    package mutating func setLeases(of articles: [ArticleID], _ details: ClaimDetails) {
        guard let id = details.session else { return }
        for article in articles {
            sessionTable.setLease(of: article, in: id, until: details.lease.map { moment + $0 })
        }
    }

    /// Ends a session, and returns the articles that it no longer holds or waits for. The session
    /// keeps its claims of `kept`, and lasts until they have ended.
    ///
    /// Each release is signed, so a session with very many ends over several calls.
    private mutating func releaseAll(
        of id: SessionID, except kept: [ArticleID] = [], _ out: inout Outbox
    ) -> [ArticleID] {
        let kept = Set(kept)
        let awaited = Set(waitQueue.awaited(in: id))
        let due = articles(of: id).filter { !kept.contains($0) || awaited.contains($0) }
        let over = due.prefix(NewsroomLimits.releasesAtOnce).filter { article in
            let wasAwaited = endWait(for: article, in: id, &out)
            let isReleased = !kept.contains(article) && close(article, in: id, &out)
            return isReleased || wasAwaited
        }
        if kept.isEmpty, due.count <= NewsroomLimits.releasesAtOnce { sessionTable.end(id) }
        return over
    }

    /// Returns the articles that a session holds or waits for, sorted.
    public func articles(of id: SessionID) -> [ArticleID] {
        Set(sessionTable.claimed(in: id) + waitQueue.awaited(in: id)).sorted()
    }

    /// Answers a claim of an article that this member holds. A given context, desk, title or note
    /// replaces the old one.
    mutating func join(_ lock: Claim, _ details: ClaimDetails, _ out: inout Outbox) {
        open(lock.article, for: details, &out)
        var lock = claims.lockTable.lock(of: lock.article) ?? lock
        let before = lock
        lock.context = details.context ?? lock.context
        if details.agent == lock.agent {
            lock.metadata.desk = details.desk ?? before.desk
            lock.metadata.title = details.title ?? before.title
            lock.metadata.note = details.note ?? before.note
        }
        if lock != before { mutableClaims.amend(lock, &out) }
        out.answer(.held(lock))
    }

    /// Returns whether a request resumes a claim after which another tenure has begun. The
    /// program's open text may then be outdated, even if the later tenure is also this member's.
    func isSuperseded(_ details: ClaimDetails, of article: ArticleID) -> Bool {
        guard let earlier = details.resumes else { return false }
        guard let mine = claims.lockTable.claim(of: article, by: member) else { return true }
        guard mine.isHeld else {
            return mine.id != earlier
                || claims.lockTable.contests[article]?.deciding?.claim.id != earlier
        }
        // A claim gets a new id when a rival appears, but keeps its sessions.
        let sessions = sessionTable.claimOwners[article]?.sessions ?? []
        return mine.id != earlier && !sessions.contains { $0 == details.session }
    }

    /// Takes the end of one of a session's connections.
    package mutating func disconnectSession(_ id: SessionID) {
        sessionTable.close(id, isWaiting: !waitQueue.awaited(in: id).isEmpty, at: moment)
    }
}
