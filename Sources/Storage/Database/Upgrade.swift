internal import GRDB
internal import Glibc

/// Brings a database that an earlier version wrote to the current schema, completely or not at all.
///
/// The file is first copied to the home's backup directory. All migrations then run on a copy in
/// memory, which replaces the file's content in one transaction. After a crash or a full disk at
/// any point the file is either unchanged or fully upgraded.
struct Upgrade {
    /// The format that this version writes. Raise it with the first new migration after a release.
    static let format = 4

    let path: String
    let migrator: DatabaseMigrator
    /// Rewrites a database of format 1 so that `migrator` can continue; leaves any other alone.
    let leaveFormat1: (Database) throws -> Void

    /// Creates or upgrades the schema; returns the directory of the backup if it made one.
    ///
    /// - Parameter verify: throws if the upgraded copy cannot be used.
    @discardableResult
    func run(
        on queue: DatabaseQueue, verify: (Database) throws -> Void = { _ in }
    ) throws -> String? {
        let (isNew, isCurrent) = try queue.read { db in
            (try migrator.appliedIdentifiers(db).isEmpty, try migrator.hasCompletedMigrations(db))
        }
        guard !isNew, !isCurrent else {
            try migrator.migrate(queue)
            return nil
        }
        let copy = try DatabaseQueue()
        try queue.backup(to: copy)
        try copy.write(leaveFormat1)
        try migrator.migrate(copy)
        try copy.read(verify)
        let directory = try backUp(queue)
        try copy.backup(to: queue)
        return directory
    }

    /// A backup gets its name only once it is complete.
    private func backUp(_ queue: DatabaseQueue) throws -> String {
        let home = Files.parent(of: path)
        let directory = home + "/backup-before-format-\(Self.format)"
        let backup = directory + "/" + Files.name(of: path)
        let partial = backup + ".partial"
        try Files.makeDirectory(directory)
        try Files.requireOwnDirectory(directory)
        Self.delete(partial)
        defer { Self.delete(partial) }
        try Files.makePrivate(partial)
        try StorageError.naming(path) {
            let file = try DatabaseQueue(path: partial)
            defer { try? file.close() }
            try queue.backup(to: file)
        }
        guard rename(partial, backup) == 0 else {
            throw StorageError.file(path: backup, operation: .link, errno: errno)
        }
        try Files.syncDirectory(directory)
        return directory
    }

    private static func delete(_ database: String) {
        for suffix in ["", "-journal", "-wal", "-shm"] { unlink(database + suffix) }
    }
}
