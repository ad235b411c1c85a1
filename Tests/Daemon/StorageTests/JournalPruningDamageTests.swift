import GRDB
import Newsroom
import Testing

@testable import Storage

/// Pruning a damaged journal must not crash the daemon.
@Suite struct JournalPruningDamageTests {
    /// Prunes a journal with these rows, and returns the number of remaining changes. Its tables
    /// have no types or constraints, because a damaged file may violate them.
    private func prune(changes: Int, member: String, date: String) throws -> Int? {
        try DatabaseQueue().write { db in
            try db.execute(
                sql: """
                    CREATE TABLE journal (date);
                    INSERT INTO journal VALUES (\(date));
                    CREATE TABLE changes (
                        id INTEGER PRIMARY KEY, member, learned, witness, content);
                    WITH RECURSIVE numbers(i) AS (
                        SELECT 1 UNION ALL SELECT i + 1 FROM numbers WHERE i < \(changes))
                    INSERT INTO changes (member, learned) SELECT \(member), 0 FROM numbers;
                    """)
            var pruning = JournalPruning()
            let now = Time(monotonic: Moment(milliseconds: 0), wall: .unknown)
            try pruning.run(in: db, path: "journal.sqlite", written: 0, at: now, keeping: 90)
            return try Int.fetchOne(db, sql: "SELECT count(*) FROM changes")
        }
    }

    private func damage(to column: String, of table: String) -> StorageError {
        .damaged(
            path: "journal.sqlite",
            reason: "the column `\(column)` of a row of `\(table)` is invalid")
    }

    @Test(arguments: ["NULL", "7"])
    func `an invalid member id in the journal is reported as damage`(member: String) {
        #expect(throws: damage(to: "member", of: "changes")) {
            try prune(changes: StorageLimits.journalChangesPerMember + 1, member: member, date: "0")
        }
    }

    @Test func `a date that is not a number is reported as damage`() {
        #expect(throws: damage(to: "date", of: "journal")) {
            try prune(changes: 1, member: "zeroblob(32)", date: "x'00'")
        }
    }

    @Test func `journal rows with an extremely early date cause no history to be deleted`() throws {
        #expect(try prune(changes: 3, member: "zeroblob(32)", date: "\(Int64.min + 1)") == 3)
    }
}
