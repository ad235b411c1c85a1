internal import GRDB

extension Database {
    /// When a transaction becomes durable (SQLite's `synchronous`).
    enum Synchronous: Int {
        /// Some time after the commit.
        case normal = 1
        /// At the commit.
        case full = 2
    }

    /// Call it outside a transaction. SQLite applies the pragma when it prepares the statement, so
    /// that must not be cached.
    func setSynchronous(_ synchronous: Synchronous) throws {
        try execute(sql: "PRAGMA synchronous = \(synchronous.rawValue)")
    }

    /// Enables the write-ahead log, and sets the application id of a new database.
    func useWriteAheadLog(of applicationID: Int64, _ synchronous: Synchronous) throws {
        // Set the id before creating any table, so that a half-created database is recognized as
        // ours.
        if try Int64.fetchOne(self, sql: "PRAGMA application_id") == 0 {
            try execute(sql: "PRAGMA application_id = \(applicationID)")
        }
        try execute(sql: "PRAGMA journal_size_limit = \(StorageLimits.logBytes)")
        // GRDB's WAL setup would lower `synchronous` to NORMAL. Read both settings back, because
        // SQLite reports no error if the file system does not support them.
        let journal = try String.fetchOne(self, sql: "PRAGMA journal_mode = WAL")
        try setSynchronous(synchronous)
        guard journal == "wal",
            try Int.fetchOne(self, sql: "PRAGMA synchronous") == synchronous.rawValue
        else {
            throw DatabaseError(
                resultCode: .SQLITE_CANTOPEN,
                message: "this file system does not support a write-ahead log")
        }
    }
}
