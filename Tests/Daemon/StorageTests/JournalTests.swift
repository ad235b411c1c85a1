import Foundation
import GRDB
import Newsroom
import Replication
import Synchronization
import TestSupport
import Testing
import Wire

@testable import Storage

@Suite struct JournalTests {
    private let home: TestHome
    private let signer: Signer

    init() throws {
        home = try TestHome()
        signer = Signer(identity: home.identity, newsroom: home.founded.newsroom)
    }

    private func change(
        _ article: String, stamp: UInt64, status: Claim.Status = .held, version: UInt64 = 2,
        isCertified: Bool = false, learned: Int64
    ) throws -> JournalEntry {
        let claim = try claim(article, stamp: stamp, by: home.member, status: status)
        let entry = signer.sign(
            .claim(claim), key: .claim(claim.article),
            instance: Instance(start: LamportStamp(clamping: 1), nonce: 1),
            version: Version(version), lamport: LamportStamp(clamping: stamp + version))
        return try #require(
            JournalEntry(
                entry, isCertified: isCertified, learned: WallTime(millisecondsSinceEpoch: learned)
            ))
    }

    private func journal(days: Int = 90) throws -> Journal {
        try Home.open(at: home.path).journal(keeping: days) { Issue.record("\($0)") }
    }

    /// Returns a time at which both clocks have run since day 0.
    private func time(day: Int64, hour: Int64 = 0) -> Time {
        let milliseconds = (day * 24 + hour) * 3_600_000
        return Time(
            monotonic: Moment(milliseconds: milliseconds),
            wall: WallTime(millisecondsSinceEpoch: milliseconds))
    }

    @Test func `each signed change is stored once, and survives a restart`() async throws {
        let changes = [
            try change("a", stamp: 5, learned: 100),
            try change("a", stamp: 5, version: 3, isCertified: true, learned: 101),
            try change("b", stamp: 6, version: 4, learned: 102),
            try change("a", stamp: 5, status: .released, version: 5, learned: 103),
        ]
        for _ in 1...2 {
            let journal = try journal()
            journal.append(changes, at: time(day: 0))
            // A restarted daemon rewrites the same claim: a new entry, but not a new change.
            journal.append([try change("a", stamp: 5, version: 9, learned: 900)], at: time(day: 0))
            let page = try await journal.changes(of: nil)
            #expect(page == changes)

            let article = try ArticleID("a")
            #expect(
                try await journal.changes(of: article)
                    == [changes[0], changes[1], changes[3]])
            journal.close()
        }
        #expect(try home.mode(home.path + "/journal.sqlite") == 0o600)
    }

    @Test func `a stored change passes signature verification, and an altered one fails`()
        async throws
    {
        let journal = try journal()
        journal.append([try change("a", stamp: 5, learned: 1)], at: time(day: 0))
        let statement = try #require(
            try await journal.changes(of: nil).first?.entry.payload.statement)
        func verified(_ statement: SignedStatement) -> JournalEntry? {
            JournalEntry(
                verifying: HistoryChange(place: 1, learned: .unknown, statement: statement),
                of: [home.member], in: home.founded.newsroom, under: .advisory)
        }
        #expect(verified(statement)?.claim.member == home.member)
        var content = statement.content
        content[content.count - 1] ^= 1
        let forged = SignedStatement(content: content, signature: statement.signature)
        #expect(verified(forged) == nil)
        journal.close()
    }

    @Test func `a member that exceeds its journal quota evicts only its own oldest changes`() throws
    {
        let first = try journal()
        first.append([try change("oldest", stamp: 5, learned: 0)], at: time(day: 0))
        first.close()
        let queue = try DatabaseQueue(path: home.path + "/journal.sqlite")
        defer { try? queue.close() }
        let most = StorageLimits.journalChangesPerMember
        try queue.write { db in
            try db.execute(
                sql: """
                    WITH RECURSIVE numbers(i) AS (
                        SELECT 1 UNION ALL SELECT i + 1 FROM numbers WHERE i < ?)
                    INSERT INTO changes (article, lamport, member, held, certified, learned,
                        content, signature, mark)
                    SELECT x'78', i, zeroblob(32), 1, 0, 1, x'', x'', i FROM numbers
                    """, arguments: [most + 500])
        }
        let second = try journal()
        second.append([try change("newest", stamp: 6, learned: 2)], at: time(day: 0))
        second.close()
        func number(_ sql: String) throws -> Int? {
            try queue.read { try Int.fetchOne($0, sql: sql) }
        }
        #expect(try number("SELECT count(*) FROM changes WHERE article = x'78'") == most)
        #expect(try number("SELECT min(lamport) FROM changes WHERE article = x'78'") == 501)
        #expect(try number("SELECT count(*) FROM changes WHERE article <> x'78'") == 2)
    }

    @Test func `the quota per member is as large as the journal's limits allow`() {
        let cap = StorageLimits.journalChanges
        let most = StorageLimits.journalChangesPerMember
        #expect(JournalPruning.share(of: []) == most)
        #expect(
            JournalPruning.share(of: [3, cap]) == most, "a flooding member gets only its quota")
        for counts in [
            Array(repeating: most, count: 40), Array(1...40).map { $0 * 1_000 }, [1, 2, 3],
        ] {
            let share = JournalPruning.share(of: counts)
            let kept = counts.reduce(0) { $0 + min($1, share) }
            #expect(kept <= cap && share <= most)
            #expect(kept > cap - counts.count || share == most, "no room is left unused")
        }
    }

    private func note(
        _ article: String, _ stamp: UInt64, at now: Time, in journal: Journal
    ) async throws {
        let learned = now.wall.millisecondsSinceEpoch
        journal.append([try change(article, stamp: stamp, learned: learned)], at: now)
        // Flushes the queue, because queued changes would be written together with one time.
        _ = try await journal.changes(of: nil)
    }

    private func articles(in journal: Journal) async throws -> [String] {
        try await journal.changes(of: nil).map(\.claim.article.description)
    }

    @Test func `changes older than the retention period are deleted`() async throws {
        let journal = try journal(days: 3)
        for day in 0...6 {
            try await note("day \(day)", UInt64(5 + day), at: time(day: Int64(day)), in: journal)
            let first = max(0, day - 3)
            #expect(try await articles(in: journal) == (first...day).map { "day \($0)" })
        }
        #expect(try await journal.changes(of: nil).first?.learned == time(day: 3).wall)
        journal.close()
    }

    @Test func `a clock that jumps ahead expires only one day of history per hour`() async throws {
        let journal = try journal(days: 3)
        for day in 0...3 {
            try await note("day \(day)", UInt64(5 + day), at: time(day: Int64(day)), in: journal)
        }
        for hour in 1...2 {
            let absurd = Time(
                monotonic: time(day: 3, hour: Int64(hour)).monotonic, wall: time(day: 50_000).wall)
            try await note("absurd \(hour)", UInt64(20 + hour), at: absurd, in: journal)
            // This holds for any number of changes.
            for number in 0..<3 {
                try await note(
                    "\(hour) \(number)", UInt64(30 + 9 * hour + number), at: absurd, in: journal)
            }
        }
        let left = try await articles(in: journal)
        #expect(left.prefix(3) == ["day 2", "day 3", "absurd 1"])
        journal.close()
    }

    @Test func `a change dated by a slow clock expires with the change before it`() async throws {
        let journal = try journal(days: 3)
        try await note("sane", 5, at: time(day: 20_000), in: journal)
        try await note(
            "slow", 6, at: Time(monotonic: time(day: 20_000).monotonic, wall: .unknown), in: journal
        )
        let later = time(day: 20_001)
        try await note("later", 7, at: later, in: journal)
        #expect(try await articles(in: journal) == ["sane", "slow", "later"])
        for day in 20_002...20_004 {
            try await note("\(day)", UInt64(day), at: time(day: Int64(day)), in: journal)
        }
        #expect(try await articles(in: journal).first == "later")
        journal.close()
    }

    @Test(.long)
    func `changes are queued while the disk is full, and written once it has space`()
        async throws
    {
        let failures = Mutex<[StorageError]>([])
        let journal = try Journal(
            path: home.path + "/journal.sqlite", newsroom: home.founded.newsroom, days: 90,
            retrySeconds: 0.05
        ) { error in failures.withLock { $0.append(error) } }
        let pages = try await journal.queue.write { db in
            try Int.fetchOne(db, sql: "PRAGMA page_count") ?? 0
        }
        try await journal.queue.writeWithoutTransaction { db in
            try db.execute(sql: "PRAGMA max_page_count = \(pages)")
        }
        let changes = try (1...500).map { try change("article \($0)", stamp: $0, learned: 5) }
        for part in [changes.prefix(300), changes.dropFirst(300)] {
            journal.append(Array(part), at: time(day: 0))
            #expect(await eventually { journal.blockedChanges == part.endIndex })
        }
        #expect(await eventually { failures.withLock { !$0.isEmpty } })
        #expect(journal.dropped == 0)
        #expect(failures.withLock { $0.count } == 1, "reported once")
        try await journal.queue.writeWithoutTransaction { db in
            try db.execute(sql: "PRAGMA max_page_count = 100000")
        }
        #expect(await eventually { journal.blockedChanges == nil })
        #expect(try await journal.changes(of: nil) == changes)
        journal.close()
    }

    /// A directory at the path of the write-ahead log has the same effect as a full disk.
    @Test func `a journal that cannot open on a full disk opens once there is space`() async throws
    {
        let path = home.path + "/journal.sqlite"
        let obstacle = path + "-wal"
        try FileManager.default.createDirectory(
            atPath: obstacle, withIntermediateDirectories: false)
        let failures = Mutex<[StorageError]>([])
        let journal = try Journal(
            path: path, newsroom: home.founded.newsroom, days: 90, retrySeconds: 0.05,
            isDiskFull: { _ in true }
        ) { error in failures.withLock { $0.append(error) } }
        let changes = [try change("early", stamp: 1, learned: 5)]
        journal.append(changes, at: time(day: 0))
        #expect(journal.blockedChanges == 1)
        try FileManager.default.removeItem(atPath: obstacle)
        #expect(await eventually { journal.blockedChanges == nil })
        #expect(try await journal.changes(of: nil) == changes)
        #expect(failures.withLock { $0 } == [.journalFull(path: path)])
        journal.close()
    }

    @Test func `an invalid journal file is reported with a remedy, and left unchanged`() throws {
        let path = home.path + "/journal.sqlite"
        let bytes = Data(repeating: 7, count: 9_000)
        try bytes.write(to: URL(fileURLWithPath: path))
        let error = #expect(throws: StorageError.self) { try journal() }
        let words = error?.description ?? ""
        #expect(words.contains(path) && words.contains("aside") && words.contains("Locks"))
        #expect(home.bytes(path) == bytes)
    }

    @Test func `a copy of the main database is rejected as a journal`() throws {
        try FileManager.default.copyItem(
            atPath: home.database, toPath: home.path + "/journal.sqlite")
        #expect(throws: StorageError.self) { try journal() }
    }
}
