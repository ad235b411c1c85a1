public import Replication

/// Asks and answers. An ask is part of the asker's wait request, and an answer is an entry in the
/// holder's namespace. A gift is a release that names the next holder.
extension LockLayer {
    package mutating func ask(_ article: ArticleID, _ question: AskParameters, _ out: inout Outbox)
    {
        if let mine = claims.ownPending(article) { return out.answer(.pending(mine)) }
        if let rival = claims.pendingRival(of: article) {
            return out.answer(.refused(rival, .pendingOther))
        }
        if let lock = lockBeyondSplit(of: article) { return out.answer(.refused(lock, .cutOff)) }
        let lock: Claim
        switch availability(of: article, offline: false) {
        case .free: return out.answer(.free)
        case .mine(let lock): return out.answer(.mine(lock))
        case .kept(let recipient): return out.answer(.kept(for: recipient))
        case .held(let held, .cutOff): return out.answer(.refused(held, .cutOff))
        case .held(let held, .unsaved): return out.answer(.refused(held, .unsaved))
        case .held(let held, _) where claims.isReservedWhileOffline(held):
            return out.answer(.refused(held, .heldByOther))
        case .held(let held, _): lock = held
        }
        guard waitQueue.hasRoom(forWaitRequest: article) else {
            return out.answer(.full(limit: NewsroomLimits.waitEntries))
        }
        let agent = sessionTable.attributed(question.requester).agent
        let kept = keptPlace(for: article, by: question.requester)
        let stamp = node.clock.tick()
        let ask = Ask(lamport: stamp, message: question.message, within: question.within)
        let deadline = now.wall.deadline(after: ask.lifetime)
        var own =
            kept
            ?? OwnPlace(
                entry: WaitEntry(
                    article: article, lamport: stamp, member: member,
                    metadata: ClaimMetadata(agent: agent)), waiters: [])
        own.entry.ask = ask
        own.askDeadline = deadline
        var asker =
            own[question.session]
            ?? LocalWaiter(
                session: question.session,
                lifetime: sessionTable.isExclusive(question.session) ? .whileOpen : .untilOpened,
                deadline: deadline, isOnlyAsking: question.session == nil)
        asker.extend(to: deadline)
        own.set(asker)
        storePlace(own, stamp: stamp, &out)
        out.answerWhenDurable(.asked(lock))
    }

    /// Applies the holder's answer to this member's ask. A member that joined the line only to ask
    /// leaves it after a refusal, but stays if the holder names a later time.
    mutating func applyAnswer(about article: ArticleID, _ out: inout Outbox) {
        guard var own = waitQueue.ownPlace(for: article), let ask = own.entry.ask,
            let holder = claims.lockTable.lock(of: article)?.member,
            let answerBody = log.replica.entry(holder, .answer(article, member))?.payload.body,
            case .answer(let answer) = answerBody, answer.ask == ask.lamport
        else { return }
        let heard = ReceivedAnswer(answer: answer, by: holder, at: now.wall)
        notePromise(answer.word, to: own.entry)
        if answer.isRefusal { own.removeWaiters(where: \.isOnlyAsking) }
        if case .later(let delay) = answer.word {
            let end = now.wall.deadline(after: delay).deadline(after: NewsroomLimits.laterGrace)
            own.updateWaiters { $0.extend(to: end) }
        }
        own.closeAsk()
        storePlace(own, having: heard, &out)
    }

    mutating func recordReceivedAnswer(_ heard: ReceivedAnswer, _ out: inout Outbox) {
        mutableClaims.keep(.answered(heard), &out)
        out.add(.notify(.answered(heard)), barrier: .onAllWrites)
    }

    /// Returns this member's lock on an article. If it has none, answers the request with the
    /// article's status and returns nil.
    func ownLock(of article: ArticleID, _ out: inout Outbox) -> Claim? {
        let claim = claims.ownPending(article) ?? claims.lockTable.lock(of: article)
        if let claim, claim.member == member, claims.ownPending(article) == nil { return claim }
        out.answer(
            claim.map { $0.member == member ? .pending($0) : .refused($0, .heldByOther) } ?? .free)
        return nil
    }

