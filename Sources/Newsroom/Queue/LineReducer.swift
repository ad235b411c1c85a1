internal import Replication

/// Waiting in line, leaving it, and handing an article over.
extension NewsroomState {
    /// Claims what can be claimed, else takes a place in the line, or keeps the one that it has.
    mutating func wait(
        for article: ArticleID, _ details: ClaimDetails, isLasting: Bool, _ out: inout Outbox
    ) {
        var claiming = details
        if isLasting { claiming.session = nil }
        if let mine = ownPending(article) {
            open(article, in: claiming.session, &out)
            return out.answer(.pending(mine))
        }
        let availability = availability(of: article, for: details, offline: false, out.rules)
        // It may have become this member's since whoever waits looked last.
        if case .mine(let lock) = availability {
            open(article, in: claiming.session, &out)
            return out.answer(.held(lock))
        }
        // Whoever waited before this daemon's start does not know yet who has the article now.
        let isUnknown =
            waitQueue.waits[article] != nil && !detector.isVerified && out.rules.hearsBeforeItsTurn
        if case .free(let names) = availability, pendingRival(of: article) == nil, !isUnknown {
            return stake(article, claiming, naming: names, &out)
        }
        guard waitQueue.hasRoom(forWish: article) else {
            return out.answer(.full(limit: NewsroomLimits.wishes))
        }
        // Whoever waits already keeps its place: a program that comes back does not lose it.
        let wish =
            waitQueue.waits[article]?.wish
            ?? Wish(
                article: article, lamport: clock.tick(), member: member, desk: details.desk,
                title: details.title, note: details.note)
        let wait = Wait(
            wish: wish, session: details.session, isLasting: isLasting,
            deadline: details.waitDeadline, askDeadline: waitQueue.waits[article]?.askDeadline)
        keep(wait, stamp: wish.lamport, &out)
        let place = place(of: member, for: article) ?? 1
        out.answer(.waiting(article, place: place))
    }

    /// Writes an own wish if it is new, and brings to the disk how it lasts, and what changes it.
    mutating func keep(
        _ wait: Wait, stamp: LamportStamp?, having heard: HeardAnswer? = nil, _ out: inout Outbox
    ) {
        let article = wait.wish.article
        let before = waitQueue.keep(wait)
        guard before != wait else { return }
        if before?.wish != wait.wish {
            let entry = write(.wish(wait.wish), .wish(article), stamp: stamp, &out)
            push([entry], except: nil, &out)
        }
        if let heard { hear(heard, &out) }
        out.write([.ownWish(wait)])
    }

    mutating func unwait(_ article: ArticleID, _ out: inout Outbox) {
        guard waitQueue.waits[article] != nil else { return out.answer(.notWaiting) }
        out.answer(.leftLine)
        leaveLine(article, &out)
    }

    mutating func leaveLine(
        _ article: ArticleID, having heard: HeardAnswer? = nil, _ out: inout Outbox
    ) {
        guard waitQueue.waits[article] != nil else { return }
        push([write(.withdrawnWish, .wish(article), &out)], except: nil, &out)
        forgetWait(for: article, having: heard, &out)
    }

    /// A fulfilled wish is not withdrawn: the claim says it, and a withdrawal that overtook the
    /// claim would have the next in line take the article.
    mutating func forgetWait(
        for article: ArticleID, having heard: HeardAnswer? = nil, _ out: inout Outbox
    ) {
        guard waitQueue.spend(wishFor: article, at: moment) else { return }
        if let heard { hear(heard, &out) }
        out.write([.forgetOwnWish(article)])
    }

    /// Withdraws a wish that an earlier claim has fulfilled: the next claim does not show that, as
    /// long as it waits for its acks.
    mutating func closeFulfilledWish(for article: ArticleID, _ out: inout Outbox) {
        guard needsMajority, waitQueue.waits[article] == nil,
            case .wish = replica.entry(member, .wish(article))?.payload.body
        else { return }
        push([write(.withdrawnWish, .wish(article), &out)], except: nil, &out)
    }

    /// Hands an article over: the release itself says to whom. Unsaved changes get a yield first.
    mutating func give(
        _ article: ArticleID, to heir: MemberID, note: Text?, hasYielded: Bool = false,
        _ out: inout Outbox
    ) {
        guard let lock = ownLock(of: article, &out) else { return }
        guard heir != member else { return out.answer(.mine(lock)) }
        guard roster.includes(heir) else { return out.answer(.noMember) }
        guard !detector.hearsNobody, detector.peers[heir].map({ $0.status != .gone }) ?? false
        else {
            return out.answer(.absent(heir))
        }
        let offer = Offer(to: heir, wish: waitQueue.lines[article]?[heir]?.lamport)
        guard offer.wish != nil || openGifts(to: heir) < NewsroomLimits.openGifts else {
            return out.answer(.enoughGifts(to: heir))
        }
        guard hasYielded || !lock.isUnsaved else {
            return beginYield(
                of: lock, to: heir, then: .gift(out.request, to: heir, note: note), &out)
        }
        giveUp(lock, to: offer, note: note, isAnswered: true, &out)
    }

    /// Takes what this member waits for once it is its turn, and what it was given.
    mutating func tendLines(_ out: inout Outbox) {
        let isActive = standing.isActive
        if isActive && !cloneWatch.isYielding {
            for article in out.touchedInOrder {
                forgetHeardAnswers(about: article, &out)
                hearAsks(about: article, &out)
            }
            answerInTime(&out)
        }
        for article in out.touchedInOrder {
            followVacancy(of: article)
            countGift(article)
            refuseGift(of: article, under: out.rules)
        }
        guard isActive, !isCloned(member) else { return }
        guard !(waitQueue.waits.isEmpty && waitQueue.vacancies.isEmpty) else { return }
        // order-free: sorted
        let given = waitQueue.vacancies.filter { isGiven($0.value, under: out.rules) }.map(\.key)
        for article in Set(waitQueue.waits.keys).union(given).sorted() {
            heedAnswer(about: article, &out)
            expireWait(for: article, &out)
            takeTurn(article, &out)
            followVacancy(of: article)
        }
    }

