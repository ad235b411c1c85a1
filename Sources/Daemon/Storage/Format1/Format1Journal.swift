internal import GRDB

/// Upgrades `journal.sqlite` from format 1, which has the current `changes` table but different
/// migration names.
enum Format1Journal {
    private static let migrations: Set = ["1 journal", "outside"]

    static func isFormat1(_ db: Database) throws -> Bool {
        try JournalSchema.migrator.appliedIdentifiers(db) == migrations
    }

    /// Converts a format 1 journal to the schema of format 2's first migration. Does nothing to
    /// other formats. The cursors into peers' journals are dropped, so those journals are compared
    /// again.
    static func upgrade(_ db: Database) throws {
        guard try isFormat1(db) else { return }
        try db.execute(
            sql: """
                DROP TABLE fetched;
                CREATE TABLE compared (
                    member BLOB PRIMARY KEY CHECK (length(member) = 32),
                    number INTEGER NOT NULL,
                    place INTEGER NOT NULL,
                    since INTEGER NOT NULL
                ) STRICT;
                DELETE FROM grdb_migrations;
                INSERT INTO grdb_migrations VALUES ('changes, journal, compared');
                """)
    }
}
