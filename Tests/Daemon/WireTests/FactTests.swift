import FoundationEssentials
import Newsroom
import Replication
import Testing

@testable import Wire

@Suite("Facts")
struct FactTests {
    let house: House

    init() throws {
        house = try House()
    }

    @Test("The facts of a founding and a join survive a round trip")
    func roundTrip() throws {
        for fact in try house.facts() {
            #expect(try FactCodec.decode(fact.statement, newsroom: house.newsroom) == fact)
            #expect(fact.id.digest == Bytes32(sha256: fact.statement.content))
        }
        #expect(
            try FactCodec.decode(house.founded.genesis.statement, newsroom: nil)
                == house.founded.genesis)
        #expect(house.newsroom.bytes == Array(house.founded.genesis.id.digest.bytes.prefix(16)))
    }

    @Test("An admin's admission and withdrawal survive a round trip")
    func admission() throws {
        let id = try #require(try house.facts().last).id
        for body in [FactBody.admission(Admission(of: id)), .withdrawal(id)] {
            let fact = house.signer(0).sign(body, lamport: LamportStamp(clamping: 9))
            #expect(fact.body == body)
            #expect(try FactCodec.decode(fact.statement, newsroom: house.newsroom) == fact)
        }
    }

    @Test("Voter facts survive a round trip, and have one encoding")
    func voters() throws {
        let id = try #require(try house.facts().last).id
        let voters = house.members.prefix(2).map(\.member).sorted()
        let ballot = StampID(lamport: LamportStamp(clamping: 7), member: voters[0])
        let open = try ["a", "b"].map {
            OpenClaim(article: try ArticleID($0), claim: ballot)
        }
        let next = Configuration(
            previous: id, voters: voters, open: open, floor: LamportStamp(clamping: 8))
        let acceptance = Acceptance(configuration: id, ballot: ballot, next: id)
        let bodies: [FactBody] = [
            .configuration(next), .acceptance(acceptance),
            .seal(Seal(configuration: id, ballot: ballot, open: open, accepted: acceptance)),
            .seal(Seal(configuration: id, ballot: ballot)),
        ]
        for body in bodies {
            let fact = house.signer(0).sign(body, lamport: LamportStamp(clamping: 9))
            #expect(fact.body == body)
            #expect(try FactCodec.decode(fact.statement, newsroom: house.newsroom) == fact)
        }
        let field = next.field
        for spoil in [
            { $0.voters = [] }, { $0.voters.reverse() }, { $0.open.reverse() },
            { $0.open[0].clearClaim() }, { $0.previous = .init() },
        ] as [(inout Byline_V1_Configuration) -> Void] {
            var bad = field
            spoil(&bad)
            let statement = house.forged(.fact(.filled { $0.configuration = bad }))
            #expect(throws: WireError.self) {
                try FactCodec.decode(statement, newsroom: house.newsroom)
            }
        }
    }

    @Test("Two newsrooms with the same founder and name are distinct")
    func distinctNewsrooms() throws {
        let names = try House.names("Ada")
        let name = try Text("The Daily", limit: 128)
        let founded = (0..<2).map { _ in
            Founding.found(name: name, policy: .quorum, names: names, identity: house.members[0])
        }
        #expect(founded[0].newsroom != founded[1].newsroom)
        #expect(founded[0].newsroomKey.secret != founded[1].newsroomKey.secret)
    }

    @Test("The recovery code holds the private half of the genesis' recovery key")
    func recovery() throws {
        let seed = try CodeText.decode(house.founded.recovery, as: .recovery)
        guard case .genesis(let genesis) = house.founded.genesis.body else {
            Issue.record("expected a genesis")
            return
        }
        #expect(try Identity(seed: seed).member.key == genesis.recoveryKey)
    }

    @Test("Only a newsroom's own genesis belongs to it, and no other fact creates a newsroom")
    func otherGenesis() throws {
        let other = try House(seed: 2)
        #expect(throws: WireError.otherNewsroom) {
            try FactCodec.decode(other.founded.genesis.statement, newsroom: house.newsroom)
        }
        #expect(throws: WireError.otherNewsroom) {
            try FactCodec.decode(house.invite().statement, newsroom: nil)
        }
    }

    @Test("A redemption that the invite's key did not countersign is refused")
    func countersignature() throws {
        let fact = try #require(try house.facts().last)
        guard case .fact(var field) = try ParsedStatement(fact.statement).kind else {
            Issue.record("expected a fact")
            return
        }
        // Another member with the same countersignature.
        let stolen = house.forged(.fact(field), by: 2)
        #expect(throws: WireError.badSignature) {
            try FactCodec.decode(stolen, newsroom: house.newsroom)
        }
        field.member.inviteSignature = .init()
        #expect(throws: WireError.malformed) {
            try FactCodec.decode(house.forged(.fact(field), by: 1), newsroom: house.newsroom)
        }
        #expect(throws: WireError.badSignature) {
            try FactCodec.decode(fact.statement.withBadSignature, newsroom: house.newsroom)
        }
    }

    @Test("Facts and roles of later versions are kept without interpretation")
    func laterKinds() throws {
        let later = house.forged(.fact(.filled { $0.lamport = 6 }))
        #expect(try FactCodec.decode(later, newsroom: house.newsroom).body == .unknown)
        let role = Byline_V1_Fact.filled {
            $0.invite.role = .UNRECOGNIZED(77)
        }
        #expect(
            try FactCodec.decode(house.forged(.fact(role)), newsroom: house.newsroom).body
                == .unknown)
    }

    @Test("Invites with no uses, too many uses, no role or an invalid key are rejected")
    func badInvites() throws {
        let good = Byline_V1_Fact.filled {
            $0.invite.role = .editor
            $0.invite.uses = 1
            $0.invite.inviteKey = house.members[2].member.field
        }
        var bad = [good, good, good, good]
        bad[0].invite.uses = 0
        bad[1].invite.uses = 1_025
        bad[2].invite.role = .unspecified
        bad[3].invite.inviteKey = .init()
        for field in bad {
            #expect(throws: WireError.malformed) {
                try FactCodec.decode(house.forged(.fact(field)), newsroom: house.newsroom)
            }
        }
        var smallOrder = good
        smallOrder.invite.inviteKey = Bytes32.zero.field
        #expect(throws: WireError.badKey) {
            try FactCodec.decode(house.forged(.fact(smallOrder)), newsroom: house.newsroom)
        }
    }
}
