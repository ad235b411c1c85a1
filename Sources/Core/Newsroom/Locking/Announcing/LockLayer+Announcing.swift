internal import Replication

extension LockLayer {
    /// Tells local programs what has changed while the node handled one action (an input such as a
    /// request, a message or a timer): locks, pending claims, queues and presence. It compares the
    /// state with what was last announced, so that intermediate steps within one action produce no
    /// events.
    package mutating func announce(_ out: inout Outbox) {
        for article in out.touchedInOrder {
            announceLock(article, &out)
            announcePending(article, &out)
            let line = line(of: article).map {
                LastAnnounced.Place(member: $0.member, asks: $0.ask != nil, agent: $0.agent)
            }
            if lastAnnounced.setLine(line, for: article) { out.add(.notify(.line(article))) }
        }
        announceTrust(&out)
        announceMembers(&out)
    }

    private mutating func announceLock(_ article: ArticleID, _ out: inout Outbox) {
        let before = lastAnnounced.locks[article]
        // A lock vanishes without a release when its holder's daemon restarts with a new log that
        // does not contain the claim. A colleague's daemon may still publish the claim again, so
        // announce nothing yet. If the lock was this member's own, it has really ended.
        guard claims.lockTable.vanished[article] == nil || before?.claim.member == member else {
            return
        }
        let holder = claims.lockTable.contests[article]?.lock
        let after = holder?.claim
        let isOrphaned = after.map { announcesAsOrphaned($0, before: before) } ?? false
        let lifetime = after.flatMap { $0.member == member ? self.lifetime(of: $0) : nil }
        lastAnnounced.setLock(
            holder.map { AnnouncedLock(holder: $0, isOrphaned: isOrphaned, lifetime: lifetime) },
            of: article)
        if before?.claim.member == member, after?.member != member {
            mutableClaims.endLockNotices(about: article, &out)
        }
        switch (before, after) {
        case (nil, nil): return
        case (let before?, nil):
            // If this member lost the lock, announce nothing here. The notice of the loss does
            // that, once it is on disk.
            let isLoss =
                before.claim.member == member
                && claims.inbox.loss(of: before.claim, at: now.wall) != nil
            if !isLoss { out.add(.notify(end(of: before.claim))) }
        case (nil, let after?):
            out.add(.notify(.claimed(after)))
        case (let before?, let after?):
            announceChange(before, after, isOrphaned: isOrphaned, &out)
        }
        if let after, after.member == member, before?.claim.member != member {
            announceGift(after, &out)
        }
    }

    /// Returns the announcement that explains why an article no longer has a holder.
    private func end(of lock: Claim) -> Announcement {
        if claims.lockTable.pendingClaim(lock.article, of: lock.member)?.since == lock.since {
            return .uncertified(lock)
        }
        let recipient = claims.lockTable.contests[lock.article]?.deciding?.claim.offer?.member
        return recipient.map { .offered(lock, to: $0) } ?? .released(lock)
    }

    /// Returns whether to announce a lock as orphaned. Once announced as orphaned, a lock stays so
    /// until its holder is present again. Otherwise it would seem to recover whenever this node
    /// goes offline, because an offline node declares nobody gone and restarts its timeouts
    /// afterwards.
    private func announcesAsOrphaned(_ lock: Claim, before: AnnouncedLock?) -> Bool {
        if claims.isOrphaned(lock) { return true }
        guard let before, before.isOrphaned, before.claim.member == lock.member else {
            return false
        }
        return peers.isCutOff || peers[lock.member]?.status != .here
    }

    /// Announces that this member has received an article through a hand-over, or because its turn
    /// in the queue came.
    private mutating func announceGift(_ mine: Claim, _ out: inout Outbox) {
        let gift = gift(before: mine)
        let giver = gift?.member
        // If the previous holder's release was restored from disk, and no sync has happened since,
        // this hand-over was already announced before the daemon restarted.
        if let giver, log.isLastKnown(giver) { return }
        // When a waiting member claims the article, its request to wait is marked as obsolete. If
        // that happened just now, this claim is the result of waiting.
        let isTurn = waitQueue.obsoleteEntries[.wish(mine.article)] == moment
        if let gift, !isTurn { noticeGift(gift) }
        if giver != nil || isTurn { out.add(.notify(.given(mine, by: giver))) }
    }

    /// Returns the previous holder's release, if it handed the article over to this member. The
    /// previous holder's claim is always first in `supersedes`. Under `quorum`, the claims of
    /// earlier holders follow it.
    func gift(before mine: Claim) -> Claim? {
        guard let predecessor = mine.supersedes.first,
            let release = claims.lockTable.claim(of: mine.article, by: predecessor.member),
            release.id == predecessor, release.offer?.member == member,
            !claims.isEndedByDeparture(release)
        else { return nil }
        return release
    }

    private mutating func announceChange(
        _ before: AnnouncedLock, _ after: Claim, isOrphaned: Bool, _ out: inout Outbox
    ) {
        if before.claim.member == member, before.claim.id != after.id,
            let notice = claims.inbox.loss(of: before.claim, at: now.wall)
        {
            // The loss notice has already named the new holder, unless that has changed since.
            if notice.winner?.member != after.member { out.add(.notify(.claimed(after))) }
        } else if before.claim.member == after.member {
            if isOrphaned && !before.isOrphaned {
                out.add(.notify(.orphaned(after)))
                if claims.mayBeUnsaved(after), waitQueue.waits[after.article] != nil {
                    out.add(.notify(.blocked(after)))
                }
            }
            if before.isOrphaned && !isOrphaned { out.add(.notify(.restored(after))) }
            if before.claim.revision != after.revision || before.claim.context != after.context
                || before.claim.changes != after.changes || before.claim.metadata != after.metadata
                || before.claim.clockCorrection != after.clockCorrection
                || before.claim.isReserved != after.isReserved
                || before.lifetime != lastAnnounced.locks[after.article]?.lifetime
            {
                out.add(.notify(.amended(after)))
            }
        } else if after.tookOver(from: before.claim) && !before.isOrphaned
            && !log.replica.wasReleased(before.claim, before: after)
        {
            out.add(.notify(.taken(after, from: before.claim)))
        } else {
            out.add(.notify(.claimed(after)))
        }
    }

