internal import GRDB
public import NewsroomValues
public import Replication

/// The only interface to `byline.sqlite`. Every write is one transaction, and is durable when it
/// completes. The database uses a write-ahead log with `synchronous=FULL`, because a promise must
/// never be lost. The exception is a write of only the cache of peers' entries, which a power cut
/// can undo until the next durable write.
///
/// Synchronous and asynchronous writes run on one serial queue, in call order.
public final class Repository: Sendable {
    private let path: String
    let queue: DatabaseQueue
    /// The backup directory, if the database was upgraded when it was opened.
    public let backup: String?

    /// Inspects and opens the database at `path`, and migrates it to the current schema.
    ///
    /// - Throws: `StorageError` if the database is damaged, belongs to another program, or was
    ///   written by a newer version. The file is then unchanged.
    init(path: String, pages: Int = StorageLimits.databasePages) throws(StorageError) {
        self.path = path
        let found = try Inspection.of(path, thoroughly: true)
        (queue, backup) = try StorageError.naming(path) {
            var configuration = SQLiteLibrary.configuration
            configuration.label = "byline.storage"
            let queue = try DatabaseQueue(path: path, configuration: configuration)
            try queue.writeWithoutTransaction { db in
                try db.execute(sql: "PRAGMA max_page_count = \(pages)")
                try db.useWriteAheadLog(of: Schema.applicationID, .full)
            }
            let upgrade = Upgrade(path: path, migrator: Schema.migrator) {
                try Format1Database(db: $0, path: path).upgrade()
            }
            let backup = try upgrade.run(on: queue) { db in
                guard case .newsroom(let newsroom, let member) = found else { return }
                _ = try BootReader(db: db, path: path, member: member, newsroom: newsroom).read()
            }
            return (queue, backup)
        }
    }

    /// Stores the newsroom, the member and the first records in one transaction.
    func initialize(
        newsroom: NewsroomID, member: MemberID, records: [NewsroomValues.Record]
    ) throws(StorageError) {
        try StorageError.naming(path) {
            try queue.write { db in
                let writer = RecordWriter(db: db, path: path)
                try writer.initialize(newsroom: newsroom, member: member)
                try writer.write(records)
            }
        }
    }

    /// Loads the startup state of `member` in `newsroom`, and validates the facts and claims again.
    /// The values that the daemon supplies (port, entropy, configured peers) are left empty.
    ///
    /// - Throws: `StorageError.damaged`, which names the invalid data, or `otherMember` or
    ///   `otherNewsroom` if the database has another owner.
    public func load(
        member: MemberID, newsroom: NewsroomID
    ) throws(StorageError) -> Boot {
        try StorageError.naming(path) {
            try queue.read { [path] db in
                try BootReader(db: db, path: path, member: member, newsroom: newsroom).read()
            }
        }
    }

    /// Writes the records atomically. They are durable when the call returns.
    ///
    /// - Throws: `StorageError.full` if there is no space (a later write may succeed), or another
    ///   case if the database fails.
    public func write(_ records: [NewsroomValues.Record]) throws(StorageError) {
        try StorageError.naming(path) {
            try queue.writeWithoutTransaction { db in try commit(records, to: db) }
        }
    }

    /// Writes the records atomically without blocking the caller. `completion` runs on the
    /// repository's queue, in call order, once the records are durable or have failed as in
    /// `write(_:)`.
    public func write(
        _ records: [NewsroomValues.Record],
        completion: @escaping @Sendable (Result<Void, StorageError>) -> Void
    ) {
        queue.asyncWriteWithoutTransaction { [self] db in
            let result = Result { try commit(records, to: db) }
            completion(result.mapError { StorageError($0, path: path) })
        }
    }

    private func commit(_ records: [NewsroomValues.Record], to db: Database) throws {
        let needsSync = records.contains(where: \.needsDiskSync)
        // Set it for every transaction, so that a failure to restore it cannot cost a promise.
        try db.setSynchronous(needsSync ? .full : .normal)
        defer { if !needsSync { try? db.setSynchronous(.full) } }
        try db.inTransaction {
            try RecordWriter(db: db, path: path).write(records)
            return .commit
        }
    }

    /// Waits for pending writes and closes the database. Later writes fail with `closed`.
    public func close() throws(StorageError) {
        try StorageError.naming(path) { try queue.close() }
    }
}
