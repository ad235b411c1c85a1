internal import GRDB
internal import Glibc
public import NewsroomValues
internal import Replication
internal import Wire

/// Reads a home without locking, upgrading or otherwise changing it, while a daemon may be running.
public enum HomeSurvey {
    /// Returns the stored state, or nil if the database still has the format of an older release.
    ///
    /// - Throws: `StorageError.noNewsroom`, or the error with which a daemon would refuse the home.
    public static func boot(at home: String) throws(StorageError) -> Boot? {
        let key = home + "/identity.key"
        let path = home + "/byline.sqlite"
        try SQLiteLibrary.requireSupport(for: path)
        guard try Files.directoryExists(home) else { throw .noNewsroom(home: home) }
        try Files.requireOwnDirectory(home)
        guard let size = try Files.size(of: path) else { throw .noNewsroom(home: home) }
        guard size > 0 else { throw .empty(path: path) }
        for file in [path, path + "-wal", path + "-shm"] {
            try Files.requireOwn(file, isSecret: true)
        }
        let member = try IdentityFile(path: key).read().member
        // Even a read-only connection creates a missing write-ahead log and its index.
        let name = try Files.exists(path + "-wal") ? path : immutable(path)
        return try StorageError.naming(path) {
            var configuration = SQLiteLibrary.configuration
            configuration.readonly = true
            let queue = try DatabaseQueue(path: name, configuration: configuration)
            defer { try? queue.close() }
            return try queue.read { db in
                guard try !Schema.migrator.hasBeenSuperseded(db) else {
                    throw StorageError.newer(path: path)
                }
                guard try Schema.migrator.hasCompletedMigrations(db) else { return nil }
                guard let row = try Row.fetchOne(db, sql: "SELECT newsroom FROM meta") else {
                    throw StorageError.noNewsroom(home: home)
                }
                let cells = CheckedRow(row: row, table: "meta", path: path)
                return try BootReader(
                    db: db, path: path, member: member, newsroom: cells.newsroom("newsroom")
                ).read()
            }
        }
    }

    /// Returns the id of the process that last locked the home.
    public static func lastOwner(of home: String) -> Int32? {
        let path = home + "/daemon.lock"
        guard let descriptor = try? Files.open(path, O_RDONLY | O_NOFOLLOW) else { return nil }
        defer { close(descriptor) }
        let bytes = (try? Files.read(upTo: 16, from: descriptor, path: path)) ?? []
        return Int32(String(decoding: bytes.prefix { $0 != UInt8(ascii: " ") }, as: UTF8.self))
    }

    /// Returns the URI that opens a database file on its own (sqlite.org/uri.html).
    private static func immutable(_ path: String) -> String {
        let escaped = path.replacing("%", with: "%25").replacing("?", with: "%3f")
            .replacing("#", with: "%23")
        return "file:\(escaped)?immutable=1"
    }
}