    /// Announces new and withdrawn pending claims. A retried claim is not announced again.
    private mutating func announcePending(_ article: ArticleID, _ out: inout Outbox) {
        var after: [MemberID: Claim] = [:]
        for claim in claims.lockTable.contests[article]?.pending ?? [] {
            after[claim.member] = claim
        }
        let before = lastAnnounced.setPending(after, of: article)
        guard !before.isEmpty || !after.isEmpty else { return }
        let holder = claims.lockTable.lock(of: article)?.member
        for claimant in Set(before.keys).union(after.keys).sorted() {
            if let claim = after[claimant] {
                let loss = before[claimant].flatMap {
                    claimant == member ? claims.inbox.loss(of: $0, at: now.wall) : nil
                }
                let isNew = before[claimant] == nil || loss != nil
                if isNew { out.add(.notify(.pending(claim))) }
            } else if let claim = before[claimant], claimant != holder {
                // If this member lost its claim, announce nothing here. The notice of the loss does
                // that, once it is on disk.
                if claimant != member || claims.inbox.loss(of: claim, at: now.wall) == nil {
                    out.add(.notify(.withdrawn(claim)))
                }
            }
        }
    }

    private mutating func announceMembers(_ out: inout Outbox) {
        guard !out.touchedMembers.isEmpty else { return }
        for other in out.touchedMembers.sorted() where other != member && roster.includes(other) {
            let status = peers[other]?.status ?? .gone
            if status == .here && lastAnnounced.markHere(other) {
                out.add(.notify(.memberHere(other)))
            } else if status == .gone && lastAnnounced.markGone(other) {
                out.add(.notify(.memberGone(other)))
            }
        }
    }

    /// Marks the colleagues' locks that were restored from disk as already announced, because their
    /// events were already passed to the hooks and to the daemon's log output before the restart.
    mutating func markLastKnownLocksAnnounced() {
        for article in claims.lockTable.contests.keys.sorted() {
            guard let lock = claims.lockTable.contests[article]?.lock, lock.claim.member != member
            else {
                continue
            }
            lastAnnounced.setLock(AnnouncedLock(holder: lock, isOrphaned: false), of: article)
        }
    }

    /// Announces this member's locks as unverified if writing them to disk failed.
    ///
    /// The affected claims are found through the promises in the failed write. A promise is a
    /// record that commits this member to one claim in a term. The promises are not taken back
    /// here, because they may have reached the disk despite the error.
    package mutating func announceUnwritten(_ records: [Record], _ out: inout Outbox) {
        for case .promise(let article, _, let claim) in records where claim.member == member {
            node.mark(.ownClaimUnwritten)
            // Peers agree that this member holds the article, but a restart would lose the claim,
            // so it must not be relied on.
            guard log.markWriteFailed(claim), claims.isTrusted,
                let lock = claims.lockTable.lock(of: article),
                lock.id == claim
            else { continue }
            out.add(.notify(.unverified(lock)))
        }
    }

    /// Announces locks as verified again, once a write that had failed has succeeded.
    package func announceWritten(_ unwritten: Set<StampID>, _ out: inout Outbox) {
        for claim in unwritten.sorted() where claims.isTrusted {
            let lock = claims.lockTable.contests.values.lazy.compactMap(\.lock?.claim)
                .first { $0.id == claim }
            if let lock { out.add(.notify(.verified(lock))) }
        }
    }

    /// Emits an event when one of this member's locks becomes unverified or is verified again. A
    /// lock is unverified while this node cannot be sure that it still holds it, for example while
    /// it is offline.
    private mutating func announceTrust(_ out: inout Outbox) {
        let trust = LastAnnounced.Trust(
            isTrusted: claims.isTrusted, exceptions: claims.unconfirmedArticles)
        guard let before = lastAnnounced.setTrust(trust) else { return }
        for article in claims.lockTable.contests.keys.sorted() {
            guard let claim = claims.lockTable.lock(of: article), claim.member == member,
                !log.gate.unwritten.contains(claim.id)
            else { continue }
            // `exceptions` lists the locks that colleagues may have taken while this node was away.
            // While the node is alone, waiting does not verify them: the user must claim them
            // again. Announce a lock that has just joined the list even if it was already
            // unverified, because the advice to the user has changed.
            let needsClaim =
                trust.exceptions.contains(article) && !before.exceptions.contains(article)
            guard needsClaim || trust.covers(article) != before.covers(article) else { continue }
            out.add(.notify(trust.covers(article) ? .verified(claim) : .unverified(claim)))
        }
    }
}

extension NewsroomReplica {
    /// Returns whether `claim` was released before `next` was made. If it was released later, its
    /// author only withdrew in response to `next`.
    fileprivate func wasReleased(_ claim: Claim, before next: Claim) -> Bool {
        guard let entry = self.entry(claim.member, .claim(claim.article)),
            case .claim(let last) = entry.payload.body
        else { return false }
        return last.id == claim.id && !last.isHeld && entry.lamport < next.id.lamport
    }
}