    /// Answers an ask. If `word` is nil, gives the article to the asker.
    package mutating func answer(
        _ article: ArticleID, to asker: MemberID?, _ word: Answer.AnswerKind?, _ message: Text?,
        isByAgent: Bool, _ out: inout Outbox
    ) {
        guard let lock = ownLock(of: article, &out) else { return }
        let open = openAsks(about: article)
        let named = open.filter { asker == nil || $0.member == asker }
        guard let waitRequest = named.first, let ask = waitRequest.ask else {
            return out.answer(.notAsked(lock))
        }
        guard asker != nil || named.count == 1 else {
            return out.answer(.askedByMany(named.map(\.member)))
        }
        guard let word else {
            return give(article, to: waitRequest.member, note: message, isByAgent: isByAgent, &out)
        }
        guard waitQueue.hasRoom(forAnswerTo: waitRequest) else {
            return out.answer(.full(limit: NewsroomLimits.waitEntries))
        }
        publishAnswer(word, message, to: waitRequest, ask, &out)
        // If a crash lost the answer, the ask could still time out and give the article away.
        out.answerWhenDurable(.answered(lock, to: waitRequest.member))
    }

    private mutating func publishAnswer(
        _ word: Answer.AnswerKind, _ message: Text?, to waitRequest: WaitEntry, _ ask: Ask,
        _ out: inout Outbox
    ) {
        let answer = Answer(
            article: waitRequest.article, asker: waitRequest.member, ask: ask.lamport, word: word,
            message: message)
        log.publish([write(answer, &out)], &out)
        waitQueue.recordAnswer(answer)
        notePromise(word, to: waitRequest)
        out.write([.ownAnswer(answer)])
        if word == .busy { noticeMissedRequest(waitRequest, ask, &out) }
    }

    mutating func write(_ answer: Answer, _ out: inout Outbox) -> NewsroomEntry {
        waitQueue.markObsolete(answer, at: moment)
        return write(.answer(answer), .answer(answer.article, answer.asker), &out)
    }

    mutating func forgetDeliveredAnswers(about article: ArticleID, _ out: inout Outbox) {
        guard let given = waitQueue.ownAnswers[article] else { return }
        let isMine = claims.lockTable.lock(of: article)?.member == member
        let useless = given.filter { !isMine || isAnswerDelivered($0.value) }.keys.sorted()
        guard !useless.isEmpty else { return }
        waitQueue.forgetAnswers(about: article, to: useless)
        out.write(useless.map { .forgetOwnAnswer(article, $0) })
    }

    /// Returns whether the asker has received an answer: a later write of its wait request no
    /// longer has that ask. False if the request is missing here, or only an older write has
    /// arrived.
    private func isAnswerDelivered(_ answer: Answer) -> Bool {
        guard roster.includes(answer.asker) else { return true }
        guard waitQueue.lines[answer.article]?[answer.asker]?.ask?.lamport != answer.ask,
            let entry = log.replica.entry(answer.asker, .wish(answer.article))
        else { return false }
        return entry.lamport > answer.ask
    }

    /// Returns the wait requests with unanswered asks for this member's article, in line order.
    public func openAsks(about article: ArticleID) -> [WaitEntry] {
        line(of: article).filter { waitRequest in
            guard let ask = waitRequest.ask else { return false }
            guard
                case .answer(let answer) =
                    log.replica.entry(member, .answer(article, waitRequest.member))?.payload.body
            else { return true }
            return answer.ask != ask.lamport
        }
    }

    /// The asks that this member's editor has not answered yet.
    public var allOpenAsks: [WaitEntry] { waitQueue.asked.keys.sorted().flatMap(openAsks) }

    /// Returns the editor's remaining time to answer; the full time for an ask not yet recorded.
    public func timeLeft(for waitRequest: WaitEntry) -> Span? {
        waitQueue.timeLeft(for: waitRequest, at: moment)
    }

    /// Returns when an open ask reached this member; nil unless she holds the article.
    public func arrival(of waitRequest: WaitEntry) -> WallTime? {
        waitQueue.asked[waitRequest.article]?[waitRequest.member]?.at
    }

    /// Returns whether an article is a file in a folder that one of these members watches.
    public func isFile(_ article: ArticleID, watchedBy members: MemberID...) -> Bool {
        members.flatMap(folders).contains(where: article.isInside)
    }

