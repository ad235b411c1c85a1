internal import Replication

extension LockLayer {
    package mutating func claim(
        _ article: ArticleID, _ details: ClaimDetails, offline: Bool, _ out: inout Outbox
    ) {
        if let refusal = obstacle(toClaiming: article, details, offline: offline) {
            return out.answer(refusal)
        }
        if answerOwnPending(article, details, &out) { return }
        switch availability(of: article, for: details, offline: offline) {
        case .free(let names): createClaim(article, details, naming: names, &out)
        case .mine(let lock): join(lock, details, &out)
        case .held, .kept: preconditionFailure("a held or reserved article is refused above")
        }
    }

    /// Returns the refusal that an ordinary claim would get; nil if the claim can be made.
    func obstacle(
        toClaiming article: ArticleID, _ details: ClaimDetails, offline: Bool
    ) -> Reply? {
        guard ownPending(article) == nil else { return nil }
        if !(offline && peers.isCutOff), let rival = pendingRival(of: article) {
            return .refused(rival, peers.isCutOff ? .cutOff : .pendingOther)
        }
        switch availability(of: article, for: details, offline: offline) {
        case .free:
            // Claiming an orphan needs no confirmation.
            guard let lock = lockTable.lock(of: article) else { return nil }
            return objection(to: details, taking: lock, .confirmed).map { .refused(lock, $0) }
        case .mine: return nil
        case .held(let lock, let reason): return .refused(lock, reason)
        case .kept(let heir): return .kept(for: heir)
        }
    }

    package mutating func take(
        _ article: ArticleID, _ details: ClaimDetails, offline: Bool, _ takeoverMode: TakeoverMode,
        _ out: inout Outbox
    ) {
        if answerOwnPending(article, details, &out) { return }
        if details.takesBack == true, details.yieldedBy == nil, undoDeadline(of: article) == nil,
            lockTable.lock(of: article)?.member != member
        {
            return out.answer(.nothingToUndo)
        }
        guard let lock = lockTable.lock(of: article) else {
            let last = lockTable.contests[article]?.deciding.map { [$0.claim.id] } ?? []
            return createClaim(article, details, naming: last, &out)
        }
        if lock.member == member {
            join(lock, details, &out)
        } else if peers.isOutOfReach(lock.member) && !offline
            && !continuesOnThisDevice(from: lock, details)
        {
            out.answer(.refused(lock, .cutOff))
        } else if let reason = objection(to: details, taking: lock, takeoverMode) {
            out.answer(.refused(lock, reason))
        } else if !awaitYield(of: lock, details, offline: offline, takeoverMode, &out) {
            var details = details
            details.isTakeover = true
            createClaim(article, details, naming: [lock.id], &out)
        }
    }

    package mutating func release(
        _ article: ArticleID, _ revision: Text?, note: Text?, _ out: inout Outbox
    ) {
        guard let lock = ownPending(article) ?? lockTable.lock(of: article) else {
            return out.answer(.free)
        }
        guard lock.member == member else { return out.answer(.refused(lock, .heldByOther)) }
        releaseOwnClaim(lock, saved: revision, note: note, isAnswered: true, &out)
        // Releasing a pending claim also leaves the line.
        leaveLine(article, &out)
    }

    /// Releases this member's claim at its editor's request or at the end of its session. The
    /// article is offered to `heir`, or else to the first member in line.
    mutating func releaseOwnClaim(
        _ mine: Claim, to heir: Offer? = nil, saved name: Text? = nil, note: Text? = nil,
        isAnswered: Bool = false, _ out: inout Outbox
    ) {
        // A pending claim is not a lock, so it cannot be offered to the line.
        let isLock =
            ownPending(mine.article) == nil
            && lockTable.lock(of: mine.article)?.id == mine.id
        let next = isLock ? line(of: mine.article).first : nil
        let heir = heir ?? next.map { Offer(to: $0.member, wish: $0.lamport) }
        var mine = mine
        if let name, isLock, !isLastSave(name, under: mine) {
            mine.revision = makeRevision(name, under: mine)
        }
        if let name, isLock { track(ChangeReport(.saved), revision: name, in: &mine) }
        mine.handoverNote = note
        let released = withdraw(mine, leavingTo: heir, &out)
        for id in sessionTable.disown(mine.article) {
            out.add(.notify(.moved(mine.article, of: id, to: .nowhere)))
        }
        if isAnswered { out.answer(.released(released.claim)) }
        out.releaseCount += 1
        log.publish(
            [released.entry], recording: [.ownClaim(released.claim, written: now.wall)],
            isUrgent: out.releaseCount <= NewsroomLimits.urgentReleases, &out)
    }

