import Foundation
import GRDB
import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Storage

@Suite struct DamageTests {
    /// Returns a closed home with rows in every table.
    private func filledHome() throws -> TestHome {
        let home = try TestHome()
        var records: [Newsroom.Record] = [
            .ceiling(LamportStamp(clamping: 4_096)), .alive(.unknown),
        ]
        for stamp in UInt64(1)...24 {
            let claim = try claim("article \(stamp)", stamp: stamp, by: home.member)
            records.append(.ownClaim(claim, written: .unknown))
            let waitRequest = WaitEntry(
                article: claim.article, lamport: claim.id.lamport, member: home.member)
            records.append(.ownWish(Wait(entry: waitRequest, session: nil, isLasting: true)))
            let answer = Answer(
                article: claim.article, asker: home.member, ask: claim.id.lamport, word: .busy,
                message: nil)
            records.append(.ownAnswer(answer))
            records.append(
                .answerHeard(ReceivedAnswer(answer: answer, by: Identity().member, at: .unknown)))
            records.append(.promise(claim.article, claim.term, claim.id))
            records.append(.notice(try notice("n\(stamp)", stamp: stamp, of: home.member, at: 9)))
            records.append(.ownAction(try action("a/\(stamp)", stamp: stamp, of: home.member)))
            records.append(.peer(home.member, Endpoint(host: "host\(stamp)", port: 7_947)))
        }
        _ = try home.rebooted(after: records)
        return home
    }

    /// Opens and loads the home, and returns the error or the loaded state.
    private func opening(_ home: TestHome) -> (error: StorageError?, boot: Boot?) {
        do {
            let repository = try Home.open(at: home.path).repository()
            return (nil, try home.boot(of: repository))
        } catch {
            return (error as? StorageError, nil)
        }
    }

    private func overwrite(_ home: TestHome, _ bytes: Data) throws {
        for suffix in ["-wal", "-shm"] {
            try? FileManager.default.removeItem(atPath: home.database + suffix)
        }
        try bytes.write(to: URL(fileURLWithPath: home.database))
    }

    @Test func `a flipped bit in the stored Lamport clock does not push the clock far ahead`()
        throws
    {
        let home = try TestHome()
        let held = try claim("held", stamp: 70, by: home.member)
        _ = try home.rebooted(after: [
            .ceiling(LamportStamp(clamping: 4_096)), .ownClaim(held, written: .unknown),
        ])
        let queue = try DatabaseQueue(path: home.database)
        try queue.write { db in
            try db.execute(sql: "UPDATE meta SET ceiling = ceiling | (1 << 50)")
        }
        try queue.close()
        #expect(try home.boot().ceiling == held.id.lamport.advanced(by: LamportClock.block))
        let next = LamportStamp(clamping: 5_000)
        #expect(try home.rebooted(after: [.ceiling(next)]).ceiling == next)
    }

    @Test(.long)
    func `a database truncated at any point is rejected and left unchanged`() throws {
        let home = try filledHome()
        let whole = try #require(home.bytes(home.database))
        for count in Array(0..<128) + Array(stride(from: 128, to: whole.count, by: 509)) {
            let cut = whole.prefix(count)
            try overwrite(home, cut)
            let error = try #require(opening(home).error, "cut to \(count) bytes")
            switch error {
            case .empty: #expect(count == 0)
            case .damaged(let path, _):
                #expect(path == home.database)
                #expect(error.description.contains("identity key is untouched"))
            default: Issue.record("cut to \(count) bytes: \(error)")
            }
            #expect(home.bytes(home.database) == cut)
            guard count > 0 else { continue }
            #expect(throws: StorageError.self) { try home.create() }
            #expect(home.bytes(home.database) == cut)
        }
        try overwrite(home, whole)
        #expect(opening(home).boot?.ownClaims.count == 24)
        #expect(home.bytes(home.key) == Data(home.identity.seed))
    }

    @Test func `a database file of random bytes is reported as damaged and left unchanged`() throws
    {
        let home = try filledHome()
        for count in [1, 99, 100, 512, 4_096, 65_536] {
            let noise = Data((0..<count).map { _ in UInt8.random(in: .min ... .max) })
            try overwrite(home, noise)
            guard case .damaged = opening(home).error else {
                Issue.record("\(count) bytes of noise were accepted as a database")
                continue
            }
            #expect(throws: StorageError.self) { try home.create() }
            #expect(home.bytes(home.database) == noise)
        }
    }

