internal import Foundation
internal import GRDB
public import NewsroomValues
internal import Replication
internal import Wire

// The tasks that synchronize this journal with other members' journals.

extension Journal {
    /// Queues a task and returns immediately. Tasks run in call order on a separate queue, so that
    /// no write waits while the hundreds of signatures in a certificate are verified.
    ///
    /// - Parameter answered: Receives the result on that queue. Not called for tasks without a
    ///   result.
    public func perform(
        _ task: JournalTask, at now: Time, answered: @escaping @Sendable (JournalAnswer) -> Void
    ) {
        if case .note(let changes) = task { return append(changes, at: now) }
        tasks.async {
            if let answer = self.answer(to: task) { answered(answer) }
        }
    }

    /// Runs a task and returns its result, or nil if it has none.
    func answer(to task: JournalTask) -> JournalAnswer? {
        do {
            guard !isClosed else { throw StorageError.closed(path: path) }
            flush()
            switch task {
            case .note: return nil
            case .answer(let question, let link): return .told(try response(question), on: link)
            case .recall(let member): return try loadCursor(member)
            case .compare(let marks): return .lacking(try missingPlaces(marks))
            case .adopt(let changes, let witness, let members, let policy):
                return try importChanges(changes, from: witness, of: members, under: policy)
            case .listSaves: return .saves(try saves())
            case .conclude(let outcome):
                try storeCursor(outcome)
                return nil
            }
        } catch {
            report(error)
            if case .answer(_, let link) = task { return .told(nil, on: link) }
            return .failed
        }
    }

    // MARK: Answering peers

    private func response(_ question: HistoryMessage) throws -> HistoryMessage? {
        switch question {
        case .marksRequest(let cursor): .marks(try queue.read { try marks(after: cursor, in: $0) })
        case .changesRequest(let number, let places):
            .changes(
                journal: number,
                fitting: try queue.read { db in
                    guard try Self.number(in: db) == number else { return [] }
                    return try places.prefix(NewsroomLimits.historyChanges).compactMap {
                        try change(at: $0, in: db)
                    }
                })
        case .marks, .changes: nil
        }
    }

    private func marks(after cursor: JournalCursor, in db: Database) throws -> HistoryMarks {
        let number = try Self.number(in: db)
        let after = cursor.journal == number ? Int64(clamping: cursor.after) : 0
        let limit = NewsroomLimits.historyMarks
        let rows = try Row.fetchAll(
            db,
            sql: "SELECT id, mark FROM changes WHERE id > ? AND learned >= ? ORDER BY id LIMIT ?",
            arguments: [after, cursor.since.millisecondsSinceEpoch, limit])
        let marks = try rows.map { row in
            let cells = CheckedRow(row: row, table: "changes", path: path)
            return HistoryMarks.Mark(
                place: try cells.number("id"),
                mark: UInt64(bitPattern: try cells.number("mark")))
        }
        let isLast = rows.count < limit
        let end = try Int64.fetchOne(db, sql: "SELECT max(id) FROM changes") ?? 0
        let next = isLast ? UInt64(max(end, after)) : marks.last?.place ?? UInt64(after)
        return HistoryMarks(journal: number, marks: marks, next: next, isLast: isLast)
    }

    private func change(at place: UInt64, in db: Database) throws -> HistoryChange? {
        let row = try Row.fetchOne(
            db, sql: "SELECT learned, content, signature FROM changes WHERE id = ?",
            arguments: [Int64(clamping: place)])
        guard let row else { return nil }
        let cells = CheckedRow(row: row, table: "changes", path: path)
        return HistoryChange(
            place: place, learned: WallTime(millisecondsSinceEpoch: try cells.number("learned")),
            statement: SignedStatement(
                content: try cells.bytes("content"), signature: try cells.bytes("signature")))
    }

    private static func number(in db: Database) throws -> UInt64 {
        UInt64(bitPattern: try Int64.fetchOne(db, sql: "SELECT number FROM journal") ?? 0)
    }

