public import Replication

/// The wait lines of all articles, with their asks and answers.
public struct WaitQueue: Hashable, Sendable {
    /// The wait requests in the replica, by article.
    public private(set) var lines: [ArticleID: [MemberID: WaitEntry]] = [:]
    public private(set) var waits: [ArticleID: Wait] = [:]
    /// The programs behind each of those waits.
    private var waiters: [ArticleID: [LocalWaiter]] = [:]
    /// When this member's wait requests and answers became obsolete, for collection after the
    /// horizon.
    private(set) var obsoleteEntries: [EntryKey: Moment] = [:]
    /// This member's answers that their askers are not known to have received.
    private(set) var ownAnswers: [ArticleID: [MemberID: Answer]] = [:]
    private(set) var asked: [ArticleID: [MemberID: ReceivedAsk]] = [:]
    /// The free or orphaned articles that have a line or an offer.
    private(set) var vacancies: [ArticleID: Vacancy] = [:]
    /// When this member last claimed each article on its turn; cleared after `turnPause`.
    private var turns: [ArticleID: Moment] = [:]

    init(waits stored: [Wait] = [], ownAnswers: [Answer] = []) {
        for wait in stored {
            waits[wait.entry.article] = wait
            waiters[wait.entry.article] = [LocalWaiter(restoring: wait)]
        }
        for answer in ownAnswers { recordAnswer(answer) }
    }

    mutating func setEntry(
        _ waitRequest: WaitEntry?, of requester: MemberID, for article: ArticleID
    ) {
        lines[article, default: [:]][requester] = waitRequest
        if lines[article]?.isEmpty == true { lines[article] = nil }
    }

    /// Returns the wait requests for an article that satisfy `isWaiting`, the oldest first.
    func line(of article: ArticleID, counting isWaiting: (WaitEntry) -> Bool) -> [WaitEntry] {
        lines[article]?.values.filter(isWaiting)
            .sorted { ($0.lamport, $0.member) < ($1.lamport, $1.member) } ?? []
    }

    /// Records when an article with a line or an offer became vacant.
    mutating func trackVacancy(
        _ article: ArticleID, isVacant: Bool, after deciding: Claim?, at moment: Moment
    ) {
        let offer = deciding.flatMap { $0.isHeld ? nil : $0.offer }
        guard isVacant, offer != nil || lines[article] != nil else {
            vacancies[article] = nil
            return
        }
        let namesWinner = deciding?.loss?.winnerSince != nil
        if let known = vacancies[article],
            (known.claim, known.offer, known.namesWinner) == (deciding?.id, offer, namesWinner)
        {
            return
        }
        vacancies[article] = Vacancy(
            claim: deciding?.id, offer: offer, namesWinner: namesWinner, since: moment)
    }

    func hasRoom(forWaitRequest article: ArticleID) -> Bool {
        waits[article] != nil || hasRoom(for: .wish(article))
    }

    private func hasRoom(for key: EntryKey) -> Bool {
        obsoleteEntries[key] != nil
            || waits.count + obsoleteEntries.count < NewsroomLimits.waitEntries
    }

    func awaited(in id: SessionID) -> [ArticleID] {
        waiters.filter { $0.value.contains { $0.session == id } }.map(\.key)
    }

    func ownPlace(for article: ArticleID) -> OwnPlace? {
        waits[article].map {
            OwnPlace(
                entry: $0.entry, askDeadline: $0.askDeadline,
                waiters: waiters[article] ?? [])
        }
    }

    /// Stores a wait with its waiters, and returns the wait that it replaces.
    mutating func store(_ wait: Wait, for waiters: [LocalWaiter]) -> Wait? {
        self.waiters[wait.entry.article] = waiters
        let before = waits.updateValue(wait, forKey: wait.entry.article)
        if before != wait { obsoleteEntries[.wish(wait.entry.article)] = nil }
        return before
    }

    mutating func markObsolete(waitRequestFor article: ArticleID, at moment: Moment) -> Bool {
        guard waits.removeValue(forKey: article) != nil else { return false }
        waiters[article] = nil
        obsoleteEntries[.wish(article)] = moment
        return true
    }

    /// Returns whether this member may claim an article on its turn, at most once per `turnPause`.
    mutating func takeTurn(for article: ArticleID, at moment: Moment) -> Bool {
        turns = turns.filter { moment - $0.value < NewsroomLimits.turnPause }
        guard turns[article] == nil else { return false }
        turns[article] = moment
        return true
    }

    /// Deletes this member's waits and answers, and returns the records to persist.
    mutating func forgetOwn() -> [Record] {
        defer {
            waits = [:]
            waiters = [:]
            ownAnswers = [:]
        }
        return waits.keys.sorted().map { .forgetOwnWish($0) }
            + undeliveredAnswers.map { .forgetOwnAnswer($0.article, $0.asker) }
    }

