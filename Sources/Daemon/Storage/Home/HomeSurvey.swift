internal import GRDB
internal import Glibc
public import NewsroomValues
internal import PrivateFiles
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

    /// The process that last locked a home.
    public struct Owner: Sendable {
        public let pid: Int32?
        /// Its machine's name, unless that is this machine's.
        public let otherMachine: String?
        /// Whether it is known to hold the lock still. A copy of a home has the same lock file.
        public let holdsLock: Bool
    }

    /// Reads the lock file, and takes no lock.
    public static func lastOwner(of home: String) -> Owner? {
        let path = home + "/daemon.lock"
        guard let descriptor = try? Files.open(path, O_RDONLY | O_NOFOLLOW) else { return nil }
        defer { close(descriptor) }
        let (pid, machine) = HomeLock.owner(in: descriptor, path: path)
        return Owner(pid: pid, otherMachine: machine, holdsLock: isLocked(descriptor))
    }

    /// flock(2) has no query. A file server turns such a lock into one that fcntl(2) reports, and
    /// this machine's kernel lists its own.
    private static func isLocked(_ descriptor: Int32) -> Bool {
        var region = flock()
        region.l_type = Int16(F_WRLCK)
        if fcntl(descriptor, F_GETLK, &region) == 0, region.l_type != F_UNLCK { return true }
        var status = stat()
        guard fstat(descriptor, &status) == 0, let list = try? Files.open("/proc/locks", O_RDONLY)
        else { return false }
        defer { close(list) }
        var bytes: [UInt8] = []
        while let page = try? Files.read(upTo: 4096, from: list, path: "/proc/locks"), !page.isEmpty
        {
            bytes += page
        }
        return String(decoding: bytes, as: UTF8.self).split(separator: "\n").contains {
            $0.contains("FLOCK") && $0.contains(":\(status.st_ino) ")
        }
    }

    /// Returns the URI that opens a database file on its own (sqlite.org/uri.html).
    private static func immutable(_ path: String) -> String {
        "file:" + path.escaping(["%": "%25", "?": "%3f", "#": "%23"]) + "?immutable=1"
    }
}