    @Test(.long)
    func `random damage to the database causes no crash, and alters no fact or claimant`()
        throws
    {
        let home = try filledHome()
        let whole = try #require(home.bytes(home.database))
        let intact = try home.boot()
        let seed = UInt64.random(in: 0...UInt64(UInt32.max))
        var random = SplitMix64(seed: seed)
        for round in 0..<300 {
            var altered = whole
            for _ in 0...Int.random(in: 0..<3, using: &random) {
                altered[Int.random(in: 0..<whole.count, using: &random)] = .random(
                    in: .min ... .max, using: &random)
            }
            try overwrite(home, altered)
            let (error, boot) = opening(home)
            #expect(error != nil || boot != nil, "seed \(seed), round \(round)")
            if let boot {
                #expect(boot.facts == intact.facts, "seed \(seed), round \(round)")
                #expect(boot.ownClaims.allSatisfy { $0.member == home.member })
            }
        }
    }

    @Test func `a stored fact with a wrong id or signature is reported as damage, with its id`()
        throws
    {
        let home = try TestHome()
        let genuine = home.founded.genesis
        let forged = Fact(
            id: FactID(home.member.key), author: genuine.author, lamport: genuine.lamport,
            body: genuine.body, statement: genuine.statement)
        let repository = try home.repository()
        try repository.write([.fact(forged)])
        guard case .damaged(_, let reason) = opening(home).error else {
            Issue.record("a fact under another's id was loaded")
            return
        }
        #expect(reason.contains(forged.id.digest.hex))
        var signature = genuine.statement.signature
        signature[0] ^= 1
        let other = try TestHome(created: false)
        let unsigned = Fact(
            id: genuine.id, author: genuine.author, lamport: genuine.lamport, body: genuine.body,
            statement: SignedStatement(content: genuine.statement.content, signature: signature))
        try Home.create(
            at: other.path, identity: home.identity, newsroom: home.founded.newsroom,
            records: [.fact(unsigned)])
        #expect {
            try other.repository().load(member: home.member, newsroom: home.founded.newsroom)
        } throws: { "\($0)".contains(genuine.id.digest.hex) && "\($0)".contains("damaged") }
    }

    @Test func `a database without the newsroom's founding fact is reported as damaged`() throws {
        let home = try TestHome(created: false)
        try Home.create(
            at: home.path, identity: home.identity, newsroom: home.founded.newsroom, records: [])
        guard case .damaged = opening(home).error else {
            Issue.record("a newsroom without a genesis was loaded")
            return
        }
    }

    @Test func `a write-ahead log without its database is reported as damage, and is kept`() throws
    {
        let home = try TestHome()
        let repository = try home.repository()
        try repository.write([.ceiling(.max)])
        let log = try #require(home.bytes(home.database + "-wal"))
        #expect(!log.isEmpty)
        for bytes in [Data(), nil] {
            try FileManager.default.removeItem(atPath: home.database)
            if let bytes { try home.write(bytes, to: home.database) }
            guard case .damaged = opening(home).error else {
                Issue.record("a log without its database was ignored")
                continue
            }
            #expect(throws: StorageError.self) { try home.create() }
            #expect(home.bytes(home.database + "-wal") == log)
        }
    }

    @Test func `a database of a newer version or another program is rejected and left unchanged`()
        throws
    {
        let home = try TestHome()
        let whole = try #require(home.bytes(home.database))
        var later = whole
        while let name = later.range(of: Data("1 newsroom".utf8)) {
            later.replaceSubrange(name, with: Data("2 newsroom".utf8))
        }
        try overwrite(home, later)
        #expect(opening(home).error == .newer(path: home.database))
        #expect(home.bytes(home.database) == later)
        var foreign = whole
        // The header's `application_id` (SQLite file format, section 1.3).
        foreign[68] ^= 1
        try overwrite(home, foreign)
        #expect(opening(home).error == .foreign(path: home.database))
        #expect(throws: StorageError.foreign(path: home.database)) { try home.create() }
        #expect(home.bytes(home.database) == foreign)
    }
}
