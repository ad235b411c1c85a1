import Foundation
import GRDB
import Newsroom
import Replication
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
    private func changes(using random: inout SplitMix64) throws -> [JournalEntry] {
        func pick(_ count: Int) -> Int { Int.random(in: 0..<count, using: &random) }
        var last: [ArticleID: Claim] = [:]
        var changes: [(delay: Int, entry: JournalEntry)] = []
        for step in 1...80 {
            let (editor, article) = (editors[pick(3)], try ArticleID("story \(pick(6))"))
            let before = last[article]
            let renewed = before?.member == editor.member && pick(2) == 0 ? before : nil
            var claim = Claim(
                article: article,
                id: StampID(
                    lamport: LamportStamp(clamping: UInt64(10 * step)), member: editor.member),
                term: pick(5) == 0 ? before?.term ?? Term.zero.next : (before?.term ?? .zero).next,
                supersedes: pick(2) == 0 ? [before?.id].compactMap(\.self) : [],
                metadata: ClaimMetadata(desk: try? Text(["", "news", "sport"][pick(3)], limit: 9)),
                since: renewed?.since ?? time(10 * step - 10 * pick(2) + 10))
            last[article] = claim
            for stage in 0..<3 where pick(5) > 0 {
                if stage == 2 {
                    claim = claim.released(at: time(10 * step + 30))
                    claim.handoverNote = pick(2) == 0 ? try Text("note", limit: 9) : nil
                    claim.offer = pick(3) == 0 ? Offer(to: editors[pick(3)].member, wish: nil) : nil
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

    @Test(arguments: UInt64(1)...6)
    func `every query equals a filter over all tenures, while changes come and go`(seed: UInt64)
        async throws
    {
        var random = SplitMix64(seed: seed)
        let policy: LockPolicy = seed % 2 == 0 ? .advisory : .quorum
        let journal = try Home.open(at: home.path).journal(keeping: 90) { Issue.record("\($0)") }
        defer { journal.close() }
        let index = TenureIndex(of: journal) { History.tenures(of: $0, under: policy.rules) }
        var rest = try changes(using: &random)[...]
        for round in 1...6 {
            journal.append(Array(rest.prefix(50)), at: now)
            rest = rest.dropFirst(50)
            if round > 4 {
                try await journal.access {
                    try $0.execute(sql: "DELETE FROM changes WHERE id < \(round * 10)")
                }
            }
            let all = History.tenures(of: try await journal.changes(of: nil), under: policy.rules)
            try #require(all.count > 5)
            for _ in 0..<25 { try await compare(index, with: all, using: &random) }
        }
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
        try? await TenureIndex(of: journal) { _ in [] }.update()
        let text = "\(try #require(journal.problem))"
        #expect(text.contains("is damaged") && text.contains("aside") && !text.contains("space"))
    }
}

private func time(_ seconds: Int) -> WallTime {
    WallTime(millisecondsSinceEpoch: Int64(seconds) * 1_000)
}
