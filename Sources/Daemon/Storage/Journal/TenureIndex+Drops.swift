internal import Foundation
internal import GRDB
internal import NewsroomValues
internal import Replication

// The claims that have ended without a release. Nothing signed says when a member was removed, so
// the index keeps the time at which it first found each claim ended.

extension TenureIndex {
    /// A copy of the locks. It knows the journal's changes up to the row `newestChange`.
    struct LockSnapshot {
        let newestChange: Int64?
        let findDrop: FindDrop
    }

    /// Reads the journal first, because a change reaches it after the locks.
    func snapshotOfLocks() async throws(StorageError) -> LockSnapshot {
        let newest = try await journal.access { try $0.number("SELECT max(id) FROM changes", []) }
        return LockSnapshot(newestChange: newest, findDrop: await readLocks())
    }

    /// Compares the unreleased tenures with the locks, and marks the claims that differ as stale.
    func recordDrops(_ only: ArticleID?, _ locks: LockSnapshot, in db: Database) throws {
        let unreleased = try db.cachedStatement(
            sql: """
                SELECT t.article, t.last AS lamport, t.member, d.way
                FROM past_tenures AS t INDEXED BY unreleased_tenures LEFT JOIN dropped_claims AS d
                    ON d.article = t.article AND d.lamport = t.last AND d.member = t.member
                WHERE NOT is_released AND t.article \(only == nil ? "IS NOT" : "=") ?
                """)
        var removalTimes: [LamportStamp: WallTime] = [:]
        for row in try Row.fetchAll(unreleased, arguments: [only?.data]) {
            let cells = CheckedRow(row: row, table: "past_tenures", path: journal.path)
            let claim = try cells.claimID()
            let article = try cells.article("article")
            let isRecorded = !cells.isNull("way")
            let drop = locks.findDrop(claim, article, isRecorded)
            guard (drop != nil) != isRecorded else { continue }
            let key: StatementArguments = [
                article.data, Int64(claim.lamport.value), claim.member.key.data,
            ]
            // A claim that has arrived since the snapshot is missing from it, but has not ended.
            let lastChange = try db.number(
                "SELECT max(id) FROM changes WHERE (article, lamport, member) = (?, ?, ?)", key)
            guard lastChange ?? 0 <= locks.newestChange ?? 0 else { continue }
            try db.execute(
                sql: "INSERT OR IGNORE INTO stale_claims VALUES (?, ?, ?)", arguments: key)
            guard var drop else {
                try db.execute(
                    sql: "DELETE FROM dropped_claims WHERE (article, lamport, member) = (?, ?, ?)",
                    arguments: key)
                continue
            }
            if let removal = drop.removal {
                drop.at = try removalTimes[removal] ?? time(of: removal, atMost: drop.at, in: db)
                removalTimes[removal] = drop.at
            }
            let values: StatementArguments = [
                drop.way.rawValue, drop.at.millisecondsSinceEpoch,
                drop.removal.map { Int64($0.value) },
            ]
            try db.execute(
                sql: "INSERT INTO dropped_claims VALUES (?, ?, ?, ?, ?, ?)",
                arguments: key + values)
        }
    }

    /// Dates a removal that may be older than the index: it preceded the claims above its stamp.
    private func time(
        of removal: LamportStamp, atMost now: WallTime, in db: Database
    ) throws -> WallTime {
        let later = try db.number(
            "SELECT min(learned) FROM changes NOT INDEXED WHERE lamport > ?",
            [Int64(removal.value)])
        return min(now, later.map { WallTime(millisecondsSinceEpoch: $0) } ?? now)
    }

    func drops(
        of article: Data, from start: Int64, in db: Database
    ) throws -> [StampID: PastTenure.Drop] {
        let statement = try db.cachedStatement(
            sql: "SELECT * FROM dropped_claims WHERE article = ? AND lamport >= ?")
        var drops: [StampID: PastTenure.Drop] = [:]
        for row in try Row.fetchAll(statement, arguments: [article, start]) {
            let cells = CheckedRow(row: row, table: "dropped_claims", path: journal.path)
            guard let way = PastTenure.Way(rawValue: try cells.string("way")) else {
                throw cells.damage("way")
            }
            let removal = cells.isNull("removal") ? nil : try cells.stamp("removal")
            drops[try cells.claimID()] = PastTenure.Drop(
                way, at: try cells.time("at") ?? .unknown, removal: removal)
        }
        return drops
    }
}
