import Foundation
import GRDB
import Newsroom
import Replication
import Synchronization
import TestSupport
import Testing
import Wire

@testable import Storage

@Suite struct TenureIndexTests {
    private let home: TestHome
    private let editors: [Identity]
    private let now = Time(monotonic: Moment(milliseconds: 0), wall: time(0))

    init() throws {
        home = try TestHome()
        editors = try (1...3).map { try Identity(seed: Array(repeating: UInt8($0), count: 32)) }
    }

    /// Returns changes with ties, take-overs, renewals, gifts and missing ends, in any order.
    private func changes(articles: Int = 6, using random: inout SplitMix64) throws
        -> [JournalEntry]
    {
        func pick(_ count: Int) -> Int { Int.random(in: 0..<count, using: &random) }
        var last: [ArticleID: Claim] = [:]
        var newest: [String: Claim] = [:]
        var changes: [(delay: Int, entry: JournalEntry)] = []
        for step in 1...80 {
            let editor = editors[pick(3)]
            let article = try ArticleID("story \(pick(articles))")
            let before = last[article]
            let own = newest["\(editor.member) \(article)"]
            let renewed = pick(4) == 0 ? own : nil
            let term = pick(20) == 0 ? .zero : before?.term ?? .zero
            var claim = Claim(
                article: article,
                id: StampID(
                    lamport: LamportStamp(clamping: UInt64(10 * step)), member: editor.member),
                term: pick(5) == 0 ? max(term, Term.zero.next) : term.next,
                supersedes: pick(2) == 0 ? [before?.id].compactMap(\.self) : [],
                metadata: ClaimMetadata(desk: try? Text(["", "news", "sport"][pick(3)], limit: 9)),
                since: renewed?.since ?? time(10 * step - 10 * pick(2) + 10))
            last[article] = claim
            newest["\(editor.member) \(article)"] = claim
            for stage in 0..<3 where pick(5) > 0 {
                if stage == 2 {
                    claim = claim.released(at: pick(4) == 0 ? .unknown : time(10 * step + 30))
                    if pick(3) == 0 {
                        claim.loss = Claim.Loss(
                            reason: pick(4) == 0 ? .expired : .tie, at: time(10 * step),
                            winnerSince: before?.since)
                    }
                    claim.handoverNote = pick(2) == 0 ? try Text("note", limit: 9) : nil
                    claim.offer =
                        pick(3) == 0 ? Offer(to: editors[pick(3)].member, waitID: nil) : nil
                }
                let stamp = 10 * step + stage * pick(60)
                let entry = Signer(identity: editor, newsroom: home.founded.newsroom).sign(
                    .claim(claim), key: .claim(article), instance: Instance(start: .zero, nonce: 1),
                    version: Version(UInt64(stamp)), lamport: LamportStamp(clamping: UInt64(stamp)))
                let learned = stamp + (pick(6) == 0 ? pick(500) : 0)
                let change = JournalEntry(entry, isCertified: stage == 1, learned: time(learned))
                changes.append((learned, try #require(change)))
            }
        }
        return changes.sorted { $0.delay < $1.delay }.map(\.entry)
    }

    private func open() throws -> Journal {
        try Home.open(at: home.path).journal(keeping: 90) { Issue.record("\($0)") }
    }

    private func index(
        of journal: Journal, under policy: LockPolicy = .advisory,
        drop: @escaping TenureIndex.FindDrop = { _, _, _ in nil },
        read: @escaping @Sendable (Int) -> Void = { _ in }
    ) -> TenureIndex {
        TenureIndex(
            of: journal,
            deriving: { changes, start, drops in
                read(changes.count)
                return History.tenures(of: changes, under: policy.rules, from: start) {
                    drops[$0.id]
                }
            }, readLocks: { drop })
    }

    private func all(in index: TenureIndex) async throws -> [PastTenure] {
        var filter = TenureFilter(.page(afterArticle: []))
        filter.wantsChanges = true
        return try await index.select(filter).tenures
    }

    @Test(arguments: UInt64(1)...6)
    func `every query equals a filter over all tenures`(seed: UInt64) async throws {
        var random = SplitMix64(seed: seed)
        let policy: LockPolicy = seed % 2 == 0 ? .advisory : .quorum
        let journal = try open()
        defer { journal.close() }
        let index = index(of: journal, under: policy)
        var rest = try changes(using: &random)[...]
        while !rest.isEmpty {
            journal.append(Array(rest.prefix(50)), at: now)
            rest = rest.dropFirst(50)
            let all = History.tenures(of: try await journal.changes(of: nil), under: policy.rules)
            try #require(all.count > 5)
            for _ in 0..<25 { try await compare(index, with: all, using: &random) }
        }
    }

    @Test(.long, arguments: UInt64(1)...40)
    func `after each late change or drop, the index equals the full derivation`(seed: UInt64)
        async throws
    {
        var random = SplitMix64(seed: seed)
        let policy: LockPolicy = seed % 2 == 0 ? .advisory : .quorum
        let journal = try open()
        defer { journal.close() }
        var rest = try changes(articles: 1, using: &random)[...]
        var entries: [JournalEntry] = []
        while !rest.isEmpty {
            let batch = Array(rest.prefix(Int.random(in: 1...4, using: &random)))
            rest = rest.dropFirst(batch.count)
            journal.append(batch, at: now)
            entries += batch
            // Every sixth claim counts as dropped, but now and then others do.
            let dropped: UInt64 = Int.random(in: 0..<10, using: &random) == 0 ? 10 : 0
            let drop: @Sendable (StampID) -> PastTenure.Drop? = { claim in
                let stamp = claim.lamport.value
                return stamp % 60 == dropped
                    ? PastTenure.Drop(.unknown, at: time(Int(stamp) + 15)) : nil
            }
            let indexed = try await all(
                in: index(of: journal, under: policy, drop: { claim, _, _ in drop(claim) }))
            let isEqual =
                indexed == History.tenures(of: entries, under: policy.rules) { drop($0.id) }
            try #require(isEqual, "after \(entries.count) changes")
        }
    }

    /// Returns the claim and the release of one of many tenures that follow each other.
    private func tenure(_ number: Int, by editor: Identity) throws -> [JournalEntry] {
        let article = try ArticleID("front page")
        let stamp = UInt64(2 * number)
        let claim = Claim(
            article: article,
            id: StampID(lamport: LamportStamp(clamping: stamp), member: editor.member),
            term: Term(clamping: UInt64(number)), since: time(number))
        return [claim, claim.released(at: time(number))].enumerated().compactMap { step, claim in
            let entry = Signer(identity: editor, newsroom: home.founded.newsroom).sign(
                .claim(claim), key: .claim(article), instance: Instance(start: .zero, nonce: 1),
                version: Version(stamp + UInt64(step)),
                lamport: LamportStamp(clamping: stamp + UInt64(step)))
            return JournalEntry(entry, isCertified: false, learned: time(number))
        }
    }

    @Test func `a new tenure and a pruned one read no more of a busy article`() async throws {
        let journal = try open()
        defer { journal.close() }
        let read = Mutex(0)
        let index = index(of: journal, read: { count in read.withLock { $0 += count } })
        // The second holder has vanished, and never releases.
        for number in 1...200 {
            let changes = try tenure(number, by: editors[number == 2 ? 2 : number % 2])
            journal.append(number == 2 ? [changes[0]] : changes, at: now)
        }
        let before = try await all(in: index)
        read.withLock { $0 = 0 }
        journal.append(try tenure(201, by: editors[1]), at: now)
        try await journal.access { try $0.execute(sql: "DELETE FROM changes WHERE id < 3") }
        let after = try await all(in: index)
        #expect(after.map(\.first).dropLast() == before.map(\.first).dropFirst())
        #expect(read.withLock { $0 } == 2 * (PastTenure.earlierRivals + 2))
    }

    @Test func `the index of 0.13.0 is replaced, and an old removal gets the next claim's time`()
        async throws
    {
        let journal = try open()
        defer { journal.close() }
        try await journal.access {
            try $0.execute(
                sql: """
                    CREATE TABLE tenures (article BLOB);
                    CREATE TABLE stale_articles (article BLOB);
                    CREATE TRIGGER change_added AFTER INSERT ON changes
                        BEGIN INSERT INTO stale_articles VALUES (new.article); END;
                    """)
        }
        try journal.append([tenure(1, by: editors[0])[0]] + tenure(9, by: editors[1]), at: now)
        let removed = PastTenure.Drop(.departed, at: time(99), removal: LamportStamp(clamping: 5))
        let index = index(of: journal, drop: { _, _, _ in removed })
        let end = try await all(in: index).first?.end
        #expect(end == PastTenure.End(.departed, by: nil, at: time(9), learned: time(9)))
        #expect(try await journal.access { try !$0.tableExists("tenures") })
        journal.append(try tenure(10, by: editors[1]), at: now)
        #expect(try await all(in: index).count == 3)
    }

    @Test func `a claim that is newer than the copy of the locks gets no end`() async throws {
        let journal = try open()
        defer { journal.close() }
        let claim = try tenure(1, by: editors[0])[0]
        let overtaken = TenureIndex(
            of: journal,
            deriving: { changes, start, drops in
                History.tenures(of: changes, under: LockPolicy.advisory.rules, from: start) {
                    drops[$0.id]
                }
            },
            readLocks: { [now] in
                journal.append([claim], at: now)
                return { _, _, _ in PastTenure.Drop(.unknown, at: time(1)) }
            })
        try await overtaken.update()
        let removed = index(
            of: journal, drop: { _, _, _ in PastTenure.Drop(.departed, at: time(9)) })
        let end = try await all(in: removed).first?.end
        #expect(end == PastTenure.End(.departed, by: nil, at: time(9), learned: time(9)))
    }

    @Test func `a recorded end keeps its time while the locks cannot tell`() async throws {
        let journal = try open()
        defer { journal.close() }
        journal.append([try tenure(1, by: editors[0])[0]], at: now)
        let unsynced = index(
            of: journal,
            drop: { _, _, isRecorded in isRecorded ? PastTenure.Drop(.unknown, at: time(9)) : nil })
        #expect(try await all(in: unsynced).map(\.end) == [nil])
        let synced = index(of: journal, drop: { _, _, _ in PastTenure.Drop(.unknown, at: time(5)) })
        try await synced.update()
        #expect(try await all(in: unsynced).first?.end?.at == time(5))
    }

    private func compare(
        _ index: TenureIndex, with all: [PastTenure], using random: inout SplitMix64
    )
        async throws
    {
        func maybe<Value>(_ value: (PastTenure) -> Value?) -> Value? {
            guard Int.random(in: 0..<4, using: &random) == 0 else { return nil }
            return all.randomElement(using: &random).flatMap(value)
        }
        let limit = maybe { _ in 5 }
        var filter = TenureFilter(limit.map { .newest($0) } ?? .page(afterArticle: []))
        filter.wantsChanges = true
        filter.articles = [maybe { $0.claim.article }].compactMap(\.self)
        filter.members = maybe { [$0.claim.member, editors[0].member] }
        filter.desks = [maybe { $0.claim.desk?.description }].compactMap(\.self)
        filter.at = maybe { $0.end?.at }
        filter.since = maybe { $0.end?.at }
        filter.until = maybe { $0.since }
        var expected = all
        if let article = filter.articles.first {
            expected.removeAll { $0.claim.article != article }
        }
        if let members = filter.members {
            expected.removeAll { !members.contains($0.claim.member) }
        }
        if let desk = filter.desks.first {
            expected.removeAll { $0.claim.desk?.description != desk }
        }
        if let at = filter.at { expected.removeAll { !$0.covers(at) } }
        if let since = filter.since { expected.removeAll { $0.end?.at ?? since < since } }
        if let until = filter.until { expected.removeAll { $0.since >= until } }
        let page = try await index.select(filter)
        let isEqual = page.tenures == Array(expected.suffix(limit ?? .max))
        try #require(isEqual, "\(filter)")
        #expect(page.isCut == (expected.count > limit ?? .max))
    }

    @Test func `a damaged change is reported as damage, with the way to go on`() async throws {
        var random = SplitMix64(seed: 1)
        let journal = try Home.open(at: home.path).journal(keeping: 90) { _ in }
        defer { journal.close() }
        journal.append(try changes(using: &random), at: now)
        try await journal.access { try $0.execute(sql: "UPDATE changes SET content = zeroblob(9)") }
        #expect(journal.problem == nil)
        try? await index(of: journal).update()
        let text = "\(try #require(journal.problem))"
        #expect(text.contains("is damaged") && text.contains("aside"))
        #expect(!text.replacing(home.path, with: "").contains("space"))
    }
}

private func time(_ seconds: Int) -> WallTime {
    WallTime(millisecondsSinceEpoch: Int64(seconds) * 1_000)
}