    private func isGiven(_ vacancy: Vacancy, under rules: LockRules) -> Bool {
        guard let offer = vacancy.offer, offer.wish == nil else { return false }
        if let giver = vacancy.claim?.member, peerCache.lastKnown.contains(giver) { return false }
        // Who has just started does not know yet which of its articles were gifts.
        return vacancy.claim?.member == member
            || offer.member == member && detector.isVerified && hasRoom(for: vacancy, under: rules)
    }

    /// Whether this member takes one more gift from whoever left the article.
    private func hasRoom(for gift: Vacancy, under rules: LockRules) -> Bool {
        !rules.boundsGifts
            || gift.claim.map { quotas.hasRoom(forGiftOf: $0.member, in: lockTable) } ?? true
    }

    /// Counts an article against whoever left it to this member unasked, for as long as this one
    /// has it; after a restart as soon as the gift is heard of again.
    private mutating func countGift(_ article: ArticleID) {
        guard lockTable.lock(of: article)?.member == member || ownPending(article) != nil else {
            return quotas.giveUp(article)
        }
        // order-free: a set for each
        for (giver, contender) in lockTable.contests[article]?.contenders ?? [:]
        where contender.claim.offer?.isGift(to: member) == true {
            quotas.accept(article, from: giver)
        }
    }

    /// Notes a gift that this member does not take: its giver has left it enough. It is free for
    /// all once its turn is over.
    private mutating func refuseGift(of article: ArticleID, under rules: LockRules) {
        guard let vacancy = waitQueue.vacancies[article], vacancy.since == moment,
            vacancy.offer?.isGift(to: member) == true,
            let giver = vacancy.claim?.member, !hasRoom(for: vacancy, under: rules)
        else { return }
        refuse(.gifts, of: giver)
    }

    /// The articles that this member left to another one unasked, and that nobody else has since.
    private func openGifts(to heir: MemberID) -> Int {
        // order-free: a count
        lockTable.contests.values.count { contest in
            guard contest.contenders[member]?.claim.offer?.isGift(to: heir) == true,
                let last = contest.deciding?.claim
            else { return false }
            return last.member == (last.isHeld ? heir : member)
        }
    }

    private mutating func takeTurn(_ article: ArticleID, _ out: inout Outbox) {
        let wait = waitQueue.waits[article]
        if wait.map({ isFulfilled($0.wish) }) ?? false
            || lockTable.lock(of: article)?.member == member
        {
            return forgetWait(for: article, &out)
        }
        guard let vacancy = waitQueue.vacancies[article] else { return }
        if isGiven(vacancy, under: out.rules), vacancy.claim?.member == member {
            withdrawGift(vacancy, of: article, &out)
        }
        // Who just started or woke up does not know yet who has the article.
        guard out.rules.takesTurns, detector.isVerified, !isCutOff,
            ownPending(article) == nil, pendingRival(of: article) == nil,
            case .free(let names) = availability(of: article, offline: false, out.rules),
            wait != nil || heir(of: article) == member
        else { return }
        // A program that is away for a moment may come back for its turn.
        guard workplace.isOpen(wait?.session) else { return }
        guard wait != nil || hasRoom(for: vacancy, under: out.rules) else {
            return refuse(.gifts, of: vacancy.claim?.member ?? member)
        }
        guard waitQueue.takeTurn(for: article, at: moment) else { return }
        var details = attributed(
            ClaimDetails(
                desk: wait?.wish.desk, title: wait?.wish.title, note: wait?.wish.note,
                session: wait?.session))
        if wait?.isLasting == true { details.session = nil }
        stake(article, details, naming: names, &out)
        countGift(article)
        if let wait, isFulfilled(wait.wish) { forgetWait(for: article, &out) }
    }

    /// Nobody took what this member gave: it is free for all, also for who hears of it later.
    private mutating func withdrawGift(
        _ vacancy: Vacancy, of article: ArticleID, _ out: inout Outbox
    ) {
        guard moment - vacancy.since >= NewsroomLimits.offerTurn,
            var mine = lockTable.claim(of: article, by: member), mine.id == vacancy.claim,
            !mine.isHeld
        else { return }
        mine.offer = nil
        amend(mine, &out)
        followVacancy(of: article)
    }

    private mutating func followVacancy(of article: ArticleID) {
        let deciding = lockTable.contests[article]?.deciding?.claim
        let isVacant =
            lockTable.vanished[article] == nil
            && deciding.map { !$0.isHeld || isOrphaned($0) && !$0.isUnsaved } ?? true
        waitQueue.follow(article, isVacant: isVacant, after: deciding, at: moment)
    }

    /// Writes own wishes, and answers to those who still ask, for a new instance or floor.
    mutating func rewriteLines(_ out: inout Outbox) -> [NewsroomEntry] {
        dropExpiredWaits(&out)
        let answers = waitQueue.standingAnswers
        waitQueue.collect()
        let wishes = waitQueue.waits.keys.sorted().compactMap { article in
            waitQueue.waits[article].map { write(.wish($0.wish), .wish(article), &out) }
        }
        return wishes + answers.map { write($0, &out) }
    }
}
