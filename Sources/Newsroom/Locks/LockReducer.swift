internal import Replication

extension NewsroomState {
    mutating func claim(
        _ article: ArticleID, _ details: ClaimDetails, offline: Bool, _ out: inout Outbox
    ) {
        if let refusal = obstacle(toClaiming: article, details, offline: offline, out.rules) {
            return out.answer(refusal)
        }
        if answerOwnPending(article, details, &out) { return }
        switch availability(of: article, for: details, offline: offline, out.rules) {
        case .free(let names): stake(article, details, naming: names, &out)
        case .mine(let lock): join(lock, details, &out)
        case .held, .kept: preconditionFailure("these are obstacles")
        }
    }

    /// The refusal that an ordinary claim would get; nil if it can be made.
    func obstacle(
        toClaiming article: ArticleID, _ details: ClaimDetails, offline: Bool, _ rules: LockRules
    ) -> Reply? {
        guard ownPending(article) == nil else { return nil }
        if !(offline && isCutOff), let rival = pendingRival(of: article) {
            return .refused(rival, isCutOff ? .cutOff : .pendingOther)
        }
        switch availability(of: article, for: details, offline: offline, rules) {
        case .free:
            // An orphan is taken from nobody.
            guard let lock = lockTable.lock(of: article) else { return nil }
            return objection(to: details, taking: lock, .confirmed).map { .refused(lock, $0) }
        case .mine: return nil
        case .held(let lock, let reason): return .refused(lock, reason)
        case .kept(let heir): return .kept(for: heir)
        }
    }

