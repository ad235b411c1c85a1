import Foundation
import GRDB
import Replication
import TestSupport
import Testing
import Wire

@testable import Newsroom
@testable import NewsroomLog
@testable import NewsroomValues
@testable import Storage

/// Compares two journals the way two daemons do, without a network.
@Suite struct JournalComparisonTests {
    private let home: TestHome
    private let ada: Signer
    private let grace: Signer
    private let graceIdentity = Identity()
    private let away: Journal
    private let peer: Journal
    private let noon = WallTime(millisecondsSinceEpoch: 20_000 * 86_400_000)

    init() throws {
        home = try TestHome()
        let newsroom = home.founded.newsroom
        ada = Signer(identity: home.identity, newsroom: newsroom)
        grace = Signer(identity: graceIdentity, newsroom: newsroom)
        away = try Self.journal("away", home)
        peer = try Self.journal("peer", home)
    }

    private static func journal(_ name: String, _ home: TestHome) throws -> Journal {
        try Journal(
            path: "\(home.directory)/\(name).sqlite", newsroom: home.founded.newsroom, days: 90
        ) { Issue.record("\($0)") }
    }

    private var members: Set<MemberID> { [home.member, graceIdentity.member] }
    private var now: Time { Time(monotonic: Moment(milliseconds: 0), wall: noon) }

