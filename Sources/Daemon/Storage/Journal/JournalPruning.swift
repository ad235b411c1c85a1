internal import Foundation
internal import GRDB
internal import NewsroomValues

/// Deletes journal changes that are too old or exceed the size limits.
///
/// The wall clock is not trusted, because a clock set to the year 2100 would expire everything. The
/// journal instead stores its own date, which advances towards the clock by at most one day per
/// hour and never goes back. A clock that is wrong for an hour costs one day of history. After a
/// month offline, changes are kept a day or two longer.
struct JournalPruning {
    /// The number of changes written since the last run, or nil before the first run.
    private var unpruned: Int?
    private var last: Moment?
    /// When the journal's date last advanced.
    private var followed: Moment?

    /// Prunes the journal if enough time has passed or enough changes were written.
    ///
    /// - Throws: `StorageError.damaged` with `path` if a row has an invalid value.
    mutating func run(
        in db: Database, path: String, written: Int, at now: Time, keeping days: Int
    ) throws {
        let count = unpruned.map { $0 + written } ?? .max
        let isTime = last.map { now.monotonic - $0 >= StorageLimits.journalPruneInterval } ?? true
        guard isTime || count >= StorageLimits.journalUnpruned else {
            unpruned = count
            return
        }
        let date = try followed(now, in: db, path: path)
        let (oldest, isOverflow) = date.millisecondsSinceEpoch.subtractingReportingOverflow(
            Span.days(Int64(days)).milliseconds)
        // Only a damaged date overflows, and no change is older than that.
        if !isOverflow { try Self.deleteExpired(before: oldest, db) }
        try Self.enforceLimits(db, path: path)
        unpruned = 0
        last = now.monotonic
    }

    /// Advances the journal's date towards the wall clock as far as allowed. Returns the earlier of
    /// the two.
    private mutating func followed(_ now: Time, in db: Database, path: String) throws -> WallTime {
        let wall = now.wall.millisecondsSinceEpoch
        let stored = try Row.fetchOne(db, sql: "SELECT date FROM journal").flatMap {
            try CheckedRow(row: $0, table: "journal", path: path).time("date")
        }?.millisecondsSinceEpoch
        let isTime =
            followed.map { now.monotonic - $0 >= StorageLimits.journalPruneInterval } ?? true
        var date = stored ?? wall
        if isTime && wall > date {
            date = min(wall, date + StorageLimits.journalStep.milliseconds)
        }
        if date != stored {
            try db.execute(sql: "UPDATE journal SET date = ?", arguments: [date])
            followed = now.monotonic
        }
        return WallTime(millisecondsSinceEpoch: min(date, wall))
    }

    /// Deletes changes older than `oldest`. A change recorded under a slow clock looks older than
    /// it is, so a local change is deleted only together with all earlier local changes. A change
    /// imported from a peer expires by its own time.
    private static func deleteExpired(before oldest: Int64, _ db: Database) throws {
        try db.execute(
            sql: """
                DELETE FROM changes WHERE learned < ?1 AND (witness IS NOT NULL OR id < ifnull(
                    (SELECT min(id) FROM changes WHERE learned >= ?1 AND witness IS NULL),
                    (SELECT max(id) + 1 FROM changes)))
                """, arguments: [oldest])
    }

    /// Enforces the size limits. The member with the most changes loses its oldest ones first, so
    /// one member's flood cannot evict another's history.
    private static func enforceLimits(_ db: Database, path: String) throws {
        let rows = try Row.fetchAll(
            db, sql: "SELECT member, count(*) AS changes FROM changes GROUP BY member"
        ).map { CheckedRow(row: $0, table: "changes", path: path) }
        let counts: [Int] = try rows.map { try $0.number("changes") }
        let share = share(of: counts)
        for (row, count) in zip(rows, counts) where count > share {
            try db.execute(
                sql: """
                    DELETE FROM changes WHERE member = ?1 AND id <= (SELECT id FROM changes
                        WHERE member = ?1 ORDER BY id DESC LIMIT 1 OFFSET ?2)
                    """, arguments: [Data(try row.bytes("member")), share])
        }
        let pages = try Int.fetchOne(db, sql: "PRAGMA page_count") ?? 0
        let free = try Int.fetchOne(db, sql: "PRAGMA freelist_count") ?? 0
        guard pages - free > StorageLimits.journalPages else { return }
        try db.execute(
            sql: """
                WITH most AS (SELECT member, count(*) AS changes FROM changes
                    GROUP BY member ORDER BY sum(length(content)) DESC LIMIT 1)
                DELETE FROM changes WHERE id IN (SELECT id FROM changes
                    WHERE member = (SELECT member FROM most) ORDER BY id
                    LIMIT (SELECT (changes + 1) / 2 FROM most))
                """)
    }

    /// Returns the number of changes that each member may keep, given each member's count. This is
    /// the max-min fair share of the limit: space that one member does not use goes to the others.
    static func share(of counts: [Int]) -> Int {
        var room = StorageLimits.journalChanges
        for (place, count) in counts.sorted().enumerated() {
            let even = room / (counts.count - place)
            guard count <= even else { return min(even, StorageLimits.journalChangesPerMember) }
            room -= count
        }
        return StorageLimits.journalChangesPerMember
    }
}
