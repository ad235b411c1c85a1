/// The tables of `journal.sqlite`. A migration that was released is never altered; a change is a
/// migration of its own.
enum JournalSchema {
    /// Marks the database as Byline's journal (SQLite's `application_id`): "BylJ".
    static let applicationID: Int64 = 0x4279_6C4A

    /// Every migration, in order. Add new ones at the end.
    static let migrations = [
        Migration(name: "changes, journal, compared", sql: tables),
        Migration(
            name: "changes by member", sql: "CREATE INDEX changes_by_member ON changes (member)"),
    ]

    // The id of a change rises with each, so it is also the order in which this node learned of
    // them. A change is told once, however often its claim is written again. Its witness is the
    // member that told of it long after; it has none if it was learned of as it happened.
    //
    // `journal` tells this journal from one that was begun in its place, and has the date that
    // pruning goes by; `compared` says how far another member's was compared with it.
    private static let tables = """
        CREATE TABLE changes (
            id INTEGER PRIMARY KEY,
            article BLOB NOT NULL,
            lamport INTEGER NOT NULL,
            member BLOB NOT NULL CHECK (length(member) = 32),
            held INTEGER NOT NULL CHECK (held IN (0, 1)),
            certified INTEGER NOT NULL CHECK (certified IN (0, 1)),
            learned INTEGER NOT NULL,
            content BLOB NOT NULL,
            signature BLOB NOT NULL,
            mark INTEGER NOT NULL,
            witness BLOB,
            UNIQUE (article, lamport, member, held, certified)
        ) STRICT;
        CREATE INDEX changes_by_time ON changes (learned);
        CREATE INDEX changes_by_mark ON changes (mark);
        CREATE TABLE journal (
            id INTEGER PRIMARY KEY CHECK (id = 1),
            number INTEGER NOT NULL,
            date INTEGER
        ) STRICT;
        INSERT INTO journal VALUES (1, random(), NULL);
        CREATE TABLE compared (
            member BLOB PRIMARY KEY CHECK (length(member) = 32),
            number INTEGER NOT NULL,
            place INTEGER NOT NULL,
            since INTEGER NOT NULL
        ) STRICT;
        """
}