    /// Creates a claim, for a request or because it is this member's turn. Desk and title belong
    /// to the article, so they carry over unless the claimant supplies new ones.
    mutating func createClaim(
        _ article: ArticleID, _ details: ClaimDetails, naming named: [StampID],
        _ out: inout Outbox
    ) {
        let isNew = lockTable.contests[article]?.contenders[member] == nil
        guard !isNew || heldArticles.count < NewsroomLimits.ownClaims else {
            return out.answer(.full(limit: NewsroomLimits.ownClaims))
        }
        let last = lastClaim(of: article)
        var all = details
        all.metadata.desk = details.desk ?? last?.desk
        all.metadata.title = details.title ?? last?.title
        // Also a take-over: an editor continues on another device, or claims while cut off.
        all.isTakeover =
            details.isTakeover
            || last.map { $0.isHeld && $0.member != member && !isOrphaned($0) } ?? false
        let names = rules.supersededClaims(self, article, named)
        sessionTable.own(article, in: details.session)
        withdrawFulfilledWait(for: article, &out)
        var claim = makeClaim(article, all, naming: names, since: now.wall)
        claim.handover = last?.nextHandover(to: member).flatMap { unexpired($0, of: article) }
        if !needsMajority, peers.isCutOff { claim.wasCutOff = true }
        if !needsMajority {
            let passed = heldRivals(of: article).prefix(NewsroomLimits.passedRivals).map(\.id)
            claim.tenure = Claim.Tenure(term: claim.term, lamport: claim.id.lamport, passed: passed)
        }
        if details.takesBack == true, all.isTakeover { claim.takesBack = true }
        handovers.trackers[article] = nil
        assumeGuestChanges(in: &claim, session: details.session)
        let entry = write(.claim(claim), .claim(article), stamp: claim.id.lamport, &out)
        verification.beginTenure(of: article, at: moment)
        revisions.reduce(.tenureChanged(article))
        recordWorkingCopy(details.revision, of: article)
        answerNewClaim(claim, &out)
        commitClaim(claim, entry, owners: sessionTable.claimOwners[article], &out)
    }

    /// Answers the request for a newly created claim. Under `advisory` it is held immediately.
    /// Under `quorum` it is pending, but a sole voter defers the reply until its promise is
    /// durable.
    private mutating func answerNewClaim(_ claim: Claim, _ out: inout Outbox) {
        if !needsMajority {
            out.answer(.held(claim))
        } else if facts.voters.current?.configuration.voters != [member] {
            out.answer(.pending(claim))
        } else if let request = out.request {
            lockTable.hold(request, for: claim.article)
        }
    }

    /// Returns the next claim of an article, with a new stamp and a term above every known or
    /// promised term.
    mutating func makeClaim(
        _ article: ArticleID, _ details: ClaimDetails, naming named: [StampID], since: WallTime,
        skipsTerm: Bool = false
    ) -> Claim {
        let known = max(
            lockTable.contests[article]?.highestTerm ?? .zero,
            revisions.ledger.highestTerm(of: article))
        let promised = lockTable.promises[article]?.keys.max() ?? .zero
        // The current voters may not know the promises of earlier voters.
        let handedOn = Term(clamping: facts.voters.current?.configuration.floor.value ?? 0)
        let past = pastToKeep(article)
        if past != nil { node.mark(.pastCertificateCarried) }
        let attempted = lockTable.attempts[article]?.term ?? .zero
        var term = max(known, promised, attempted, forgottenTerm, handedOn).next
        if skipsTerm {
            term = term.next
            // No term may exceed its claim's stamp.
            _ = node.clock.tick()
        }
        var claim = Claim(
            article: article, id: unlistedClaimID(), term: term,
            supersedes: Array(named.prefix(NewsroomLimits.supersedes)),
            certificate: past?.certificate, past: past?.claim, metadata: details.metadata,
            since: since, reason: details.reason,
            revision: lastRevision(of: article),
            isTakeover: details.isTakeover)
        claim.context = details.context
        lockTable.reclaim(article)
        return claim
    }