    /// Returns the entries of the newest releases that record saves, oldest first.
    private func saves() throws -> [NewsroomEntry] {
        try queue.read { db in
            try Row.fetchAll(
                db,
                sql: """
                    SELECT certified, learned, content, signature FROM changes
                    WHERE held = 0 ORDER BY id DESC LIMIT ?
                    """,
                arguments: [StorageLimits.journalRead]
            ).reversed().compactMap { try? entry(of: $0) }.saves
        }
    }

    // MARK: Comparing

    private func loadCursor(_ member: MemberID) throws -> JournalAnswer {
        try queue.read { db in
            let row = try Row.fetchOne(
                db, sql: "SELECT number, place, since FROM compared WHERE member = ?",
                arguments: [member.key.data])
            let cursor = try row.map { row in
                let cells = CheckedRow(row: row, table: "compared", path: path)
                return JournalCursor(
                    journal: UInt64(bitPattern: try cells.number("number")),
                    after: try cells.number("place"),
                    since: WallTime(millisecondsSinceEpoch: try cells.number("since")))
            }
            let date = try Int64.fetchOne(db, sql: "SELECT date FROM journal")
            return .recalled(
                cursor, date: date.map { WallTime(millisecondsSinceEpoch: $0) },
                keeping: .days(Int64(days)))
        }
    }

    private func missingPlaces(_ marks: [HistoryMarks.Mark]) throws -> [UInt64] {
        try queue.read { db in
            let statement = try db.cachedStatement(sql: "SELECT 1 FROM changes WHERE mark = ?")
            return try marks.filter {
                try Int.fetchOne(statement, arguments: [Int64(bitPattern: $0.mark)]) == nil
            }.map(\.place)
        }
    }

    private func storeCursor(_ outcome: ComparedJournal) throws {
        guard let cursor = outcome.cursor else { return }
        try queue.write { db in
            try db.execute(
                sql: "INSERT OR REPLACE INTO compared VALUES (?, ?, ?, ?)",
                arguments: [
                    outcome.member.key.data, Int64(bitPattern: cursor.journal),
                    Int64(clamping: cursor.after), cursor.since.millisecondsSinceEpoch,
                ])
        }
    }

    // MARK: Importing

    private func importChanges(
        _ changes: [HistoryChange], from witness: MemberID, of members: Set<MemberID>,
        under policy: LockPolicy
    ) throws -> JournalAnswer {
        let entries = changes.compactMap {
            JournalEntry(verifying: $0, of: members, in: newsroom, under: policy)
        }
        let new = try queue.write { db in
            try entries.count { entry in
                let isNew = try Journal.insert(entry, from: witness, into: db)
                return try isNew || replace(entry, from: witness, in: db)
            }
        }
        return .adopted(new: new, refused: changes.count - entries.count, saves: entries.saves)
    }

    /// Replaces the stored entry for the same change if `fresh` takes precedence. Returns whether
    /// it did.
    private func replace(
        _ fresh: JournalEntry, from witness: MemberID, in db: Database
    ) throws -> Bool {
        let row = try Row.fetchOne(
            db,
            sql: """
                SELECT id, certified, learned, content, signature FROM changes
                WHERE article = ? AND lamport = ? AND member = ? AND held = ? AND certified = ?
                """,
            arguments: [
                fresh.claim.article.data, Int64(fresh.claim.id.lamport.value),
                fresh.claim.member.key.data, fresh.claim.isHeld, fresh.isCertified,
            ])
        guard let row, let id = Int64.fromDatabaseValue(row["id"]) else { return false }
        let kept = try entry(of: row)
        guard fresh.precedes(kept) else { return false }
        let statement = fresh.entry.payload.statement
        try db.execute(
            sql: """
                UPDATE changes SET content = ?, signature = ?, mark = ?, learned = ?, witness = ?
                WHERE id = ?
                """,
            arguments: [
                Data(statement.content), Data(statement.signature), Int64(bitPattern: fresh.mark),
                min(fresh.learned, kept.learned).millisecondsSinceEpoch, witness.key.data, id,
            ])
        return true
    }
}
