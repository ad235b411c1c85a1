package import Newsroom
internal import Replication
package import Wire

/// A machine's journal as a value. It models the journal tables of `Storage`, with the same
/// replacement rules. A test compares the two.
package struct HostJournal {
    /// The change that an entry records. It is stored once, however often the claim is rewritten.
    struct Change: Hashable {
        let article: ArticleID
        let claim: StampID
        let isHeld: Bool
        let isCertified: Bool

        init(_ entry: JournalEntry) {
            article = entry.claim.article
            claim = entry.claim.id
            isHeld = entry.claim.isHeld
            isCertified = entry.isCertified
        }
    }

    /// The default retention period of a real journal.
    static let retention = Span.days(90)

    private let number: UInt64
    private let newsroom: NewsroomID
    private let verifier: any SignatureVerifier
    /// The entries in arrival order. An entry's place is its index plus one.
    private(set) var entries: [JournalEntry] = []
    private var marks: [UInt64] = []
    private var knownMarks: Set<UInt64> = []
    private var indices: [Change: Int] = [:]
    private var cursors: [MemberID: JournalCursor] = [:]

    package init(number: UInt64, newsroom: NewsroomID, verifier: any SignatureVerifier) {
        self.number = number
        self.newsroom = newsroom
        self.verifier = verifier
    }

    func holds(_ change: Change) -> Bool { indices[change] != nil }

    /// Performs a task and returns its result, or nil if the task has none.
    package mutating func carryOut(_ task: JournalTask) -> JournalAnswer? {
        switch task {
        case .note(let changes):
            for entry in changes where !holds(Change(entry)) { insert(entry) }
            return nil
        case .answer(let question, let link): return .told(response(question), on: link)
        case .recall(let member):
            return .recalled(cursors[member], date: nil, keeping: HostJournal.retention)
        case .compare(let page):
            return .lacking(page.filter { !knownMarks.contains($0.mark) }.map(\.place))
        case .adopt(let changes, _, let members, let policy):
            let fresh = changes.compactMap {
                JournalEntry(
                    verifying: $0, of: members, in: newsroom, under: policy, by: verifier)
            }
            var new = 0
            for entry in fresh where adopt(entry) { new += 1 }
            return .adopted(new: new, refused: changes.count - fresh.count, saves: fresh.saves)
        case .listSaves: return .saves(entries.saves)
        case .conclude(let outcome):
            if let cursor = outcome.cursor { cursors[outcome.member] = cursor }
            return nil
        }
    }

    private func response(_ question: HistoryMessage) -> HistoryMessage? {
        switch question {
        case .marksRequest(let cursor):
            let after = cursor.journal == number ? Int(clamping: cursor.after) : 0
            let page = entries.indices.dropFirst(after).lazy
                .filter { entries[$0].learned >= cursor.since }
                .prefix(NewsroomLimits.historyMarks)
                .map { HistoryMarks.Mark(place: UInt64($0 + 1), mark: marks[$0]) }
            let told = Array(page)
            let isLast = told.count < NewsroomLimits.historyMarks
            let end = UInt64(max(entries.count, after))
            return .marks(
                HistoryMarks(
                    journal: number, marks: told, next: isLast ? end : told.last?.place ?? end,
                    isLast: isLast))
        case .changesRequest(let journal, let places):
            let known = places.filter {
                journal == number && entries.indices.contains(Int(clamping: $0) - 1)
            }
            return .changes(
                journal: journal,
                fitting: known.map { place in
                    let entry = entries[Int(place) - 1]
                    return HistoryChange(
                        place: place, learned: entry.learned,
                        statement: entry.entry.payload.statement)
                })
        case .marks, .changes: return nil
        }
    }

    /// Stores an entry that is new or takes precedence over the stored one. Returns whether it was
    /// stored.
    private mutating func adopt(_ fresh: JournalEntry) -> Bool {
        guard let index = indices[Change(fresh)] else {
            insert(fresh)
            return true
        }
        let kept = entries[index]
        guard fresh.precedes(kept) else { return false }
        let learned = min(fresh.learned, kept.learned)
        entries[index] =
            JournalEntry(fresh.entry, isCertified: fresh.isCertified, learned: learned) ?? fresh
        knownMarks.remove(marks[index])
        marks[index] = fresh.mark
        knownMarks.insert(fresh.mark)
        return true
    }

    private mutating func insert(_ entry: JournalEntry) {
        indices[Change(entry)] = entries.count
        entries.append(entry)
        marks.append(entry.mark)
        knownMarks.insert(entry.mark)
    }
}

extension Simulation {
    /// Passes a task to the machine's journal, if it has one.
    func carryOut(_ task: JournalTask, of host: Host, _ process: Process) {
        guard let answer = host.journal?.carryOut(task) else { return }
        deliverJournalAnswer(answer, to: host, process, after: .milliseconds(2))
    }

    private func deliverJournalAnswer(
        _ answer: JournalAnswer, to host: Host, _ process: Process, after delay: Delay
    ) {
        later(delay) { [weak self] in
            guard let self, host.process === process else { return }
            if host.isAsleep {
                return deliverJournalAnswer(answer, to: host, process, after: .seconds(1))
            }
            dispatch(.journalAnswered(answer), to: host)
        }
    }
}
