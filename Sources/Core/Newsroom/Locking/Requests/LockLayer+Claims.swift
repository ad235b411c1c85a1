internal import Replication

/// Handles a user's requests to claim, take over and release an article. Each method adds its
/// answer to the outbox.
extension LockLayer {
    /// Claims an article if it is free, and refuses if a colleague holds it. If this member already
    /// holds it, no new claim is made: the requesting program uses the existing lock, together with
    /// any other local program that does.
    ///
    /// - Parameter offline: whether to claim the article even if this node cannot reach its holder.
    package mutating func claim(
        _ article: ArticleID, _ details: ClaimDetails, offline: Bool, _ out: inout Outbox
    ) {
        if let refusal = refusal(toClaiming: article, details, offline: offline) {
            return out.answer(refusal)
        }
        defer { if details.reserves { answerOnceReserved(article, &out) } }
        if answerOwnPending(article, details, &out) { return }
        switch availability(of: article, for: details, offline: offline) {
        case .free(let names): createClaim(article, details, naming: names, &out)
        case .mine(let lock): join(lock, details, &out)
        case .held, .kept: preconditionFailure("an article that is not free is refused above")
        }
    }

    /// A reservation promises to outlast a restart, so its answer waits for the disk. A pending
    /// claim promises nothing yet.
    private func answerOnceReserved(_ article: ArticleID, _ out: inout Outbox) {
        guard let lock = claims.lockTable.lock(of: article), lock.member == member, lock.isReserved,
            claims.ownPending(article) == nil
        else { return }
        out.delayAnswer()
    }

    /// Returns the refusal that an ordinary claim would get; nil if the claim can be made.
    func refusal(
        toClaiming article: ArticleID, _ details: ClaimDetails, offline: Bool
    ) -> Reply? {
        guard claims.ownPending(article) == nil else { return nil }
        if !(offline && peers.isCutOff), let rival = claims.pendingRival(of: article) {
            return .refused(rival, peers.isCutOff ? .cutOff : .pendingOther)
        }
        switch availability(of: article, for: details, offline: offline) {
        case .free:
            // A free article may still have a lock, such as an orphaned one. Replacing that lock
            // needs no confirmation, but the other objections to a take-over still apply.
            guard let lock = claims.lockTable.lock(of: article) else { return nil }
            return objection(to: details, taking: lock, .confirmed).map { .refused(lock, $0) }
        case .mine: return nil
        case .held(let lock, let reason): return .refused(lock, reason)
        case .kept(let recipient): return .kept(for: recipient)
        }
    }

    /// Takes an article over with a claim that supersedes the holder's. A holder with unsaved
    /// changes may first get a few seconds to save. A free article is simply claimed.
    package mutating func take(
        _ article: ArticleID, _ details: ClaimDetails, offline: Bool, _ takeoverMode: TakeoverMode,
        _ out: inout Outbox
    ) {
        var details = details
        details.isUntilOpened = details.session == nil
        defer { if details.takesBack { answerOnceReserved(article, &out) } }
        if answerOwnPending(article, details, &out) { return }
        if details.takesBack, details.yieldedBy == nil, undoDeadline(of: article) == nil,
            claims.lockTable.lock(of: article)?.member != member
        {
            return out.answer(.nothingToUndo)
        }
        guard let lock = claims.lockTable.lock(of: article) else {
            let last = claims.lockTable.contests[article]?.deciding.map { [$0.claim.id] } ?? []
            return createClaim(
                article, restoringLostClaim(of: article, in: details), naming: last, &out)
        }
        if lock.member == member {
            if details.session == nil, details.agent == nil, !details.takesBack {
                takeFromOwnAgent(lock, &out)
            }
            join(lock, details, &out)
        } else if peers.isOutOfReach(lock.member) && !offline
            && !continuesOnThisDevice(from: lock, details)
        {
            out.answer(.refused(lock, .cutOff))
        } else if let reason = objection(to: details, taking: lock, takeoverMode) {
            out.answer(.refused(lock, reason))
        } else if !awaitYield(of: lock, details, offline: offline, takeoverMode, &out) {
            details.isTakeover = true
            createClaim(
                article, restoringLostClaim(of: article, in: details), naming: [lock.id], &out)
        }
    }

