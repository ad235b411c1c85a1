package import Replication

/// Joining and leaving the wait line, and handing an article over.
extension LockLayer {
    /// Claims the article if possible. Otherwise joins the line, or keeps this member's place in
    /// it.
    package mutating func wait(
        for article: ArticleID, _ details: ClaimDetails, isLasting: Bool, _ out: inout Outbox
    ) {
        var waiter = LocalWaiter(
            session: details.session, lifetime: lifetime(ofWait: details, isLasting: isLasting),
            deadline: details.waitDeadline)
        let claiming = waiter.claiming(details)
        if let mine = claims.ownPending(article) {
            open(article, for: claiming, &out)
            return out.answer(.pending(mine))
        }
        let availability = availability(of: article, for: details, offline: false)
        // This member may have obtained the lock since the caller last checked.
        if case .mine(let lock) = availability {
            open(article, for: claiming, &out)
            return out.answer(.held(lock))
        }
        let isUnknown = isHolderUnknown(of: article) || isBeforeEarliestTurn(article)
        if case .free(let names) = availability, claims.pendingRival(of: article) == nil, !isUnknown
        {
            return createClaim(article, claiming, naming: names, &out)
        }
        guard waitQueue.hasRoom(forWaitRequest: article) else {
            return out.answer(.full(limit: NewsroomLimits.waitEntries))
        }
        // Reuse an existing wait request, so that a reconnecting program keeps its place.
        var own =
            keptPlace(for: article, by: details)
            ?? OwnPlace(
                entry: WaitEntry(
                    article: article, lamport: node.clock.tick(), member: member,
                    metadata: details.metadata), waiters: [])
        if details.session == nil, let shared = own[nil] {
            waiter.extend(to: shared.deadline)
            if shared.lifetime == .untilReleased { waiter.lifetime = .untilReleased }
        }
        if details.continuesAsk { own.removeWaiters(where: \.isOnlyAsking) }
        own.set(waiter)
        storePlace(own, stamp: own.entry.lamport, &out)
        let place = place(of: member, for: article) ?? 1
        out.answerWhenDurable(.waiting(article, place: place))
    }

    /// Returns the lifetime of the lock that a wait leads to.
    private func lifetime(ofWait details: ClaimDetails, isLasting: Bool) -> Lifetime {
        if sessionTable.isExclusive(details.session) { return .whileOpen }
        if isLasting { return details.continuesAsk ? .untilOpened : .untilReleased }
        return details.session == nil ? .untilOpened : .whileOpen
    }

    /// Returns whether this member waits already, and may not know the article's holder yet: the
    /// daemon has just started, or the next turn is delayed.
    func isHolderUnknown(of article: ArticleID) -> Bool {
        let isTurnDelayed = waitQueue.vacancies[article].map { $0.since > moment } ?? false
        return waitQueue.waits[article] != nil && (!peers.detector.isVerified || isTurnDelayed)
    }

    private func isBeforeEarliestTurn(_ article: ArticleID) -> Bool {
        earliestTurn(for: article).map { moment < $0 } ?? false
    }

    /// Publishes this member's wait request if it has changed, and persists the wait together with
    /// the answer that changed it. Leaves the line if no waiter is left.
    mutating func storePlace(
        _ own: OwnPlace, stamp: LamportStamp? = nil, having heard: ReceivedAnswer? = nil,
        _ out: inout Outbox
    ) {
        let article = own.entry.article
        guard let wait = own.wait else { return leaveLine(article, having: heard, &out) }
        let before = waitQueue.store(wait, for: own.waiters)
        guard before != wait else { return }
        if before?.entry != wait.entry {
            let entry = write(.wish(wait.entry), .wish(article), stamp: stamp, &out)
            log.publish([entry], &out)
        }
        if let heard { recordReceivedAnswer(heard, &out) }
        out.write([.ownWish(wait)])
    }

