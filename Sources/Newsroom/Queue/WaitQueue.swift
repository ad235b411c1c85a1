public import Replication

/// Who waits for which article, and what is asked and answered.
public struct WaitQueue: Hashable, Sendable {
    /// The wishes in the replica, by article.
    public private(set) var lines: [ArticleID: [MemberID: Wish]] = [:]
    /// What this member waits for.
    public private(set) var waits: [ArticleID: Wait] = [:]
    /// When own wishes and answers ceased to be of use, for collecting them after the horizon.
    private(set) var spent: [EntryKey: Moment] = [:]
    /// What this member answered to those who are not known to have heard it.
    private(set) var ownAnswers: [ArticleID: [MemberID: Answer]] = [:]
    private(set) var asked: [ArticleID: [MemberID: Asked]] = [:]
    /// Articles without a holder at work that somebody waits for or was offered.
    private(set) var vacancies: [ArticleID: Vacancy] = [:]
    /// When this member last claimed an article because it was its turn; forgotten after a pause.
    private var turns: [ArticleID: Moment] = [:]

    init(waits: [Wait] = [], ownAnswers: [Answer] = []) {
        for wait in waits { self.waits[wait.wish.article] = wait }
        for answer in ownAnswers { note(answer) }
    }

    mutating func note(_ wish: Wish?, of wisher: MemberID, for article: ArticleID) {
        lines[article, default: [:]][wisher] = wish
        if lines[article]?.isEmpty == true { lines[article] = nil }
    }

    /// Of the wishes for an article those that count, the first in line first.
    func line(of article: ArticleID, counting isWaiting: (Wish) -> Bool) -> [Wish] {
        // order-free: sorted
        lines[article]?.values.filter(isWaiting)
            .sorted { ($0.lamport, $0.member) < ($1.lamport, $1.member) } ?? []
    }

    /// Notes since when an article is vacant that somebody waits for or was offered.
    mutating func follow(
        _ article: ArticleID, isVacant: Bool, after deciding: Claim?, at moment: Moment
    ) {
        let offer = deciding.flatMap { $0.isHeld ? nil : $0.offer }
        guard isVacant, offer != nil || lines[article] != nil else {
            vacancies[article] = nil
            return
        }
        if let known = vacancies[article], known.claim == deciding?.id, known.offer == offer {
            return
        }
        vacancies[article] = Vacancy(claim: deciding?.id, offer: offer, since: moment)
    }

    func hasRoom(forWish article: ArticleID) -> Bool {
        waits[article] != nil || hasRoom(for: .wish(article))
    }

    private func hasRoom(for key: EntryKey) -> Bool {
        spent[key] != nil || waits.count + spent.count < NewsroomLimits.wishes
    }

    func awaited(in id: SessionID) -> [ArticleID] {
        // order-free: its callers sort
        waits.filter { $0.value.session == id }.map(\.key)
    }

    mutating func keep(_ wait: Wait) -> Wait? {
        let before = waits.updateValue(wait, forKey: wait.wish.article)
        if before != wait { spent[.wish(wait.wish.article)] = nil }
        return before
    }

    mutating func spend(wishFor article: ArticleID, at moment: Moment) -> Bool {
        guard waits.removeValue(forKey: article) != nil else { return false }
        spent[.wish(article)] = moment
        return true
    }

    /// Whether this member may claim an article because it is its turn: once in a while.
    mutating func takeTurn(for article: ArticleID, at moment: Moment) -> Bool {
        turns = turns.filter { moment - $0.value < NewsroomLimits.turnPause }
        guard turns[article] == nil else { return false }
        turns[article] = moment
        return true
    }

    /// Forgets what this member waits for and has answered; gives the records that say so.
    mutating func forgetOwn() -> [Record] {
        defer { (waits, ownAnswers) = ([:], [:]) }
        return waits.keys.sorted().map { .forgetOwnWish($0) }
            + standingAnswers.map { .forgetOwnAnswer($0.article, $0.asker) }
    }

    /// Whether so much is spent that it is collected before its time.
    var isCrowded: Bool { spent.count - standingAnswers.count > NewsroomLimits.wishes / 2 }

    func isToCollect(at moment: Moment) -> Bool {
        // order-free: any of them
        spent.count > NewsroomLimits.wishes / 2
            || spent.values.contains { moment - $0 > NewsroomLimits.horizon }
    }

    /// All that is of use is written anew, above what is spent.
    mutating func collect() { spent = [:] }

    /// Own answers to those who are not known to have heard them, for a new instance to write anew:
    /// a holder who said no is not asked again because its daemon restarted.
    var standingAnswers: [Answer] {
        ownAnswers.keys.sorted().flatMap { article in
            // order-free: sorted
            (ownAnswers[article] ?? [:]).values.sorted { $0.asker < $1.asker }
        }
    }

    func hasRoom(forAnswerTo wish: Wish) -> Bool {
        hasRoom(for: .answer(wish.article, wish.member))
    }

    mutating func note(_ answer: Answer) {
        ownAnswers[answer.article, default: [:]][answer.asker] = answer
        asked[answer.article]?[answer.asker] = nil
    }

    /// An answer is of use for a moment; its entry is collected with withdrawn wishes.
    mutating func spend(_ answer: Answer, at moment: Moment) {
        spent[.answer(answer.article, answer.asker)] = moment
    }

    mutating func forgetAnswers(about article: ArticleID, to askers: [MemberID]) {
        for asker in askers { ownAnswers[article]?[asker] = nil }
        if ownAnswers[article]?.isEmpty == true { ownAnswers[article] = nil }
    }

    /// Notes the open questions about an article that this member holds; gives the new ones.
    ///
    /// The question of an `absent` asker is remembered, so that it is not new when they return.
    mutating func hear(
        _ wishes: [Wish], about article: ArticleID, absent: Set<MemberID> = [], at moment: Moment
    ) -> [Wish] {
        let before = asked[article] ?? [:]
        var after = before.filter { asker, known in
            absent.contains(asker) && lines[article]?[asker]?.ask == known.ask
        }
        var news: [Wish] = []
        for wish in wishes {
            guard let ask = wish.ask else { continue }
            if let known = before[wish.member], known.ask == ask {
                after[wish.member] = known
            } else {
                after[wish.member] = Asked(ask: ask, since: moment)
                news.append(wish)
            }
        }
        asked[article] = after.isEmpty ? nil : after
        return news
    }

    /// Gives the holder the whole time for an ask again.
    mutating func restart(_ ask: Ask, of wish: Wish, at moment: Moment) {
        asked[wish.article]?[wish.member] = Asked(ask: ask, since: moment)
    }

    /// The questions not answered in their time, and the wishes with them, by article and asker.
    func overdue(at moment: Moment) -> [(wish: Wish, question: Asked)] {
        var overdue: [(wish: Wish, question: Asked)] = []
        for article in asked.keys.sorted() {
            for asker in (asked[article] ?? [:]).keys.sorted() {
                guard let question = asked[article]?[asker],
                    moment - question.since >= question.ask.patience,
                    let wish = lines[article]?[asker], wish.ask == question.ask
                else { continue }
                overdue.append((wish, question))
            }
        }
        return overdue
    }

    /// How long its editor may still take to answer; the whole time for a question not heard yet.
    func timeLeft(for wish: Wish, at moment: Moment) -> Span? {
        guard let ask = wish.ask else { return nil }
        guard let known = asked[wish.article]?[wish.member], known.ask == ask else {
            return ask.patience
        }
        let taken = (moment - known.since).milliseconds
        return .milliseconds(max(0, ask.patience.milliseconds - taken))
    }
}