    mutating func take(
        _ article: ArticleID, _ details: ClaimDetails, offline: Bool, _ insistence: Insistence,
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
            return stake(article, details, naming: last, &out)
        }
        if lock.member == member {
            join(lock, details, &out)
        } else if isOutOfReach(lock.member) && !offline && !goesOn(from: lock, details) {
            out.answer(.refused(lock, .cutOff))
        } else if let reason = objection(to: details, taking: lock, insistence) {
            out.answer(.refused(lock, reason))
        } else if !awaitYield(of: lock, details, offline: offline, insistence, &out) {
            var details = details
            details.isTakeover = true
            stake(article, details, naming: [lock.id], &out)
        }
    }

    mutating func release(_ article: ArticleID, _ revision: Text?, note: Text?, _ out: inout Outbox)
    {
        guard let lock = ownPending(article) ?? lockTable.lock(of: article) else {
            return out.answer(.free)
        }
        guard lock.member == member else { return out.answer(.refused(lock, .heldByOther)) }
        giveUp(lock, saved: revision, note: note, isAnswered: true, &out)
        // Whoever gives up a claim that waits for acks does not wait in line either.
        leaveLine(article, &out)
    }

    /// Releases an own claim by its editor's word, or because its session is over: to whom it is
    /// given, else to the first in line.
    mutating func giveUp(
        _ mine: Claim, to heir: Offer? = nil, saved name: Text? = nil, note: Text? = nil,
        isAnswered: Bool = false, _ out: inout Outbox
    ) {
        // A claim that waits for acks is nobody's to leave.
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
        for id in workplace.disown(mine.article) {
            out.add(.notify(.moved(mine.article, of: id, to: .nowhere)))
        }
        if isAnswered { out.answer(.released(released.claim)) }
        publish([released.entry], recording: [.ownClaim(released.claim, written: now.wall)], &out)
    }

    /// Claims an article, for a request or because it is this member's turn: answered first, sent
    /// at once, written to disk last. Desk and title belong to the article, so they stay unless the
    /// claimant names others.
    mutating func stake(
        _ article: ArticleID, _ details: ClaimDetails, naming named: [StampID],
        _ out: inout Outbox
    ) {
        let isNew = lockTable.contests[article]?.contenders[member] == nil
        let count = replica.namespaces[member]?.current?.count ?? 0
        // The count holds all else, too: only beyond the cap is it worth telling them apart.
        guard
            !isNew || count <= NewsroomLimits.ownClaims
                || ownClaims.filter(\.isHeld).count < NewsroomLimits.ownClaims
        else { return out.answer(.full(limit: NewsroomLimits.ownClaims)) }
        let last = lockTable.contests[article]?.deciding?.claim
        var all = ClaimDetails(
            desk: details.desk ?? last?.desk, title: details.title ?? last?.title,
            note: details.note, reason: details.reason, agent: details.agent)
        all.context = details.context
        // An editor goes on elsewhere, or takes while cut off.
        all.isTakeover =
            details.isTakeover
            || last.map { $0.isHeld && $0.member != member && !isOrphaned($0) } ?? false
        let names = out.rules.names(self, article, named)
        workplace.own(article, in: details.session)
        closeFulfilledWish(for: article, &out)
        var claim = makeClaim(article, all, naming: names, since: now.wall)
        claim.handover = last.flatMap(handover(after:))
        if details.takesBack == true, all.isTakeover { claim.takesBack = true }
        handovers.trackers[article] = nil
        let entry = write(.claim(claim), .claim(article), stamp: claim.id.lamport, &out)
        verification.beginTenure(of: article, at: moment)
        workingCopies[article] = nil
        noteWorkingCopy(details.revision, of: article)
        answerStake(claim, &out)
        keep(claim, entry, &out)
    }

    /// The next claim of an article: a term above all that is known or promised, a fresh stamp.
    mutating func makeClaim(
        _ article: ArticleID, _ details: ClaimDetails, naming named: [StampID], since: WallTime
    ) -> Claim {
        let known = max(
            lockTable.contests[article]?.highestTerm ?? .zero, revisions.highestTerm(of: article))
        let promised = lockTable.promises[article]?.keys.max() ?? .zero
        // What earlier voters promised may be known to none who vote now.
        let handedOn = Term(clamping: facts.voters.current?.configuration.floor.value ?? 0)
        let past = pastToKeep(article)
        var claim = Claim(
            article: article, id: StampID(lamport: clock.tick(), member: member),
            term: max(
                known, promised, lockTable.attempts[article]?.term ?? .zero, forgottenTerm, handedOn
            ).next,
            supersedes: Array(named.prefix(NewsroomLimits.supersedes)),
            certificate: past?.certificate, past: past?.claim, desk: details.desk,
            title: details.title, note: details.note, since: since, reason: details.reason,
            agent: details.agent, revision: lastRevision(of: article),
            isTakeover: details.isTakeover)
        claim.context = details.context
        lockTable.reclaim(article)
        return claim
    }

    /// Brings a new own claim to the disk, with the promise of it if this member may give it: a
    /// claimant's own ack obeys the rule for all. That ack follows from there (`countOwnAck`), so a
    /// claim costs one signature before it is out.
    private mutating func keep(_ claim: Claim, _ entry: NewsroomEntry, _ out: inout Outbox) {
        let owners = workplace.claimOwners[claim.article].map {
            Record.claimOwners(claim.article, $0)
        }
        publish(
            [entry],
            recording: [.ownClaim(claim, written: now.wall)] + [owners].compactMap(\.self), &out)
        if case .acknowledge = out.rules.judge(self, claim, votingConfiguration) {
            promise(claim, &out)
        }
    }

    mutating func publish(
        _ entries: [NewsroomEntry], recording records: [Record] = [], _ out: inout Outbox
    ) {
        push(entries, except: nil, &out)
        out.write(records)
    }

    /// Writes a changed own claim under its old id, so that its token stays.
    mutating func amend(_ mine: Claim, _ out: inout Outbox) {
        let entry = write(.claim(mine), .claim(mine.article), &out)
        publish([entry], recording: [.ownClaim(mine, written: now.wall)], &out)
    }

    /// Does what each touched article asks of this member: withdraw, claim again, acknowledge.
    mutating func settle(_ articles: some Sequence<ArticleID>, _ out: inout Outbox) {
        let acknowledges = !isOutsider && !cloneWatch.isYielding
        for article in Set(articles).sorted() {
            settleClaim(of: article, &out)
            if acknowledges { out.rules.acknowledge(&self, article, &out) }
        }
    }

    private mutating func settleClaim(of article: ArticleID, _ out: inout Outbox) {
        guard let contest = lockTable.contests[article],
            let mine = contest.contenders[member]?.claim, mine.isHeld
        else { return }
        // The orphan that a pending claim was made for may turn out to have unsaved changes.
        if !mine.isTakeover, out.rules.protectsUnsaved, let lock = contest.lock?.claim,
            lock.member != member, lock.isUnsaved, contest.pending.contains(mine)
        {
            return lose(mine, to: lock, .outvoted, &out)
        }
        // order-free: minima and tests of any
        switch out.rules.settle(mine, Array(contest.contenders.values)) {
        case .keep:
            guard mayHaveMissedRival(of: mine) else { return }
            claimAgain(mine, naming: [mine.id], &out)
        case .withdraw(let winner, _)
        where isUnaware(winner, of: mine, contest) || isMissedTenure(winner, before: mine, contest):
            claimAgain(mine, naming: [mine.id, winner.id], &out)
        case .withdraw(let winner, let reason): lose(mine, to: winner, reason, &out)
        case .claimAgain(let names):
            guard !isCloned(member) else { return }
            claimAgain(mine, naming: names, &out)
        }
    }

    /// Claims what this member claims already afresh: the next term, a new stamp.
    mutating func claimAgain(_ mine: Claim, naming named: [StampID], _ out: inout Outbox) {
        let article = mine.article
        var again = makeClaim(
            article, ClaimDetails(of: mine), naming: named, since: mine.since)
        (again.changes, again.yielded) = (mine.changes, mine.yielded)
        (again.handover, again.takesBack) = (mine.handover, mine.takesBack)
        let entry = write(.claim(again), .claim(article), stamp: again.id.lamport, &out)
        keep(again, entry, &out)
    }

    /// Gives up what this member held without its editor's word, and tells the editor.
    mutating func lose(
        _ mine: Claim, to winner: Claim?, _ reason: LossReason, leavingTo heir: Offer? = nil,
        _ out: inout Outbox
    ) {
        let isContinued = winner.map { isSameEditor(member, $0.member) } ?? false
        let reason = isContinued ? .continued : reason
        var lost = mine
        lost.loss = Claim.Loss(reason: reason, at: now.wall, winnerSince: winner?.since)
        let released = withdraw(lost, leavingTo: heir, &out)
        publish([released.entry], recording: [.ownClaim(released.claim, written: now.wall)], &out)
        noteLoss(of: mine, to: winner, reason, &out)
    }

    private mutating func withdraw(
        _ mine: Claim, leavingTo heir: Offer? = nil, _ out: inout Outbox
    ) -> (claim: Claim, entry: NewsroomEntry) {
        var released = mine
        released.status = .released
        released.offer = heir
        released.context = nil
        // Under the policy `quorum` a released claim keeps its certificate and decides, or one that
        // it took the article over from would again.
        released.isEstablished = false
        lockTable.release(mine.article, at: moment)
        endTenure(of: mine.article)
        return (released, write(.claim(released), .claim(mine.article), &out))
    }

    mutating func endTenure(of article: ArticleID) {
        verification.endTenure(of: article)
        workingCopies[article] = nil
        handovers.trackers[article] = nil
    }

    /// Whether a lock's holder is gone for the grace time.
    func isOrphaned(_ lock: Claim) -> Bool {
        detector.lapsed.contains(lock.member) && !isCutOff
    }
}
