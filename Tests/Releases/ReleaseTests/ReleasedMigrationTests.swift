import Foundation
import GRDB
import TestSupport
import Testing

@testable import Storage

/// A released migration keeps its name, its position and its SQL.
@Suite struct ReleasedMigrationTests {
    private static let current = [
        "byline.sqlite": Schema.migrations, "journal.sqlite": JournalSchema.migrations,
    ]
    private static let databases = current.keys.sorted()

    @Test("released migrations are unchanged", arguments: Release.withMigrations, databases)
    func unchanged(release: Release, database: String) throws {
        let current = try #require(Self.current[database])
        #expect(Self.violations(of: try frozen(release, database), in: current) == [])
    }

    @Test(
        "the frozen migrations build the schema that the release's daemons built",
        arguments: Release.withMigrations, databases)
    func matchTheHomes(release: Release, database: String) throws {
        let homes = try release.unpack("quorum")
        defer { try? FileManager.default.removeItem(at: homes) }
        let released = try DatabaseQueue(path: "\(homes.path)/home1/\(database)")
        let rebuilt = try DatabaseQueue(configuration: SQLiteLibrary.configuration)
        try DatabaseMigrator(frozen(release, database)).migrate(rebuilt)
        // The index of tenures is a cache, which no migration creates.
        let cache = """
            type = 'trigger' OR tbl_name LIKE 'tenure_rules%' OR tbl_name IN
                ('tenures', 'stale_articles', 'past_tenures', 'stale_claims', 'dropped_claims')
            """
        for query in [
            "SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL AND NOT (\(cache)) ORDER BY name",
            "SELECT identifier FROM grdb_migrations ORDER BY rowid",
        ] {
            let expected = try released.read { try String.fetchAll($0, sql: query) }
            #expect(try rebuilt.read { try String.fetchAll($0, sql: query) } == expected)
        }
    }

    @Test("every way to alter a released migration is reported", arguments: databases)
    func alterations(database: String) throws {
        let released = try frozen(Release("ea0776c"), database)
        let added = Migration(name: "added", sql: "CREATE TABLE added (id INTEGER)")
        #expect(Self.violations(of: released, in: released + [added]) == [])
        for (index, migration) in released.enumerated() {
            var renamed = released
            var edited = released
            var removed = released
            var preceded = released
            var moved = released
            renamed[index] = Migration(name: "renamed", sql: migration.sql)
            edited[index] = Migration(name: migration.name, sql: migration.sql + "DELETE FROM t;")
            removed.remove(at: index)
            preceded.insert(added, at: index)
            moved.swapAt(index, (index + 1) % released.count)
            for altered in [renamed, edited, removed, preceded, moved] {
                let violations = Self.violations(of: released, in: altered)
                #expect(violations.contains { $0.contains("`\(migration.name)`") })
            }
        }
    }

    @Test("scripts/release/freeze records the migrations that the daemon applies")
    func freezing() throws {
        let printed = try Command([Checkout.url("scripts/release/freeze.d/migrations").path])
            .outcome()
        #expect(try printed.decoded(as: [String: [Migration]].self) == Self.current)
        #expect(Schema.migrator.migrations == Schema.migrations.map(\.name))
        #expect(JournalSchema.migrator.migrations == JournalSchema.migrations.map(\.name))
    }

    private func frozen(_ release: Release, _ database: String) throws -> [Migration] {
        let file = try Data(contentsOf: release.directory.appendingPathComponent("migrations.json"))
        let migrations = try JSONDecoder().decode([String: [Migration]].self, from: file)[database]
        try #require(migrations?.isEmpty == false, "\(release) has no migrations of \(database)")
        return migrations ?? []
    }

    /// A message for each migration of `released` that `current` has changed, moved or lost.
    private static func violations(of released: [Migration], in current: [Migration]) -> [String] {
        released.enumerated().compactMap { index, migration in
            let advice = "restore it and add a new migration at the end"
            guard index < current.count, current[index].name == migration.name else {
                return "the released migration `\(migration.name)` is no longer number "
                    + "\(index + 1); \(advice)"
            }
            guard current[index].sql != migration.sql else { return nil }
            return "the SQL of the released migration `\(migration.name)` changed; \(advice)"
        }
    }
}