    /// Ends the wait of one session, or else of all programs.
    package mutating func unwait(_ article: ArticleID, in id: SessionID?, _ out: inout Outbox) {
        guard waitQueue.waits[article] != nil else { return out.answer(.notWaiting) }
        out.answerWhenDurable(.leftLine)
        guard let id else { return leaveLine(article, &out) }
        endWait(for: article, in: id, &out)
    }

    /// Ends a session's wait. Returns false if it was not waiting.
    @discardableResult
    mutating func endWait(for article: ArticleID, in id: SessionID, _ out: inout Outbox) -> Bool {
        guard var own = waitQueue.ownPlace(for: article), own[id] != nil else { return false }
        own.removeWaiters { $0.session == id }
        storePlace(own, &out)
        return true
    }

    mutating func leaveLine(
        _ article: ArticleID, having heard: ReceivedAnswer? = nil, _ out: inout Outbox
    ) {
        guard waitQueue.waits[article] != nil else { return }
        log.publish([write(.withdrawnWish, .wish(article), &out)], &out)
        forgetWait(for: article, having: heard, &out)
    }

    /// Deletes a wait without publishing a withdrawal. A fulfilled request needs none, and a
    /// withdrawal that arrived before the claim would let the next member in line take the article.
    mutating func forgetWait(
        for article: ArticleID, having heard: ReceivedAnswer? = nil, _ out: inout Outbox
    ) {
        guard waitQueue.markObsolete(waitRequestFor: article, at: moment) else { return }
        if let heard { recordReceivedAnswer(heard, &out) }
        out.write([.forgetOwnWish(article)])
    }

    /// Withdraws a wait request that an earlier claim fulfilled, because the next claim does not
    /// show it as fulfilled while that claim is pending.
    mutating func withdrawFulfilledWait(for article: ArticleID, _ out: inout Outbox) {
        guard needsMajority, waitQueue.waits[article] == nil,
            case .wish = log.replica.entry(member, .wish(article))?.payload.body
        else { return }
        log.publish([write(.withdrawnWish, .wish(article), &out)], &out)
    }

    /// Hands an article over with a release that names the recipient. Unsaved changes get a yield
    /// first.
    package mutating func give(
        _ article: ArticleID, to recipient: MemberID, note: Text?, isByAgent: Bool,
        hasYielded: Bool = false, _ out: inout Outbox
    ) {
        guard let lock = ownLock(of: article, &out) else { return }
        guard !isByAgent || !isUsedByUser(lock) else {
            return out.answer(.refused(lock, .exclusive))
        }
        guard recipient != member else { return out.answer(.mine(lock)) }
        guard roster.includes(recipient) else { return out.answer(.noMember) }
        guard peers.detector.isReachable(recipient) else { return out.answer(.absent(recipient)) }
        // A gift is for the editor, unless it answers her agent's request.
        let waitRequest = waitQueue.lines[article]?[recipient].flatMap {
            let isHers = $0.agent == nil || $0.ask != nil || membership.isAgent(recipient)
            return isHers && !isFulfilled($0) ? $0 : nil
        }
        let offer = Offer(to: recipient, waitID: waitRequest?.lamport)
        guard
            offer.waitID != nil
                || claims.lockTable.openGifts(from: member, to: recipient)
                    < NewsroomLimits.openGifts
        else {
            return out.answer(.enoughGifts(to: recipient))
        }
        guard hasYielded || !lock.isUnsaved else {
            return beginYield(
                of: lock, to: recipient,
                then: .gift(out.request, to: recipient, note: note, isByAgent: isByAgent), &out)
        }
        releaseOwnClaim(lock, to: offer, note: note, isAnswered: true, &out)
    }

