/// The tables of `byline.sqlite`. Never edit a released migration; add a new one.
enum Schema {
    /// Marks the database as Byline's (SQLite's `application_id`): "Byln".
    static let applicationID: Int64 = 0x4279_6C6E

    /// Every migration, in order. Add new ones at the end.
    static let migrations = [
        Migration(name: "1 newsroom", sql: newsroom),
        Migration(name: "2 application actions", sql: applicationActions),
        Migration(name: "3 sessions", sql: sessions),
        Migration(name: "persons", sql: persons),
        Migration(name: "queue", sql: queue),
        Migration(name: "devices", sql: devices),
        Migration(name: "answers", sql: answers),
        Migration(name: "forgotten claims", sql: forgotten),
        Migration(name: "seen facts", sql: seenFacts),
        Migration(name: "ceiling twice", sql: ceilingTwice),
        Migration(name: "admins heard", sql: adminsHeard),
        Migration(name: "inherited", sql: inherited),
        Migration(name: "wait deadlines", sql: waitDeadlines),
        Migration(name: "memory", sql: memory),
        Migration(name: "away note", sql: awayNote),
        Migration(name: "candidate networks", sql: candidateNetworks),
        Migration(name: "forks", sql: forks),
        Migration(name: "changes of a loss", sql: changesOfLoss),
    ]

    // Article ids are UTF-8 blobs, because they are compared byte by byte. The key of `peers`
    // increases with every contact, so it orders members by when they were last reached.
    private static let newsroom = """
        CREATE TABLE meta (
            only_row INTEGER PRIMARY KEY CHECK (only_row = 1),
            newsroom BLOB NOT NULL CHECK (length(newsroom) = 16),
            member BLOB NOT NULL CHECK (length(member) = 32),
            ceiling INTEGER NOT NULL CHECK (ceiling >= 0),
            last_alive INTEGER
        ) STRICT;
        CREATE TABLE facts (
            id BLOB PRIMARY KEY CHECK (length(id) = 32),
            content BLOB NOT NULL,
            signature BLOB NOT NULL
        ) STRICT;
        CREATE TABLE own_claims (
            article BLOB PRIMARY KEY,
            claim BLOB NOT NULL,
            written INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE promises (
            article BLOB NOT NULL,
            term INTEGER NOT NULL,
            lamport INTEGER NOT NULL,
            member BLOB NOT NULL CHECK (length(member) = 32),
            PRIMARY KEY (article, term)
        ) STRICT, WITHOUT ROWID;
        CREATE TABLE notices (
            lamport INTEGER NOT NULL,
            member BLOB NOT NULL CHECK (length(member) = 32),
            article BLOB NOT NULL,
            winner_member BLOB NOT NULL CHECK (length(winner_member) = 32),
            winner BLOB NOT NULL,
            reason TEXT NOT NULL,
            at INTEGER NOT NULL,
            delivered INTEGER NOT NULL DEFAULT 0 CHECK (delivered IN (0, 1)),
            PRIMARY KEY (lamport, member)
        ) STRICT;
        CREATE TABLE peers (
            contact INTEGER PRIMARY KEY,
            host TEXT NOT NULL,
            port INTEGER NOT NULL CHECK (port BETWEEN 0 AND 65535),
            member BLOB NOT NULL CHECK (length(member) = 32),
            UNIQUE (host, port)
        ) STRICT;
        CREATE TABLE newsroom_keys (
            generation INTEGER PRIMARY KEY CHECK (generation BETWEEN 0 AND 4294967295),
            secret BLOB NOT NULL CHECK (length(secret) = 32)
        ) STRICT;
        """

    private static let applicationActions = """
        CREATE TABLE own_actions (
            lamport INTEGER PRIMARY KEY,
            action BLOB NOT NULL
        ) STRICT;
        """

    private static let queue = """
        CREATE TABLE own_wishes (
            article BLOB PRIMARY KEY,
            wish BLOB NOT NULL,
            session TEXT CHECK (length(session) = 32),
            lasting INTEGER NOT NULL CHECK (lasting IN (0, 1))
        ) STRICT, WITHOUT ROWID;
        """

    // `sessions` holds the ids of the sessions that have the claim open, in order, separated by
    // spaces.
    private static let sessions = """
        ALTER TABLE own_claims ADD COLUMN sessions TEXT NOT NULL DEFAULT '';
        ALTER TABLE own_claims ADD COLUMN lasting INTEGER NOT NULL DEFAULT 1
            CHECK (lasting IN (0, 1));
        """

    // A notice may have no winner, and is kept until it is seen. SQLite cannot drop a NOT NULL
    // constraint, so the table is rebuilt. Row order is preserved, because it orders the notices.
    private static let persons = """
        CREATE TABLE notices_until_seen (
            lamport INTEGER NOT NULL,
            member BLOB NOT NULL CHECK (length(member) = 32),
            article BLOB NOT NULL,
            winner_member BLOB CHECK (length(winner_member) = 32),
            winner BLOB,
            reason TEXT NOT NULL,
            at INTEGER NOT NULL,
            seen INTEGER NOT NULL DEFAULT 0 CHECK (seen IN (0, 1)),
            PRIMARY KEY (lamport, member),
            CHECK ((winner IS NULL) = (winner_member IS NULL))
        ) STRICT;
        INSERT INTO notices_until_seen
            SELECT lamport, member, article, winner_member, winner, reason, at, delivered
            FROM notices ORDER BY rowid;
        DROP TABLE notices;
        ALTER TABLE notices_until_seen RENAME TO notices;
        """

