internal import GRDB

extension Schema {
    /// Brings `byline.sqlite` to the newest schema.
    static var migrator: DatabaseMigrator { DatabaseMigrator(migrations) }
}

extension JournalSchema {
    /// Brings `journal.sqlite` to the newest schema.
    static var migrator: DatabaseMigrator { DatabaseMigrator(migrations) }
}

extension DatabaseMigrator {
    /// A migrator that applies each of `migrations` in its own transaction.
    init(_ migrations: [Migration]) {
        self.init()
        for migration in migrations {
            registerMigration(migration.name) { db in try db.execute(sql: migration.sql) }
        }
    }
}
