internal import Foundation
internal import GRDB
internal import NewsroomValues
internal import Replication
internal import Wire

/// Upgrades `byline.sqlite` from format 1. Its seven migrations have the same names as the first
/// seven of format 2, but three of them created different tables. The upgrade converts those tables
/// to format 2.
struct Format1Database {
    let db: Database
    let path: String

    /// Returns the newsroom id in `meta`, in any format. Format 1 stores all 32 bytes of the
    /// genesis digest.
    static func newsroom(in meta: CheckedRow) throws(StorageError) -> NewsroomID {
        guard let digest = Bytes32(try meta.bytes("newsroom")) else {
            return try meta.newsroom("newsroom")
        }
        return NewsroomID(of: FactID(digest))
    }

    /// Upgrades a format 1 database. Does nothing to other formats.
    func upgrade() throws {
        guard try db.tableExists("delivered_actions") else { return }
        try upgradeClaims()
        // `delivered_actions` is obsolete: subscribers track their own position in the application
        // actions.
        try db.execute(
            sql: """
                DROP TABLE delivered_actions;
                ALTER TABLE meta RENAME TO format1_meta;
                CREATE TABLE meta (
                    only_row INTEGER PRIMARY KEY CHECK (only_row = 1),
                    newsroom BLOB NOT NULL CHECK (length(newsroom) = 16),
                    member BLOB NOT NULL CHECK (length(member) = 32),
                    ceiling INTEGER NOT NULL CHECK (ceiling >= 0),
                    last_alive INTEGER
                ) STRICT;
                INSERT INTO meta
                    SELECT only_row, substr(newsroom, 1, 16), member, ceiling, last_alive
                    FROM format1_meta;
                DROP TABLE format1_meta;
                ALTER TABLE own_claims ADD COLUMN sessions TEXT NOT NULL DEFAULT '';
                ALTER TABLE own_claims ADD COLUMN lasting INTEGER NOT NULL DEFAULT 1
                    CHECK (lasting IN (0, 1));
                UPDATE own_claims SET sessions = session, lasting = 0 WHERE session IS NOT NULL;
                ALTER TABLE own_claims DROP COLUMN session;
                """)
    }

    /// Rewrites the stored claims, whose certificates had another encoding.
    private func upgradeClaims() throws {
        guard let meta = try rows("meta", "SELECT * FROM meta").first else { return }
        let policy = try policy(of: try meta.bytes32("newsroom"))
        let places = [
            ("own_claims", "claim", "(SELECT member FROM meta)"),
            ("notices", "winner", "winner_member"),
        ]
        for (table, column, claimant) in places {
            let query = """
                SELECT rowid AS id, \(column), \(claimant) AS claimant FROM \(table)
                WHERE \(column) IS NOT NULL
                """
            for cells in try rows(table, query) {
                let bytes = try cells.decoding(column, of: "a claim of format 1") {
                    try ClaimCodec.upgradingFormat1(
                        try cells.bytes(column), member: MemberID(try cells.bytes32("claimant")),
                        policy: policy)
                }
                try db.execute(
                    sql: "UPDATE \(table) SET \(column) = ? WHERE rowid = ?",
                    arguments: [Data(bytes), try cells.number("id", as: Int64.self)])
            }
        }
    }

    private func policy(of newsroom: Bytes32) throws -> LockPolicy {
        for cells in try rows("facts", "SELECT * FROM facts WHERE id = x'\(newsroom.hex)'") {
            let statement = SignedStatement(
                content: try cells.bytes("content"), signature: try cells.bytes("signature"))
            let fact = try cells.decoding("content", of: "the fact that founded the newsroom") {
                try FactCodec.decode(statement, newsroom: nil)
            }
            if case .genesis(let genesis) = fact.body { return genesis.policy }
        }
        throw StorageError.damaged(
            path: path, reason: "the fact that founded the newsroom is missing")
    }

    private func rows(_ table: String, _ query: String) throws -> [CheckedRow] {
        try Row.fetchAll(db, sql: query).map { CheckedRow(row: $0, table: table, path: path) }
    }
}