    /// Processes asks and answers, and claims the articles that were given to this member or for
    /// which its turn has come.
    package mutating func processLines(after action: Action, _ out: inout Outbox) {
        let isActive = claims.log.peers.membership.isActive
        if isActive && !claims.log.peers.duplicateWatch.isSilent {
            for article in out.touchedInOrder {
                forgetDeliveredAnswers(about: article, &out)
                announceNewAsks(about: article, &out)
            }
            answerOverdueAsks(&out)
        }
        for article in out.touchedInOrder {
            followVacancy(of: article)
            countGift(article)
            refuseGift(of: article)
        }
        guard !(waitQueue.waits.isEmpty && waitQueue.vacancies.isEmpty) else { return }
        guard isActive, !claims.log.peers.isDuplicated(member) else { return }
        let given = waitQueue.vacancies.filter { isGiven($0.value) }.map(\.key)
        for article in waits(toReviewAfter: action, out).union(given).sorted() {
            applyAnswer(about: article, &out)
            expireWait(for: article, &out)
            takeTurn(article, &out)
            followVacancy(of: article)
        }
    }

    /// A member with very many waits reviews them all only at a tick. Otherwise each datagram would
    /// cost milliseconds.
    private func waits(toReviewAfter action: Action, _ out: Outbox) -> Set<ArticleID> {
        if waitQueue.waits.count <= NewsroomLimits.waitsReviewedAlways || action == .tick {
            return Set(waitQueue.waits.keys)
        }
        return out.touched.filter { waitQueue.waits[$0] != nil }
    }

    private func isGiven(_ vacancy: Vacancy) -> Bool {
        guard let offer = vacancy.offer, offer.waitID == nil else { return false }
        if let giver = vacancy.claim?.member, log.isLastKnown(giver) { return false }
        // A node that has just started does not know yet which of its articles were gifts.
        return vacancy.claim?.member == member
            || offer.member == member && peers.detector.isVerified && hasRoom(for: vacancy)
    }

    /// Returns whether this member accepts another gift from the member that released the article.
    private func hasRoom(for gift: Vacancy) -> Bool {
        gift.claim.map { giftQuota.hasRoom(forGiftOf: $0.member, in: claims.lockTable) } ?? true
    }

    /// Counts an unrequested article against its giver's quota while this member has it. After a
    /// restart, it is counted again when the gift's entry arrives.
    private mutating func countGift(_ article: ArticleID) {
        guard
            claims.lockTable.lock(of: article)?.member == member
                || claims.ownPending(article) != nil
        else {
            return giftQuota.giveUp(article)
        }
        for (giver, contender) in claims.lockTable.contests[article]?.contenders ?? [:]
        where contender.claim.offer?.isGift(to: member) == true {
            giftQuota.accept(article, from: giver)
        }
    }

    /// Records a gift that this member refuses because the giver's quota is full. Anyone may claim
    /// the article once the turn is over.
    private mutating func refuseGift(of article: ArticleID) {
        guard let vacancy = waitQueue.vacancies[article], vacancy.since == moment,
            vacancy.offer?.isGift(to: member) == true,
            let giver = vacancy.claim?.member, !hasRoom(for: vacancy)
        else { return }
        log.refuse(.gifts, of: giver)
    }

    /// Whether this member may claim an article when its turn comes. A node that has just started
    /// or woken up does not know the current holder yet.
    var mayTakeTurns: Bool { peers.detector.isVerified && !peers.isCutOff }

