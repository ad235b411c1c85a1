internal import Foundation
internal import GRDB
public import NewsroomValues
internal import Replication

/// The journal's tenures as a table, so that a query reads only those that it returns.
///
/// A change can alter any tenure of its article, above all if it arrives late. Triggers therefore
/// mark the article as stale, and its tenures are derived again before the next query.
///
/// The tables are a cache, and no part of the journal's format. No migration creates them, because
/// that would copy the whole journal before the daemon starts. A release that changes their columns
/// or how tenures are derived must give them new names, and drop these.
public struct TenureIndex: Sendable {
    /// Returns the tenures that follow from one article's changes.
    public typealias Derive = @Sendable ([JournalEntry]) -> [PastTenure]

    let journal: Journal
    private let derive: Derive

    /// Creates a view of a journal's index.
    public init(of journal: Journal, deriving derive: @escaping Derive) {
        self.journal = journal
        self.derive = derive
    }

    // `ends` is the largest integer if the time is unknown. `stamps` lists the tenure's claims.
    private static let tables = """
        CREATE TABLE tenures (
            article BLOB NOT NULL, lamport INTEGER NOT NULL, member BLOB NOT NULL, desk TEXT,
            since INTEGER NOT NULL, ends INTEGER NOT NULL, learned INTEGER NOT NULL,
            is_cut INTEGER NOT NULL, stamps TEXT NOT NULL, claim BLOB NOT NULL,
            way TEXT, end_learned INTEGER, successor BLOB, successor_claim BLOB, heir BLOB,
            revision TEXT, handover BLOB
        ) STRICT;
        CREATE INDEX tenures_by_time ON tenures (since, ends);
        CREATE INDEX tenures_by_article ON tenures (article, since, ends);
        CREATE INDEX tenures_by_member ON tenures (member, since, ends);
        CREATE INDEX tenures_by_desk ON tenures (desk, since, ends);
        CREATE TABLE stale_articles (article BLOB PRIMARY KEY) STRICT, WITHOUT ROWID;
        INSERT INTO stale_articles SELECT DISTINCT article FROM changes;
        CREATE TRIGGER change_added AFTER INSERT ON changes
            BEGIN INSERT OR IGNORE INTO stale_articles VALUES (new.article); END;
        CREATE TRIGGER change_replaced AFTER UPDATE ON changes
            BEGIN INSERT OR IGNORE INTO stale_articles VALUES (new.article); END;
        CREATE TRIGGER change_deleted AFTER DELETE ON changes
            BEGIN INSERT OR IGNORE INTO stale_articles VALUES (old.article); END;
        """

    /// Brings the index up to date in short transactions, for one article or for all.
    public func update(_ article: ArticleID? = nil) async throws(StorageError) {
        var isCurrent = false
        while !isCurrent {
            isCurrent = try await journal.access { db in
                var isCurrent = false
                try db.inTransaction(.deferred) {
                    isCurrent = try refresh(article, upTo: StorageLimits.indexedAtOnce, in: db)
                    return .commit
                }
                return isCurrent
            }
        }
    }

    /// Returns the tenures that match a filter.
    public func select(_ filter: TenureFilter) async throws(StorageError) -> TenurePage {
        // On a full disk, the index is completed only for this query.
        let articles: [ArticleID?] = filter.articles.isEmpty ? [nil] : filter.articles
        for article in articles { try? await update(article) }
        return try await journal.access { db in
            var page = TenurePage()
            try db.inTransaction(.deferred) {
                for article in articles { _ = try refresh(article, upTo: .max, in: db) }
                page = try self.page(filter, in: db)
                return .rollback
            }
            return page
        }
    }

    /// Derives stale articles until `limit` changes are read. Returns whether none is left.
    private func refresh(_ only: ArticleID?, upTo limit: Int, in db: Database) throws -> Bool {
        if try !db.tableExists("tenures") { try db.execute(sql: Self.tables) }
        let stale = try db.cachedStatement(
            sql:
                "SELECT article FROM stale_articles WHERE article \(only == nil ? "IS NOT" : "=") ?"
        )
        var count = 0
        while let article = try Data.fetchOne(stale, arguments: [only?.data]) {
            guard count < limit else { return false }
            let changes = try journal.changes(of: article, in: db)
            count += changes.count + 1
            for table in ["tenures", "stale_articles"] {
                try db.cachedStatement(sql: "DELETE FROM \(table) WHERE article = ?")
                    .execute(arguments: [article])
            }
            for tenure in derive(changes) {
                try insert(tenure, isCut: changes.count == StorageLimits.journalRead, into: db)
            }
        }
        return true
    }
}
