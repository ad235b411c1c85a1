internal import GRDB

extension Schema {
    /// The migrator for `byline.sqlite`.
    static var migrator: DatabaseMigrator { DatabaseMigrator(migrations) }
}

extension JournalSchema {
    /// The migrator for `journal.sqlite`.
    static var migrator: DatabaseMigrator { DatabaseMigrator(migrations) }
}

extension DatabaseMigrator {
    /// Creates a migrator that applies each of `migrations` in its own transaction.
    init(_ migrations: [Migration]) {
        self.init()
        for migration in migrations {
            registerMigration(migration.name) { db in try db.execute(sql: migration.sql) }
        }
    }
}