    /// Returns whether this member's editor may be typing in a program that Byline cannot see.
    public func isFileClaimedByHand(_ lock: Claim, askedBy asker: MemberID) -> Bool {
        isByHand(lock) && isFile(lock.article, watchedBy: member, asker)
    }

    mutating func announceNewAsks(about article: ArticleID, _ out: inout Outbox) {
        let isMine = claims.lockTable.lock(of: article)?.member == member
        let waitRequests = isMine ? openAsks(about: article) : []
        let absent = isMine ? peers.detector.lapsed : []
        for waitRequest in waitQueue.recordAsks(
            waitRequests, about: article, absent: absent, at: now)
        {
            endMissedRequest(like: waitRequest, &out)
            out.add(.notify(.asked(waitRequest)))
        }
    }

    /// Answers overdue asks automatically. The holder either keeps the article, or hands it over.
    mutating func answerOverdueAsks(_ out: inout Outbox) {
        guard !waitQueue.asked.isEmpty, peers.detector.isVerified, peers.isConnectedOrAlone,
            log.isCurrentInstance
        else { return }
        grantAsksToPeople(&out)
        for (waitRequest, question) in waitQueue.overdue(at: moment) {
            guard peers[waitRequest.member].map({ $0.status != .gone }) ?? false,
                !isAbsent(waitRequest.member), log.hasAllWrites(of: waitRequest.member),
                let lock = claims.lockTable.lock(of: waitRequest.article), lock.member == member,
                handovers.yields[waitRequest.article] == nil
            else { continue }
            if moment - question.since > question.ask.lifetime {
                // The asker should have withdrawn by now. It is still asking, so restart the timer.
                waitQueue.restartAsk(of: waitRequest, at: moment)
                out.add(.notify(.asked(waitRequest)))
            } else if keeps(lock, against: waitRequest, askedAt: question.since) {
                guard waitQueue.hasRoom(forAnswerTo: waitRequest) else { continue }
                publishAnswer(.busy, nil, to: waitRequest, question.ask, &out)
            } else if lock.isUnsaved {
                guard waitQueue.hasRoom(forAnswerTo: waitRequest) else { continue }
                beginYield(
                    of: lock, to: waitRequest.member, then: .unansweredAsk(waitRequest), &out)
            } else {
                surrender(lock, to: waitRequest, &out)
            }
        }
    }

    /// Returns whether this member keeps a lock although it has not answered a request for it.
    ///
    /// Input in other programs protects only a lock that was claimed by hand. Otherwise a forgotten
    /// tab would keep its article for as long as its user sat at the desk.
    private func keeps(_ lock: Claim, against request: WaitEntry, askedAt time: Moment) -> Bool {
        lock.isReserved || isAgentRequest(request) && !isAgentClaim(lock)
            || isFileClaimedByHand(lock, askedBy: request.member)
            || sessionTable.lastActivity > time
            || moment - sessionTable.lastActivity < NewsroomLimits.activeFor
            || isByHand(lock) && sessionTable.isAtDesk(at: moment)
    }

    /// Ends an unanswered ask after its yield: the article goes to the asker only if it is saved.
    mutating func concludeAsk(_ waitRequest: WaitEntry, _ out: inout Outbox) {
        guard let lock = claims.lockTable.lock(of: waitRequest.article), lock.member == member,
            let ask = waitRequest.ask,
            openAsks(about: waitRequest.article).contains(waitRequest), peers.detector.isVerified,
            peers.isConnectedOrAlone
        else { return }
        if lock.changes?.state.isUnsaved == false {
            surrender(lock, to: waitRequest, &out)
        } else if waitQueue.hasRoom(forAnswerTo: waitRequest) {
            publishAnswer(.busy, nil, to: waitRequest, ask, &out)
        }
    }

    private mutating func surrender(_ lock: Claim, to waitRequest: WaitEntry, _ out: inout Outbox) {
        let offer = Offer(to: waitRequest.member, waitID: waitRequest.lamport)
        mutableClaims.lose(lock, to: nil, .unanswered, leavingTo: offer, &out)
    }
}