    // Each ask has one effective answer. A received answer's row is deleted once it has been seen.
    private static let answers = """
        CREATE TABLE own_answers (
            article BLOB NOT NULL,
            asker BLOB NOT NULL CHECK (length(asker) = 32),
            answer BLOB NOT NULL,
            PRIMARY KEY (article, asker)
        ) STRICT, WITHOUT ROWID;
        CREATE TABLE heard_answers (
            asked INTEGER PRIMARY KEY,
            answer BLOB NOT NULL,
            member BLOB NOT NULL CHECK (length(member) = 32),
            at INTEGER NOT NULL
        ) STRICT;
        """

    private static let forgotten = """
        ALTER TABLE meta ADD COLUMN forgotten INTEGER NOT NULL DEFAULT 0 CHECK (forgotten >= 0);
        """

    private static let seenFacts = """
        ALTER TABLE facts ADD COLUMN seen INTEGER NOT NULL DEFAULT 0 CHECK (seen IN (0, 1));
        """

    // Any number is a plausible ceiling, so its inverse is stored too, to detect a flipped bit.
    private static let ceilingTwice = """
        ALTER TABLE meta ADD COLUMN ceiling_inverse INTEGER NOT NULL DEFAULT -1;
        UPDATE meta SET ceiling_inverse = ~ceiling;
        """

    private static let adminsHeard = """
        ALTER TABLE meta ADD COLUMN admin_heard INTEGER;
        """

    private static let inherited = """
        ALTER TABLE meta ADD COLUMN inherited INTEGER NOT NULL DEFAULT 0
            CHECK (inherited IN (0, 1));
        """

    private static let waitDeadlines = """
        ALTER TABLE own_wishes ADD COLUMN deadline INTEGER;
        ALTER TABLE own_wishes ADD COLUMN ask_deadline INTEGER;
        """

    // Peers' entries are relayed after a restart, and one bad signature invalidates a whole
    // message. The checksum detects damage much faster than verifying every signature again.
    private static let memory = """
        CREATE TABLE peer_entries (
            member BLOB NOT NULL CHECK (length(member) = 32),
            key BLOB NOT NULL,
            content BLOB NOT NULL,
            signature BLOB NOT NULL,
            certified_claim BLOB NOT NULL,
            checksum BLOB NOT NULL,
            PRIMARY KEY (member, key)
        ) STRICT;
        CREATE TABLE last_seen (
            member BLOB PRIMARY KEY CHECK (length(member) = 32),
            at INTEGER NOT NULL,
            has_left INTEGER NOT NULL CHECK (has_left IN (0, 1))
        ) STRICT, WITHOUT ROWID;
        CREATE TABLE known_networks (
            position INTEGER PRIMARY KEY,
            subnet TEXT NOT NULL,
            gateway TEXT NOT NULL
        ) STRICT;
        CREATE TABLE unverified_claims (article BLOB PRIMARY KEY) STRICT, WITHOUT ROWID;
        CREATE TABLE saves (
            article BLOB NOT NULL,
            lamport INTEGER NOT NULL,
            member BLOB NOT NULL CHECK (length(member) = 32),
            revision BLOB NOT NULL,
            reporter BLOB NOT NULL CHECK (length(reporter) = 32),
            learned INTEGER NOT NULL,
            fork_seen INTEGER NOT NULL CHECK (fork_seen IN (0, 1)),
            evidence BLOB NOT NULL,
            signature BLOB NOT NULL,
            PRIMARY KEY (article, lamport, member)
        ) STRICT;
        ALTER TABLE meta ADD COLUMN colleagues_present INTEGER NOT NULL DEFAULT 1
            CHECK (colleagues_present IN (0, 1));
        ALTER TABLE meta ADD COLUMN saves_imported INTEGER NOT NULL DEFAULT 0
            CHECK (saves_imported IN (0, 1));
        """

    private static let awayNote = """
        ALTER TABLE meta ADD COLUMN away_note TEXT;
        ALTER TABLE meta ADD COLUMN away_since INTEGER;
        """

    private static let candidateNetworks = """
        CREATE TABLE candidate_networks (
            position INTEGER PRIMARY KEY,
            subnet TEXT NOT NULL,
            gateway TEXT NOT NULL,
            connected_milliseconds INTEGER NOT NULL
        ) STRICT;
        """

    // A row is deleted once its notice has been seen. `lamport` is the stamp of the own save.
    private static let forks = """
        CREATE TABLE forks (
            lamport INTEGER PRIMARY KEY,
            article BLOB NOT NULL,
            own BLOB NOT NULL,
            other BLOB NOT NULL,
            at INTEGER NOT NULL
        ) STRICT;
        """

    private static let changesOfLoss = """
        ALTER TABLE notices ADD COLUMN changes TEXT;
        """

    private static let devices = """
        CREATE TABLE own_devices (
            member BLOB PRIMARY KEY CHECK (length(member) = 32)
        ) STRICT, WITHOUT ROWID;
        """
}
