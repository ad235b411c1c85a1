internal import GRDB

/// What depends on the version of the system's SQLite. Versions are numbers such as 3_037_002.
enum SQLiteLibrary {
    /// The first version with `STRICT` tables.
    private static let oldest: Int32 = 3_037_000
    /// Before this version, `ADD COLUMN … CHECK` runs an internal query with a double-quoted
    /// string, which GRDB forbids by default.
    private static let firstWithoutDoubleQuotes: Int32 = 3_038_002

    /// The settings that every connection starts from.
    static var configuration: GRDB.Configuration {
        var configuration = GRDB.Configuration()
        configuration.busyMode = .timeout(StorageLimits.busySeconds)
        configuration.acceptsDoubleQuotedStringLiterals =
            Database.sqliteLibVersionNumber < firstWithoutDoubleQuotes
        return configuration
    }

    /// Refuses a version that would report the database at `path` as damaged.
    static func requireSupport(
        for path: String, version: Int32 = Database.sqliteLibVersionNumber
    ) throws(StorageError) {
        guard version < oldest else { return }
        let major = version / 1_000_000
        let minor = version / 1_000 % 1_000
        let patch = version % 1_000
        throw .oldSQLite(path: path, version: "\(major).\(minor).\(patch)")
    }
}
