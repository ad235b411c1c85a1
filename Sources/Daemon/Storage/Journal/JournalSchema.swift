/// The tables of `journal.sqlite`. Never edit a released migration; add a new one.
enum JournalSchema {
    /// Marks the database as Byline's journal (SQLite's `application_id`): "BylJ".
    static let applicationID: Int64 = 0x4279_6C4A

    /// Every migration, in order. Add new ones at the end.
    static let migrations = [
        Migration(name: "changes, journal, compared", sql: tables),
        Migration(
            name: "changes by member", sql: "CREATE INDEX changes_by_member ON changes (member)"),
    ]

    // Change ids increase, so they give the order in which this node learned of the changes. A
    // change is stored once, however often its claim is rewritten. `witness` is the member whose
    // journal supplied it later, or null if this node observed it as it happened.
    //
    // `journal` holds a random number that distinguishes this journal from a replacement, and the
    // date that pruning uses. `compared` holds how far each other member's journal has been
    // compared.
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