    /// Whether there are enough obsolete entries to collect them early.
    package var isCrowded: Bool {
        obsoleteEntries.count - undeliveredAnswers.count > NewsroomLimits.waitEntries / 2
    }

    package func needsCollection(at moment: Moment) -> Bool {
        obsoleteEntries.count > NewsroomLimits.waitEntries / 2
            || obsoleteEntries.values.contains { moment - $0 > NewsroomLimits.horizon }
    }

    /// Forgets the obsolete entries. The caller rewrites all live entries above them.
    mutating func collect() { obsoleteEntries = [:] }

    /// This member's answers that their askers are not known to have received. A new instance
    /// rewrites them, so that a holder who declined is not asked again after a restart.
    var undeliveredAnswers: [Answer] {
        ownAnswers.keys.sorted().flatMap { article in
            (ownAnswers[article] ?? [:]).values.sorted { $0.asker < $1.asker }
        }
    }

    func hasRoom(forAnswerTo waitRequest: WaitEntry) -> Bool {
        hasRoom(for: .answer(waitRequest.article, waitRequest.member))
    }

    mutating func recordAnswer(_ answer: Answer) {
        ownAnswers[answer.article, default: [:]][answer.asker] = answer
        asked[answer.article]?[answer.asker] = nil
    }

    /// Marks an answer's entry as obsolete. It is needed only briefly, and is collected with
    /// withdrawn wait requests.
    mutating func markObsolete(_ answer: Answer, at moment: Moment) {
        obsoleteEntries[.answer(answer.article, answer.asker)] = moment
    }

    mutating func forgetAnswers(about article: ArticleID, to askers: [MemberID]) {
        for asker in askers { ownAnswers[article]?[asker] = nil }
        if ownAnswers[article]?.isEmpty == true { ownAnswers[article] = nil }
    }

    /// Records the open asks for an article that this member holds, and returns the new ones.
    ///
    /// The ask of an `absent` member is retained, so that it does not count as new when the member
    /// returns.
    mutating func recordAsks(
        _ waitRequests: [WaitEntry], about article: ArticleID, absent: Set<MemberID> = [],
        at now: Time
    ) -> [WaitEntry] {
        let before = asked[article] ?? [:]
        var after = before.filter { asker, known in
            absent.contains(asker) && lines[article]?[asker]?.ask == known.ask
        }
        var news: [WaitEntry] = []
        for waitRequest in waitRequests {
            guard let ask = waitRequest.ask else { continue }
            if let known = before[waitRequest.member], known.ask == ask {
                after[waitRequest.member] = known
            } else {
                after[waitRequest.member] = ReceivedAsk(
                    ask: ask, at: now.wall, since: now.monotonic)
                news.append(waitRequest)
            }
        }
        asked[article] = after.isEmpty ? nil : after
        return news
    }

    /// Restarts the holder's time to answer an ask.
    mutating func restartAsk(of waitRequest: WaitEntry, at moment: Moment) {
        asked[waitRequest.article]?[waitRequest.member]?.since = moment
    }

    /// Returns the wait requests whose asks have been open for some time, in no particular order.
    func asks(olderThan age: Span, at moment: Moment) -> [WaitEntry] {
        asked.flatMap { article, asks in
            asks.filter { moment - $0.value.since >= age }.compactMap { lines[article]?[$0.key] }
        }
    }

    /// Returns the overdue asks with their wait requests, sorted by article and asker.
    func overdue(at moment: Moment) -> [(waitRequest: WaitEntry, question: ReceivedAsk)] {
        var overdue: [(waitRequest: WaitEntry, question: ReceivedAsk)] = []
        for article in asked.keys.sorted() {
            for asker in (asked[article] ?? [:]).keys.sorted() {
                guard let question = asked[article]?[asker],
                    moment - question.since >= question.ask.answerTimeout,
                    let waitRequest = lines[article]?[asker], waitRequest.ask == question.ask
                else { continue }
                overdue.append((waitRequest, question))
            }
        }
        return overdue
    }

    /// Returns the editor's remaining time to answer; the full time for an ask not yet recorded.
    func timeLeft(for waitRequest: WaitEntry, at moment: Moment) -> Span? {
        guard let ask = waitRequest.ask else { return nil }
        guard let known = asked[waitRequest.article]?[waitRequest.member], known.ask == ask else {
            return ask.answerTimeout
        }
        let taken = (moment - known.since).milliseconds
        return .milliseconds(max(0, ask.answerTimeout.milliseconds - taken))
    }
}

/// An ask as recorded by the holder's daemon.
struct ReceivedAsk: Hashable, Sendable {
    let ask: Ask
    /// When this node received the ask, for display.
    let at: WallTime
    /// When the time to answer began. It is measured on this clock alone.
    var since: Moment
}
