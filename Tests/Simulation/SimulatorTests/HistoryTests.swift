import Foundation
import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Simulator
@testable import Storage

/// The comparison of journals in seeded runs, and the simulated journal's conformance to the real
/// one.
@Suite(.long) struct HistoryTests {
    private let founded = TestNewsroom.advisory

    @Test(arguments: Seeds.of(1...4), [LockPolicy.advisory, .quorum])
    func `all journals agree at the end of a run with random faults`(
        seed: UInt64, policy: LockPolicy
    ) {
        var options = Options(seed: seed, policy: policy, faults: .all)
        options.hasHistory = true
        let outcome = Run.play(options)
        #expect(outcome.violation == nil, "seed \(seed), \(policy)")
    }

    /// Returns three members that have journaled a claim and a release.
    private func quietNewsroom() throws -> Simulation {
        var options = Options(seed: 1, faults: .none)
        options.hasHistory = true
        options.knowsAddresses = true
        let simulation = Simulation(options)
        simulation.found(members: 3)
        simulation.run(.seconds(5))
        let article = try ArticleID("front-page")
        simulation.ask(.claim(article, ClaimDetails(), offline: false), simulation.hosts[0])
        simulation.run(.seconds(1))
        simulation.ask(.release(article), simulation.hosts[0])
        simulation.run(.seconds(1))
        return simulation
    }

    private func emptyJournal(_ simulation: Simulation) -> HostJournal {
        HostJournal(number: 99, newsroom: founded.newsroom, verifier: simulation.verifier)
    }

    @Test func `a lost journal is refilled from the colleagues' journals`() throws {
        let simulation = try quietNewsroom()
        let before = simulation.hosts[1].journal?.entries
        simulation.hosts[1].journal = emptyJournal(simulation)
        HistoryCheck(simulation: simulation).run()
        #expect(simulation.violation == nil)
        let known = try #require(before).map(HostJournal.Change.init)
        #expect(!known.isEmpty)
        #expect(known.allSatisfy { simulation.hosts[1].journal?.holds($0) == true })
    }

    @Test func `the history checker detects a journal that lacks a change`() throws {
        let simulation = try quietNewsroom()
        simulation.hosts[1].journal = emptyJournal(simulation)
        simulation.isolate(simulation.hosts[1])
        HistoryCheck(simulation: simulation).run()
        #expect(simulation.violation?.invariant == .history)
    }

    @Test func `the history checker detects a change with a forged signature`() throws {
        let simulation = try quietNewsroom()
        let entry = try #require(simulation.hosts[0].journal?.entries.first).entry
        let claim = Claim(
            article: try ArticleID("forged"), id: StampID(lamport: .max, member: entry.member),
            term: Term(clamping: 1))
        let statement = SignedStatement(
            content: entry.payload.statement.content,
            signature: Array(repeating: 7, count: WireLimits.signatureBytes))
        let forged = NewsroomEntry(
            member: entry.member, instance: entry.instance, version: Version(900),
            lamport: entry.lamport, key: .claim(claim.article),
            payload: NewsroomPayload(body: .claim(claim), statement: statement),
            census: entry.census)
        let change = try #require(JournalEntry(forged, isCertified: false, learned: .unknown))
        #expect(simulation.hosts[2].journal?.carryOut(.note([change])) == nil)
        HistoryCheck(simulation: simulation).run()
        #expect(simulation.violation?.invariant == .history)
    }

    // MARK: Conformance

    /// Returns overlapping changes: a few claims of two members, written repeatedly.
    private func changes(_ random: inout SplitMix64) throws -> [JournalEntry] {
        try (0..<60).map { _ in
            let author = founded.identities[Int.random(in: 0...1, using: &random)]
            let signer = Signer(identity: author, newsroom: founded.newsroom)
            let stamp = LamportStamp(clamping: .random(in: 1...9, using: &random))
            let claim = Claim(
                article: try ArticleID("article \(stamp.value % 3)"),
                id: StampID(lamport: stamp, member: author.member),
                term: Term(clamping: stamp.value),
                status: Bool.random(using: &random) ? .held : .released)
            let run = LamportStamp(clamping: .random(in: 1...3, using: &random))
            let entry = signer.sign(
                .claim(claim), key: .claim(claim.article), instance: Instance(start: run, nonce: 1),
                version: Version(.random(in: 1...900, using: &random)),
                lamport: LamportStamp(clamping: 20))
            let learned = HostClock.epoch - Int64.random(in: 0...9, using: &random)
            return try #require(
                JournalEntry(
                    entry, isCertified: false,
                    learned: WallTime(millisecondsSinceEpoch: learned)))
        }
    }

    private func cursor(journal: UInt64, after: UInt64) -> JournalTask {
        let since = WallTime(millisecondsSinceEpoch: HostClock.epoch - 5)
        let cursor = JournalCursor(journal: journal, after: after, since: since)
        return .answer(.marksRequest(cursor), on: LinkID(1))
    }

    private func tasks(_ all: [JournalEntry], in journal: UInt64) -> [JournalTask] {
        let told = all.enumerated().map { place, change in
            HistoryChange(
                place: UInt64(place + 1), learned: change.learned,
                statement: change.entry.payload.statement)
        }
        let members = founded.identities.prefix(2).map(\.member)
        return [
            .compare(zip(told, all).map { .init(place: $0.place, mark: $1.mark) }),
            .adopt(
                Array(told.suffix(40)), from: members[1], of: Set(members), under: founded.policy),
            .adopt(
                Array(told.prefix(9)), from: members[1], of: [members[1]], under: founded.policy),
            cursor(journal: 0, after: 0), cursor(journal: journal, after: 7),
            .answer(.changesRequest(journal: journal, places: [3, 1, 90, 0, .max]), on: LinkID(1)),
            .answer(.changesRequest(journal: journal &+ 1, places: [3]), on: LinkID(1)),
        ]
    }

    @Test(arguments: 1...6 as ClosedRange<UInt64>)
    func `the simulated journal gives the same answers as the real one`(seed: UInt64) throws {
        let directory = FileManager.default.temporaryDirectory
            .appendingPathComponent("byline-journal-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: directory) }
        let real = try Journal(
            path: directory.appendingPathComponent("journal.sqlite").path,
            newsroom: founded.newsroom, days: 90
        ) { Issue.record("\($0)") }
        defer { real.close() }
        guard case .told(.marks(let page), _) = real.answer(to: cursor(journal: 0, after: 0)) else {
            Issue.record("the real journal does not answer")
            return
        }
        var simulated = HostJournal(
            number: page.journal, newsroom: founded.newsroom, verifier: Ed25519Verifier())
        var random = SplitMix64(seed: seed)
        let all = try changes(&random)
        let known = Array(all.prefix(20))
        real.append(known, at: Time(monotonic: Moment(milliseconds: 0), wall: .unknown))
        #expect(simulated.carryOut(.note(known)) == nil)
        for task in tasks(all, in: page.journal) {
            #expect(simulated.carryOut(task) == real.answer(to: task), "seed \(seed), \(task)")
        }
    }
}