    /// Publishes and persists this member's new claim, and promises it if the usual ack rules
    /// allow. The ack is signed after the write (`countOwnAck`), so only one signature delays the
    /// broadcast.
    ///
    /// - Parameter owners: nil for a renewal, because the disk keeps those of the tenure.
    private mutating func commitClaim(
        _ claim: Claim, _ entry: NewsroomEntry, owners: ClaimOwners? = nil, _ out: inout Outbox
    ) {
        updateContest(of: claim)
        let owners = owners.map { Record.claimOwners(claim.article, $0) }
        log.publish(
            [entry],
            recording: [.ownClaim(claim, written: now.wall)] + [owners].compactMap(\.self), &out)
        if case .acknowledge = rules.judge(
            self, claim, facts.voters.votingConfiguration(of: member))
        {
            promise(claim, &out)
        }
    }

    /// Republishes this member's modified claim under the same id, so that its token is unchanged.
    mutating func amend(_ mine: Claim, _ out: inout Outbox) {
        let entry = write(.claim(mine), .claim(mine.article), &out)
        log.publish([entry], recording: [.ownClaim(mine, written: now.wall)], &out)
    }

    /// Replaces this member's claim with one at a higher term and with a new stamp.
    mutating func claimAgain(
        _ mine: Claim, naming named: [StampID], skipsTerm: Bool = false, _ out: inout Outbox
    ) {
        let article = mine.article
        var named = named
        // An older daemon may answer any claim of this tenure, however many have followed it.
        if mine.isMarked, !named.contains(mine.earliestOwnClaim) {
            named.append(mine.earliestOwnClaim)
        }
        var again = makeClaim(
            article, ClaimDetails(of: mine), naming: named, since: mine.since, skipsTerm: skipsTerm)
        (again.changes, again.yielded) = (mine.changes, mine.yielded)
        (again.handover, again.takesBack) = (mine.handover, mine.takesBack)
        again.clockCorrection = mine.clockCorrection
        again.wasCutOff = mine.wasCutOff
        if !needsMajority { again.tenure = mine.origin }
        let entry = write(.claim(again), .claim(article), stamp: again.id.lamport, &out)
        commitClaim(again, entry, &out)
    }

    /// Releases a claim that this member has lost, and notifies the editor.
    mutating func lose(
        _ mine: Claim, to winner: Claim?, _ reason: LossReason, leavingTo heir: Offer? = nil,
        _ out: inout Outbox
    ) {
        let isContinued = winner.map { isSameEditor(member, $0.member) } ?? false
        let reason = isContinued ? .continued : reason
        var lost = mine
        lost.loss = Claim.Loss(reason: reason, at: now.wall, winnerSince: winner?.since)
        let released = withdraw(lost, leavingTo: heir, &out)
        log.publish(
            [released.entry], recording: [.ownClaim(released.claim, written: now.wall)], &out)
        reportLoss(of: mine, to: winner, reason, &out)
    }

    private mutating func withdraw(
        _ mine: Claim, leavingTo heir: Offer? = nil, _ out: inout Outbox
    ) -> (claim: Claim, entry: NewsroomEntry) {
        var released = mine.released(at: now.wall)
        released.offer = heir
        lockTable.release(mine.article, at: moment)
        endTenure(of: mine.article)
        return (released, write(.claim(released), .claim(mine.article), &out))
    }

    mutating func endTenure(of article: ArticleID) {
        verification.endTenure(of: article)
        rivalries.end(article)
        revisions.reduce(.tenureChanged(article))
        handovers.trackers[article] = nil
    }

    /// Returns whether a lock's holder has been gone for the grace period.
    func isOrphaned(_ lock: Claim) -> Bool {
        peers.detector.lapsed.contains(lock.member) && !peers.isCutOff
    }
}