    /// Releases this member's lock, or withdraws its pending claim. Refuses if a colleague holds
    /// the article.
    ///
    /// - Parameter revision: the last revision that the user saved, which is passed on to the next
    ///   holder.
    package mutating func release(
        _ article: ArticleID, _ revision: Text?, note: Text?, for command: Command,
        _ out: inout Outbox
    ) {
        guard let lock = claims.ownPending(article) ?? claims.lockTable.lock(of: article) else {
            return out.answer(.free)
        }
        guard lock.member == member else { return out.answer(.refused(lock, .heldByOther)) }
        if isByAgent(command), leaveToUser(lock, saved: revision, caller: command.caller, &out) {
            return
        }
        releaseOwnClaim(lock, saved: revision, note: note, isAnswered: true, &out)
        // Withdrawing a pending claim also gives up this member's place in the queue.
        leaveLine(article, &out)
    }

    /// Releases this member's claim, at the user's request or because its session has ended. The
    /// article is offered to `recipient`, or else to the first member in its queue.
    mutating func releaseOwnClaim(
        _ mine: Claim, to recipient: Offer? = nil, saved name: Text? = nil, note: Text? = nil,
        isAnswered: Bool = false, _ out: inout Outbox
    ) {
        // A pending claim is not a lock yet, so there is nothing to offer to the next in the queue.
        let isLock =
            claims.ownPending(mine.article) == nil
            && claims.lockTable.lock(of: mine.article)?.id == mine.id
        let next = isLock ? line(of: mine.article).first : nil
        let wasReserved = mine.isReserved
        var mine = mine
        // Only a hand-over passes a reservation on, even if a linked machine is first in the queue.
        if recipient == nil, next != nil { mine.isReserved = false }
        let recipient = recipient ?? next.map { Offer(to: $0.member, waitID: $0.lamport) }
        if let name, isLock, !isLastSave(name, under: mine) {
            mine.revision = claims.makeRevision(name, under: mine)
        }
        if let name, isLock { track(ChangeReport(.saved), revision: name, in: &mine) }
        mine.handoverNote = note
        let released = mutableClaims.withdraw(mine, leavingTo: recipient, &out)
        for id in sessionTable.disown(mine.article) {
            out.add(.notify(.moved(mine.article, of: id, to: .nowhere)))
        }
        if isAnswered {
            var answered = released.claim
            answered.wasReserved = wasReserved
            out.answer(.released(answered))
        }
        out.releaseCount += 1
        log.publish(
            [released.entry], recording: [.ownClaim(released.claim, written: now.wall)],
            isUrgent: out.releaseCount <= NewsroomLimits.urgentReleases, &out)
    }

    /// Creates and publishes a claim, for a request or because this member's turn in the queue has
    /// come. `named` lists the earlier claims that the new one supersedes.
    mutating func createClaim(
        _ article: ArticleID, _ details: ClaimDetails, naming named: [StampID],
        _ out: inout Outbox
    ) {
        let isNew = claims.lockTable.contests[article]?.contenders[member] == nil
        guard !isNew || claims.heldArticles.count < NewsroomLimits.ownClaims else {
            return out.answer(.full(limit: NewsroomLimits.ownClaims))
        }
        withdrawFulfilledWait(for: article, &out)
        var claim = mutableClaims.makeFirstClaim(article, details, naming: named)
        let owners = beginLifetime(of: claim, for: details)
        handovers.trackers[article] = nil
        assumeGuestChanges(in: &claim, session: details.session)
        claim.isByHand = handFlag(for: claim)
        mutableClaims.beginTenure(claim, for: details, owners: owners, &out)
    }

    /// If this member's claim of the article is still waiting for a majority, answers the request
    /// with that claim and returns true. Otherwise it returns false, and answers nothing.
    mutating func answerOwnPending(
        _ article: ArticleID, _ details: ClaimDetails, _ out: inout Outbox
    ) -> Bool {
        guard let mine = claims.ownPending(article) else { return false }
        open(article, for: details, &out)
        out.answer(.pending(mine))
        return true
    }
}
