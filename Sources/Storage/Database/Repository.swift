internal import GRDB
public import Newsroom
public import Replication

/// The one way to `byline.sqlite`. Every write is one transaction and is on the disk when it
/// returns (SQLite's write-ahead log, `synchronous=FULL`: a promise may not be forgotten).
///
/// All writes, of either form, run on one serial queue in the order of the calls.
public final class Repository: Sendable {
    private let path: String
    private let queue: DatabaseQueue
    /// The directory with the old files, if the database was upgraded as it was opened.
    public let backup: String?

    /// Opens the database at `path`, having looked into it first, and brings it to the newest
    /// schema.
    ///
    /// - Throws: `StorageError` when the database is damaged, another program's, or of a newer
    ///   version; it is then as it was.
    init(path: String, pages: Int = StorageLimits.databasePages) throws(StorageError) {
        self.path = path
        let found = try Inspection.of(path, thoroughly: true)
        (queue, backup) = try StorageError.naming(path) {
            var configuration = Configuration()
            configuration.label = "byline.storage"
            configuration.busyMode = .timeout(StorageLimits.busySeconds)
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

    /// Founds: notes whose database this is, with the first records, in one transaction.
    func found(
        newsroom: NewsroomID, member: MemberID, records: [Newsroom.Record]
    ) throws(StorageError) {
        try write {
            try $0.found(newsroom: newsroom, member: member)
            try $0.write(records)
        }
    }

    /// What a daemon of `member` in `newsroom` starts from. Facts and claims are verified anew;
    /// what the machine gives (port, entropy, named peers) is left at zero.
    ///
    /// - Throws: `StorageError.damaged` naming what does not verify; `otherMember` or
    ///   `otherNewsroom` when the database is not theirs.
    public func load(
        member: MemberID, newsroom: NewsroomID
    ) throws(StorageError) -> Boot {
        try StorageError.naming(path) {
            try queue.read { [path] db in
                try BootReader(db: db, path: path, member: member, newsroom: newsroom).read()
            }
        }
    }

    /// Writes all records or none; they are on the disk when it returns.
    ///
    /// - Throws: `StorageError.full` when there is no room (a later write may succeed), or
    ///   another case when the database failed.
    public func write(_ records: [Newsroom.Record]) throws(StorageError) {
        try write { try $0.write(records) }
    }

    private func write(_ body: (RecordWriter) throws -> Void) throws(StorageError) {
        try StorageError.naming(path) {
            try queue.write { db in try body(RecordWriter(db: db, path: path)) }
        }
    }

    /// Writes all records or none without making the caller wait. `completion` is called on the
    /// repository's queue, in the order of the calls, once the records are on the disk or have
    /// failed as in `write(_:)`.
    public func write(
        _ records: [Newsroom.Record],
        completion: @escaping @Sendable (Result<Void, StorageError>) -> Void
    ) {
        queue.asyncWrite { [path] db in
            try RecordWriter(db: db, path: path).write(records)
        } completion: { [path] _, result in
            completion(result.mapError { StorageError($0, path: path) })
        }
    }

    /// Waits for the writes under way, and closes the database; later writes fail with `closed`.
    public func close() throws(StorageError) {
        try StorageError.naming(path) { try queue.close() }
    }
}
