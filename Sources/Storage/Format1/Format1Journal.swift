internal import GRDB

/// `journal.sqlite` in format 1. Its changes are today's, but its migrations had other names.
enum Format1Journal {
    private static let migrations: Set = ["1 journal", "outside"]

    static func isFormat1(_ db: Database) throws -> Bool {
        try JournalSchema.migrator.appliedIdentifiers(db) == migrations
    }

    /// Makes the journal what format 2's first migration makes; does nothing to another format.
    /// How far other journals were compared is dropped, so they are compared once more.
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