    private func change(
        _ article: String, stamp: UInt64, run: UInt64 = 1, version: UInt64? = nil,
        status: Claim.Status = .held, certificate: Certificate? = nil,
        by signer: (Signer, MemberID)? = nil, agoMilliseconds ago: Int64 = 0
    ) throws -> JournalEntry {
        let (signer, member) = signer ?? (ada, home.member)
        var claim = try claim(article, stamp: stamp, by: member, status: status)
        claim.certificate = certificate
        let entry = signer.sign(
            .claim(claim), key: .claim(claim.article),
            instance: Instance(start: LamportStamp(clamping: run), nonce: 1),
            version: Version(version ?? stamp),
            lamport: LamportStamp(clamping: max(stamp, run) + (version ?? 1)))
        return try #require(
            JournalEntry(
                entry, isCertified: certificate != nil,
                learned: WallTime(millisecondsSinceEpoch: noon.millisecondsSinceEpoch - ago)))
    }

    /// Compares `peer` with `away`, tick by tick, until `limit` responses have arrived.
    private func fetch(
        into journal: Journal? = nil, from other: Journal? = nil, answers limit: Int = .max,
        at wall: WallTime? = nil, under policy: LockPolicy = .quorum,
        changed: (HistoryMessage) -> HistoryMessage = { $0 }
    ) throws -> ComparedJournal {
        let journal = journal ?? away
        let other = other ?? peer
        let link = LinkID(1)
        let member = graceIdentity.member
        var exchange = HistoryExchange()
        var answers = 0
        for tick in 1...10_000 as ClosedRange<Int64> {
            let moment = Moment(milliseconds: tick * 200)
            let time = Time(monotonic: moment, wall: wall ?? noon)
            var effects = exchange.tick(
                [link: member], of: members, under: policy, at: moment)
            while let effect = effects.first {
                effects.removeFirst()
                switch effect {
                case .journal(let task):
                    let answer = journal.answer(to: task)
                    if case .conclude(let outcome) = task { return outcome }
                    effects += exchange.take(try #require(answer), at: time)
                case .send(.history(let question), _) where answers < limit:
                    answers += 1
                    guard case .told(let answer?, _) = other.answer(to: .answer(question, on: link))
                    else { continue }
                    effects += exchange.receive(changed(answer), from: member, on: link, at: moment)
                default: continue
                }
            }
        }
        throw Endless()
    }

    private struct Endless: Error {}

    private func told(_ journal: Journal) async throws -> [JournalEntry] {
        try await journal.changes(of: nil)
    }

    @Test func `a journal fetches the signed changes that it missed, each only once`() async throws
    {
        let both = try change("a", stamp: 5, agoMilliseconds: 9_000)
        let missed = [
            try change("a", stamp: 5, version: 6, status: .released, agoMilliseconds: 8_000),
            try change("a", stamp: 7, by: (grace, graceIdentity.member), agoMilliseconds: 7_000),
            try change("b", stamp: 8, agoMilliseconds: 6_000),
        ]
        away.append([both], at: now)
        peer.append([both] + missed, at: now)
        let outcome = try fetch()
        #expect(outcome.taken == 3 && outcome.refused == 0 && outcome.isWhole)
        #expect(outcome.requestCount == 2, "one for the marks, one for the missing changes")
        #expect(try await told(away) == [both] + missed)

        let more = try change("b", stamp: 8, version: 9, status: .released)
        peer.append([more], at: now)
        _ = try await told(peer)
        #expect(try fetch().taken == 1)
        let again = try fetch()
        #expect(again.taken == 0 && again.requestCount == 1 && again.isWhole)
        // In the other direction, the peer already has every change.
        #expect(try fetch(into: peer, from: away).taken == 0)
    }

    @Test func `a fetched change is rejected unless a member signed it for this newsroom`()
        async throws
    {
        let stranger = Identity()
        let foreign = Signer(identity: stranger, newsroom: home.founded.newsroom)
        let elsewhere = Signer(identity: home.identity, newsroom: NewsroomID(of: FactID(.zero)))
        peer.append(
            [
                try change("a", stamp: 5), try change("b", stamp: 6),
                try change("c", stamp: 7, by: (foreign, stranger.member)),
            ], at: now)
        _ = try await told(peer)
        let other = try change("d", stamp: 8, by: (elsewhere, home.member))
        let outcome = try fetch { answer in
            guard case .changes(let journal, var changes) = answer else { return answer }
            var content = changes[1].statement.content
            content[content.count - 1] ^= 1
            changes[1] = HistoryChange(
                place: changes[1].place, learned: changes[1].learned,
                statement: SignedStatement(
                    content: content, signature: changes[1].statement.signature))
            changes[2] = HistoryChange(
                place: changes[2].place, learned: changes[2].learned,
                statement: other.entry.payload.statement)
            return .changes(journal: journal, changes)
        }
        #expect(outcome.taken == 1 && outcome.refused == 2)
        #expect(try await told(away).map(\.claim.article.description) == ["a"])
        let honest = try Self.journal("third", home)
        let whole = try fetch(into: honest)
        #expect(whole.taken == 2 && whole.refused == 1, "the non-member's change is rejected")
    }

    @Test(.long)
    func `a long history is fetched in pages, and resumes after a broken link`() async throws {
        let changes = try (1...UInt64(1_300)).map { try change("article \($0)", stamp: $0) }
        peer.append(changes, at: now)
        _ = try await told(peer)
        // A page of 512 marks, and eight of 64 changes.
        let broken = try fetch(answers: 12)
        #expect(broken.taken == 512 + 2 * 64 && !broken.isWhole)
        let rest = try fetch()
        #expect(rest.taken == 1_300 - 640 && rest.isWhole)
        #expect(rest.requestCount == 2 + 6 + 5, "only the missing part of the second page")
        #expect(try await told(away) == changes)
    }

    @Test func `invalid responses end a fetch within a bounded number of requests`() async throws {
        peer.append(try (1...5).map { try change("article \($0)", stamp: $0) }, at: now)
        _ = try await told(peer)
        let wrongPlaces = try fetch { answer in
            guard case .changes(let journal, let changes) = answer else { return answer }
            return .changes(journal: journal, changes + changes)
        }
        #expect(wrongPlaces.taken == 0 && !wrongPlaces.isWhole)
        let backwards = try fetch { answer in
            guard case .marks(let page) = answer else { return answer }
            return .marks(HistoryMarks(journal: page.journal, marks: [], next: 0, isLast: false))
        }
        #expect(backwards.requestCount == 1)
        var next: UInt64 = 0
        let endless = try fetch { answer in
            guard case .marks(let page) = answer else { return answer }
            next += 1
            return .marks(HistoryMarks(journal: page.journal, marks: [], next: next, isLast: false))
        }
        #expect(endless.requestCount == NewsroomLimits.historyRequests && endless.taken == 0)
        let empty = try fetch(into: try Self.journal("fresh", home)) { answer in
            guard case .changes(let journal, _) = answer else { return answer }
            return .changes(journal: journal, [])
        }
        #expect(empty.requestCount < 3 && empty.taken == 0, "an empty journal is queried once")
    }

    @Test func `a peer's recreated journal is fetched from its start`() async throws {
        peer.append([try change("a", stamp: 5), try change("b", stamp: 6)], at: now)
        _ = try await told(peer)
        #expect(try fetch().taken == 2)
        let anew = try Self.journal("anew", home)
        anew.append([try change("c", stamp: 7)], at: now)
        _ = try await told(anew)
        #expect(try fetch(from: anew).taken == 1)
        #expect(try await told(away).map(\.claim.article.description) == ["a", "b", "c"])
    }

    @Test func `a fetch keeps the older copy of a change, and caps future dates at now`()
        async throws
    {
        let first = try change("a", stamp: 5, agoMilliseconds: 5_000)
        let again = try change("a", stamp: 5, run: 50, version: 2, agoMilliseconds: 1_000)
        away.append([again], at: now)
        peer.append([first, try change("b", stamp: 60, agoMilliseconds: -99_000)], at: now)
        _ = try await told(peer)
        #expect(try fetch().taken == 2)
        let kept = try await told(away)
        #expect(kept.first == first)
        #expect(kept.last?.learned == noon)
        // Fetching from an empty journal adds nothing.
        let outcome = try fetch(into: peer, from: try Self.journal("empty", home))
        #expect(outcome.taken == 0)
    }

    @Test func `changes older than the retention period are not fetched`() async throws {
        let old = try change("old", stamp: 5, agoMilliseconds: 91 * 86_400_000)
        let young = try change("young", stamp: 6, agoMilliseconds: 89 * 86_400_000)
        try await peer.queue.write { db in
            for entry in [old, young] { try Journal.insert(entry, from: nil, into: db) }
        }
        #expect(try fetch().taken == 1)
        #expect(try await told(away).map(\.claim.article.description) == ["young"])
    }

    @Test func `a non-empty journal fetches every change even if the clock is wrong`() async throws
    {
        let changes = try (1...3).map {
            try change("article \($0)", stamp: $0, agoMilliseconds: 9_000 - Int64($0))
        }
        away.append([changes[0]], at: now)
        peer.append(changes, at: now)
        for journal in [away, peer] { _ = try await told(journal) }
        let ahead = WallTime(millisecondsSinceEpoch: noon.millisecondsSinceEpoch * 3)
        #expect(try fetch(at: ahead).taken == 2)
        #expect(try await told(away) == changes)
        let behind = try Self.journal("behind", home)
        behind.append([changes[0]], at: now)
        _ = try await told(behind)
        #expect(try fetch(into: behind, at: .unknown).taken == 2)
        #expect(try await told(behind) == changes)
    }

    @Test func `a fetched claim is certified only if it carries a majority of acks`() async throws {
        let plain = try claim("a", stamp: 5, by: home.member)
        func certificate(_ size: Int) -> Certificate {
            Certificate(
                [ada, grace].map { signer in
                    signer.signAck(
                        article: plain.article, term: plain.term, claim: plain.id,
                        rosterDigest: .zero, rosterSize: size)
                })
        }
        for (stamp, size, isCertified) in [(UInt64(5), 3, true), (5, 4, false)] {
            let source = try Self.journal("source \(size)", home)
            source.append([try change("a", stamp: stamp, certificate: certificate(size))], at: now)
            _ = try await told(source)
            let fresh = try Self.journal("fresh \(size)", home)
            #expect(try fetch(into: fresh, from: source).taken == 1)
            #expect(try await told(fresh).first?.isCertified == isCertified)
            let advised = try Self.journal("advised \(size)", home)
            #expect(try fetch(into: advised, from: source, under: .advisory).taken == 1)
            #expect(
                try await told(advised).first?.isCertified == false, "a peer's flag is not trusted")
        }
    }

    @Test
    func `a new journal that skipped changes under a fast clock fetches them once it is right`()
        async throws
    {
        peer.append(try (1...3).map { try change("article \($0)", stamp: $0) }, at: now)
        let ahead = WallTime(millisecondsSinceEpoch: noon.millisecondsSinceEpoch * 3)
        #expect(try fetch(at: ahead).taken == 0)
        #expect(try fetch().taken == 3)
    }

    @Test func `a closed journal answers each request with a failure`() async {
        peer.close()
        let question = HistoryMessage.changesRequest(journal: 1, places: [1])
        for (task, answer) in [
            (.answer(question, on: LinkID(1)), .told(nil, on: LinkID(1))),
            (.recall(home.member), .failed),
        ] as [(JournalTask, JournalAnswer)] {
            let told = await withCheckedContinuation { continuation in
                peer.perform(task, at: now) { continuation.resume(returning: $0) }
            }
            #expect(told == answer)
        }
    }
}
