import Foundation
import Newsroom
import Replication
import Testing

@testable import Wire

/// In a message from a later version, only the statements that this version cannot read are lost.
@Suite struct LaterVersionTests {
    private let house: House
    /// Field 99, a number.
    private let laterField: [UInt8] = [0x98, 0x06, 0x01]

    init() throws { house = try House() }

    private func entry(key: [UInt8], _ fill: (inout Byline_V1_Entry) throws -> Void) throws
        -> SignedStatement
    {
        var field = Byline_V1_Entry.filled {
            $0.instance = house.instance.field
            $0.version = 2
            $0.lamport = 9_003
            $0.key = Data(key)
        }
        try fill(&field)
        return house.forged(.entry(field))
    }

    private func laterEntries() throws -> [(SignedStatement, EntryKey, EntryBody)] {
        let article = house.article
        let name = Array(article.text.utf8)
        let asker = house.members[1].member
        func laterBody(_ field: inout Byline_V1_Entry) throws {
            field = try Byline_V1_Entry(wireBytes: field.wireBytes + laterField)
        }
        let answer = try entry(key: Array("n".utf8) + asker.key.bytes + name) {
            $0.answer = AnswerCodec.field(house.answer(.declined))
            $0.answer.word = .UNRECOGNIZED(9)
        }
        let waitRequest = try entry(key: Array("w".utf8) + name) {
            $0.wish = try Byline_V1_Wish(wireBytes: laterField)
        }
        let action = try entry(key: Array("a".utf8) + [0, 7]) {
            $0.action = try Byline_V1_Action(wireBytes: laterField)
        }
        return [
            (answer, .answer(article, asker), .unknown),
            (try entry(key: Array("c".utf8) + name, laterBody), .claim(article), .unknown),
            (try entry(key: Array("d".utf8), laterBody), .devices, .unknown),
            (try entry(key: Array("z".utf8), laterBody), .other(Array("z".utf8)), .unknown),
            (try entry(key: Array("a".utf8), laterBody), .other(Array("a".utf8)), .unknown),
            (waitRequest, .wish(article), .withdrawnWish),
            (action, .action(try #require(ActionSlot(7))), .expiredAction),
        ]
    }

    @Test func `an unknown entry is kept and relayed with the claims in its message`() throws {
        let first = house.entry(try house.claim(), version: 1)
        let last = house.entry(try house.claim(try ArticleID("other")), version: 3)
        for (later, key, body) in try laterEntries() {
            let statements = [first.payload.statement, later, last.payload.statement]
            let read = try house.decode(entries: statements)
            #expect(read.map(\.key) == [first.key, key, last.key])
            #expect(read.map(\.payload.body) == [first.payload.body, body, last.payload.body])
            let delta = NewsroomDelta(
                member: first.member, instance: house.instance, from: .zero, upTo: Version(3),
                entries: read)
            for message in [Message.entries(read), .deltas([delta])] {
                #expect(try house.decode(MessageCodec.encode(message)).statements == statements)
            }
        }
    }

    @Test func `an unknown entry with an invalid signature is rejected`() throws {
        for (later, _, _) in try laterEntries() {
            #expect(throws: WireError.badSignature) {
                try house.decode(entries: [later.withBadSignature])
            }
        }
    }

    @Test func `a statement of an unknown kind is skipped and counted`() throws {
        let member = house.members[0]
        let content =
            Byline_V1_Statement.filled {
                $0.newsroom = house.newsroom.field
                $0.member = member.member.field
            }.wireBytes + laterField
        let later = SignedStatement(content: content, signature: member.signature(over: content))
        var codec = MessageCodec(newsroom: house.newsroom)
        var count: UInt64 = 0
        for message in try house.messages() where !message.statements.isEmpty {
            var envelope = MessageCodec.envelope(message)
            switch envelope.message {
            case .entries: envelope.entries.entries.insert(later.field, at: 0)
            case .beacons: envelope.beacons.beacons.insert(later.field, at: 0)
            case .acks: envelope.acks.acks.insert(later.field, at: 0)
            case .facts: envelope.facts.facts.insert(later.field, at: 0)
            case .deltas: envelope.deltas.deltas[0].entries.insert(later.field, at: 0)
            default: envelope.ackRefusal.entries.insert(later.field, at: 0)
            }
            count += 1
            #expect(try codec.decode(envelope.wireBytes) == message)
        }
        #expect(codec.skipped == count && count > 5)
    }

    @Test func `an ack with an unknown field is dropped, and the other acks are kept`() throws {
        let good = house.ack(try house.claim(), by: 1)
        let later = house.forged(try ParsedStatement(good.statement).kind, appending: laterField)
        let envelope = Byline_V1_Envelope.filled {
            $0.acks.acks = [later.field, good.statement.field]
        }
        #expect(try house.decode(envelope.wireBytes) == .acks([good]))
    }

    @Test func `the daemon's version in a presence entry survives a round trip`() throws {
        let presence = Presence(base: Version(1), software: try Text("0.2.0", limit: 9))
        let entry = house.signer(0).sign(
            .presence(presence), key: .presence, instance: house.instance, version: Version(1),
            lamport: .max)
        #expect(try house.decode(entries: [entry.payload.statement]) == [entry])
    }
}
