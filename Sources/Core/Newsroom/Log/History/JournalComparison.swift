internal import Replication

/// Fetches the changes that this journal lacks from one peer. It requests the marks after the last
/// compared place, and then the changes whose marks are unknown.
struct JournalComparison: Hashable, Sendable {
    private enum Step: Hashable, Sendable {
        case journal
        /// The next request to send, once the pause between requests has passed.
        case request(HistoryMessage)
        case answer(HistoryMessage)
        case over
    }

    let link: LinkID
    private(set) var outcome: ComparedJournal
    /// The members whose entries are accepted.
    private let members: Set<MemberID>
    private let policy: LockPolicy
    private var step = Step.journal
    private var asked: Moment
    /// The start and end of the page of marks that is being compared.
    private var start = JournalCursor.beginning(since: .unknown)
    private var end = JournalCursor.beginning(since: .unknown)
    private var isLast = false
    /// The places of that page's missing changes that have not been fetched yet.
    private var lacking: [UInt64] = []
    /// The latest time at which a peer can have learned of a change.
    private var latest = WallTime.unknown

    init(
        with member: MemberID, over link: LinkID, of members: Set<MemberID>,
        under policy: LockPolicy, at now: Moment
    ) {
        self.link = link
        self.members = members
        self.policy = policy
        outcome = ComparedJournal(member: member)
        asked = now
    }

    var isOver: Bool { step == .over }

    mutating func nextRequest(at now: Moment, isLinked: Bool) -> HistoryMessage? {
        let waited = now - asked
        switch step {
        case .request(let question)
        where isLinked && outcome.requestCount < NewsroomLimits.historyRequests:
            guard waited >= NewsroomLimits.historyPause else { return nil }
            outcome.requestCount += 1
            asked = now
            step = .answer(question)
            return question
        case .request: step = .over
        case .answer where !isLinked || waited >= NewsroomLimits.historyResponseTimeout:
            step = .over
        case .journal, .answer, .over: break
        }
        return nil
    }

    /// Handles the peer's response, and returns the resulting task for this node's journal.
    mutating func receive(_ answer: HistoryMessage) -> JournalTask? {
        guard case .answer(let question) = step else { return nil }
        step = .journal
        switch (question, answer) {
        case (.marksRequest, .marks(let page)):
            // A recreated journal is sent from its beginning.
            let first = page.journal == start.journal ? start.after : 0
            guard page.next > first || page.isLast && page.next == first,
                page.marks.allSatisfy({ $0.place > first })
            else { break }
            end = JournalCursor(journal: page.journal, after: page.next, since: start.since)
            isLast = page.isLast
            return .compare(page.marks)
        case (.changesRequest(let asked, let places), .changes(let journal, let changes)):
            let received = Set(changes.map(\.place))
            guard asked == journal, received.count == changes.count, received.isSubset(of: places)
            else {
                break
            }
            // A response lists the changes in order until it is full. A change omitted before its
            // last one is no longer stored, and an empty response means that none of them is.
            let last = changes.last.flatMap { places.firstIndex(of: $0.place) }
            lacking.removeFirst(last.map { $0 + 1 } ?? places.count)
            return .adopt(
                changes.compactMap(dated), from: outcome.member, of: members, under: policy)
        default: break
        }
        step = .over
        return nil
    }

    /// Returns the change with its `learned` time capped at `latest`, or nil if it is too old.
    private func dated(_ change: HistoryChange) -> HistoryChange? {
        guard change.learned >= start.since else { return nil }
        return HistoryChange(
            place: change.place, learned: min(change.learned, latest), statement: change.statement)
    }

    /// Starts the comparison where the last one ended.
    ///
    /// The journal's own date guards against a wrong clock, because changes that are skipped now
    /// are not requested later. If a new journal had no date and too much was skipped, the peer's
    /// journal is compared from its beginning once the clock is right.
    mutating func begin(at last: JournalCursor?, date: WallTime?, keeping: Span, now: WallTime) {
        let date = date ?? now
        latest = max(now, date)
        let since = WallTime(
            millisecondsSinceEpoch: min(now, date).millisecondsSinceEpoch &- keeping.milliseconds)
        let passedOver = Span.milliseconds(
            (last?.since ?? since).millisecondsSinceEpoch
                &- since.millisecondsSinceEpoch)
        if let last, passedOver <= NewsroomLimits.historyPassedOver {
            start = JournalCursor(
                journal: last.journal, after: last.after, since: max(last.since, since))
        } else {
            start = .beginning(since: since)
        }
        outcome.cursor = start
        step = .request(.marksRequest(start))
    }

    mutating func fetch(_ places: [UInt64]) {
        lacking = places
        advance()
    }

    mutating func adopted(new: Int, refused: Int) {
        outcome.taken += new
        outcome.refused += refused
        advance()
    }

    /// Ends the comparison after a journal failure. The next one requests the changes that were not
    /// stored.
    mutating func fail() { step = .over }

    private mutating func advance() {
        guard lacking.isEmpty else {
            let places = Array(lacking.prefix(NewsroomLimits.historyChanges))
            step = .request(.changesRequest(journal: end.journal, places: places))
            return
        }
        start = end
        // A refused change may become valid once this node has all facts, so it is requested again.
        if outcome.refused == 0 { outcome.cursor = end }
        outcome.isWhole = isLast
        step = isLast ? .over : .request(.marksRequest(end))
    }
}
