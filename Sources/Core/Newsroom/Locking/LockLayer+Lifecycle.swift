package import Replication

/// Follows this node's start and sleep, and who belongs to the newsroom and is alive.
extension LockLayer {
    package var isAtStake: Bool { !waitQueue.waits.isEmpty || !claims.heldArticles.isEmpty }

    /// Restores what the last run persisted, and returns the claims that this member keeps. No
    /// stamp may be issued before, because it must be above every promised one.
    package mutating func restore(_ boot: Boot, _ out: inout Outbox) -> [Claim] {
        hasInherited = boot.hasInherited
        ownAway = boot.away
        mutableClaims.restore(boot, &out)
        let kept = keepClaims(boot, &out)
        giftQuota.restore(kept)
        sessionTable.restore(boot, keeping: kept, and: waitQueue.waits, at: moment)
        restoreChanges(of: kept)
        return kept
    }

    /// Restores this member's claims, wait requests and answers, unless it was removed or was away
    /// beyond the horizon. Returns the claims that it keeps.
    private mutating func keepClaims(_ boot: Boot, _ out: inout Outbox) -> [Claim] {
        let isOut = membership.isOutsider
        let left = boot.lastAlive ?? now.wall
        let stored = isOut ? [] : claims.datingReleases(boot.ownClaims, at: left, &out)
        let kept = stored.map { resumed($0, after: boot, &out) }
        guard isOut || !now.wall.isWithin(NewsroomLimits.horizon, after: left) else {
            waitQueue = WaitQueue(waits: boot.waits, ownAnswers: boot.ownAnswers)
            return kept
        }
        if isOut { out.write(boot.ownClaims.map { .forgetOwnClaim($0.article) }) }
        out.write(
            boot.waits.map { .forgetOwnWish($0.entry.article) }
                + boot.ownAnswers.map { .forgetOwnAnswer($0.article, $0.asker) })
        return isOut ? [] : mutableClaims.expire(kept, absentSince: left, &out)
    }

    /// Begins the run's first instance, once the peers' last known entries have been loaded.
    package mutating func start(keeping kept: [Claim], _ out: inout Outbox) {
        beginInstance(keeping: kept.sorted { $0.article < $1.article }, &out)
        markLastKnownLocksAnnounced()
        resumeLifetimes(of: kept)
        mutableClaims.resume(kept, &out)
    }

    /// Drops all that this member holds or awaits, after a sleep beyond the horizon.
    ///
    /// It also forgets its colleagues' entries. Fred may have released a lock since, and gone on
    /// holiday. The others have then forgotten his release, and would take the lock from this node.
    package mutating func startOver(after slept: Span, _ out: inout Outbox) {
        node.mark(.sleptBeyondHorizon)
        for other in log.replica.namespaces.keys.sorted() where other != member {
            index(log.makeDormant(other, &out), of: other, &out)
        }
        for article in claims.heldArticles.sorted() { mutableClaims.endTenure(of: article) }
        let released = mutableClaims.expire(
            claims.ownClaims, absentSince: now.wall.deadline(after: slept * -1), &out)
        out.write(waitQueue.forgetOwn())
        sessionTable.disownAll()
        beginInstance(keeping: released, &out)
        peers.markVerified()
    }

    // MARK: Members

    /// Drops all that this member holds or awaits, because it has been removed.
    package mutating func dropAsOutsider(wasOutsider: Bool, _ out: inout Outbox) {
        if !wasOutsider {
            for claim in claims.ownClaims where claim.isHeld {
                mutableClaims.reportLoss(of: claim, to: nil, .removed, &out)
            }
            // If the removal is invalidated, peers that were away still have some of these
            // claims.
            log.dropPastClaims()
        }
        out.write(claims.ownClaims.map { .forgetOwnClaim($0.article) } + waitQueue.forgetOwn())
    }

    package mutating func forget(member other: MemberID, _ out: inout Outbox) {
        giftQuota.forget(other)
        if lastAnnounced.markGone(other) { out.add(.notify(.memberGone(other))) }
    }

    /// Lets an editor continue under a new key: reserves the articles that the old key had reserved
    /// and nobody has claimed since, and links the same devices.
    package mutating func applySuccessions(_ out: inout Outbox) {
        // Without a removal, no key has a successor.
        guard !claims.log.peers.membership.facts.roster.removed.isEmpty else { return }
        guard membership.isActive, !membership.isJoining, !peers.isCutOff,
            !peers.isDuplicated(member),
            !log.isDiskRefusing
        else {
            return
        }
        if !hasInherited, peers.detector.hasSynced, let left = facts.succession(of: member) {
            hasInherited = true
            out.write([.inherited])
            var details = ClaimDetails()
            details.reserves = !membership.isAgent(member)
            let revoked = roster.removed[left.member].flatMap { facts.facts[$0.removal]?.lamport }
            for article in left.articles {
                let last = claims.lockTable.contests[article]?.deciding?.claim.id.lamport
                if let last, let revoked, last > revoked { continue }
                claim(article, details, offline: false, &out)
            }
            for device in left.devices { setDeviceLink(for: device, true, &out) }
        }
        for device in sessionTable.ownDevices where !roster.includes(device) {
            guard let successor = facts.successor(of: device) else { continue }
            setDeviceLink(for: device, false, &out)
            setDeviceLink(for: successor, true, &out)
        }
    }

    /// Marks the locks and lines that depend on these liveness changes for re-evaluation.
    package mutating func follow(_ changes: FailureDetector.Changes, _ out: inout Outbox) {
        out.touchedMembers.formUnion(changes.members)
        if changes.affectsAllLocks || !changes.members.isEmpty { log.recordPresenceChange() }
        if changes.affectsAllLocks { out.touched.formUnion(claims.lockTable.contests.keys) }
        guard !changes.lapsed.isEmpty else { return }
        // order-free: the result is a set
        for (article, contest) in claims.lockTable.contests {
            if let holder = contest.lock?.claim.member, changes.lapsed.contains(holder) {
                out.touched.insert(article)
            }
        }
        // order-free: the result is a set
        for (article, waitRequests) in waitQueue.lines
        where changes.lapsed.contains(where: { waitRequests[$0] != nil }) {
            out.touched.insert(article)
        }
    }

    /// Handles the return of a member. Its locks that were announced as orphaned are so no longer.
    package mutating func handleReturn(of other: MemberID, _ out: inout Outbox) {
        mutableClaims.acknowledgeReturn(of: other, &out)
        out.touched.formUnion(lastAnnounced.orphans(of: other))
    }

    // MARK: Time

    package mutating func expireAndRetry(_ out: inout Outbox) {
        // Release the claims of abandoned sessions before pending claims are retried.
        expireSessions(&out)
        forgetLostLifetimes()
        withdrawFoldersIfUnwatched(&out)
        mutableClaims.retry(&out)
    }
}