    private mutating func takeTurn(_ article: ArticleID, _ out: inout Outbox) {
        var wait = waitQueue.ownPlace(for: article)
        if wait.map({ isFulfilled($0.entry) }) ?? false
            || claims.lockTable.lock(of: article)?.member == member
        {
            noticeTurn(for: article)
            return forgetWait(for: article, &out)
        }
        guard let vacancy = waitQueue.vacancies[article], vacancy.since <= moment else { return }
        if isGiven(vacancy), vacancy.claim?.member == member {
            withdrawGift(vacancy, of: article, &out)
        }
        if wait?.entry.agent != nil, !membership.isAgent(member),
            vacancy.offer?.isGift(to: member) == true,
            isGiven(vacancy), recipient(of: article) == member
        {
            wait = nil
        }
        guard mayTakeTurns, !isBeforeEarliestTurn(article),
            claims.ownPending(article) == nil, claims.pendingRival(of: article) == nil,
            case .free(let names) = availability(of: article, offline: false),
            wait != nil || recipient(of: article) == member
        else { return }
        // A briefly disconnected program may reconnect in time for its turn.
        let waiters = wait?.waiters.filter { sessionTable.isOpen($0.session) } ?? []
        guard wait == nil || !waiters.isEmpty else { return }
        guard wait != nil || hasRoom(for: vacancy) else {
            return log.refuse(.gifts, of: vacancy.claim?.member ?? member)
        }
        guard waitQueue.takeTurn(for: article, at: moment) else { return }
        var details = sessionTable.attributed(
            ClaimDetails(
                metadata: wait?.entry.metadata ?? ClaimMetadata(),
                session: waiters.first?.session))
        details.isUntilOpened = true
        details.reserves = details.agent == nil && inheritsReservation(of: article, vacancy, wait)
        createClaim(article, waiters.first?.claiming(details) ?? details, naming: names, &out)
        if claims.lockTable.claim(of: article, by: member)?.isHeld == true {
            for waiter in waiters.dropFirst() { open(article, for: waiter.claiming(details), &out) }
        }
        countGift(article)
        if let wait = waitQueue.waits[article], isFulfilled(wait.entry) {
            noticeTurn(for: article)
            forgetWait(for: article, &out)
        }
    }

    /// Returns whether a reserved story stays reserved when it comes to this member. It does if a
    /// colleague has assigned it unasked, or if it comes from one of the user's linked machines.
    private func inheritsReservation(of article: ArticleID, _ vacancy: Vacancy, _ wait: OwnPlace?)
        -> Bool
    {
        guard let giver = vacancy.claim?.member, let offer = vacancy.offer, offer.member == member,
            claims.lockTable.claim(of: article, by: giver)?.wasReserved == true,
            !membership.isAgent(member)
        else { return false }
        return offer.waitID == nil && wait == nil || claims.isSameEditor(member, giver)
    }

    /// Withdraws this member's unclaimed gift, so that the article is free even on nodes that
    /// receive the release later.
    private mutating func withdrawGift(
        _ vacancy: Vacancy, of article: ArticleID, _ out: inout Outbox
    ) {
        guard moment - vacancy.since >= NewsroomLimits.offerTurn,
            var mine = claims.lockTable.claim(of: article, by: member), mine.id == vacancy.claim,
            !mine.isHeld
        else { return }
        mine.offer = nil
        mutableClaims.amend(mine, &out)
        followVacancy(of: article)
    }

    private mutating func followVacancy(of article: ArticleID) {
        let deciding = claims.lockTable.contests[article]?.deciding?.claim
        let isVacant =
            claims.lockTable.vanished[article] == nil
            && deciding.map { !$0.isHeld || claims.isOrphaned($0) && !claims.mayBeUnsaved($0) }
                ?? true
        // Ada returns with a new claim, or reports her article as saved. Either can arrive before
        // her sign of life.
        let before = lastAnnounced.locks[article]?.claim
        let wasBlocking = before.map(claims.mayBeUnsaved) ?? false
        let mayBeBack = deciding?.isHeld == true && (wasBlocking || before?.id != deciding?.id)
        // Ada has lost the article to Bo. Her release can arrive before his claim.
        let namesWinner = deciding?.loss?.winnerSince != nil
        let start = mayBeBack || namesWinner ? moment + NewsroomLimits.goneAfter : moment
        waitQueue.trackVacancy(article, isVacant: isVacant, after: deciding, at: start)
    }

    /// Rewrites this member's wait requests and undelivered answers for a new instance or floor.
    mutating func rewriteLines(_ out: inout Outbox) -> [NewsroomEntry] {
        dropExpiredWaits(&out)
        let answers = waitQueue.undeliveredAnswers
        waitQueue.collect()
        let waitRequests = waitQueue.waits.keys.sorted().compactMap { article in
            waitQueue.waits[article].map { write(.wish($0.entry), .wish(article), &out) }
        }
        return waitRequests + answers.map { write($0, &out) }
    }
}
