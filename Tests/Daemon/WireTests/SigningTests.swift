import Foundation
import Newsroom
import Replication
import Synchronization
import Testing

@testable import Wire

@Suite("Signing")
struct SigningTests {
    let house: House

    init() throws {
        house = try House()
    }

    @Test("The same key and value always give the same bytes and signature")
    func deterministic() throws {
        let again = try House()
        #expect(try house.messages() == again.messages())
        #expect(house.joinCode().text == again.joinCode().text)
        #expect(house.founded.recovery == again.founded.recovery)
    }

    @Test("A signer without the key produces the same contents without a signature")
    func unsigned() throws {
        let claim = try house.claim()
        let signed = house.entry(claim)
        let replayed = Signer(
            replaying: RecordedKey(), member: house.members[0].member, newsroom: house.newsroom
        )
        .sign(
            .claim(claim), key: .claim(claim.article), instance: house.instance,
            version: Version(1), lamport: claim.id.lamport)
        #expect(replayed.payload.statement.content == signed.payload.statement.content)
        #expect(replayed.payload.statement.signature == [UInt8](repeating: 0, count: 64))
        #expect(throws: WireError.badSignature) {
            try house.decode(MessageCodec.encode(.entries([replayed])))
        }
    }

    @Test("A replay without the private key repeats only recorded signatures and decryptions")
    func recorded() throws {
        let member = house.members[0]
        let secret = Bytes32(sha256: [1])
        let sealed = try #require(
            HPKESealing().seal(
                secret,
                context: keyContext(
                    newsroom: house.newsroom, author: member.member, generation: 2,
                    recipient: member.member),
                to: member.sealingKey))
        let box = KeyBox(member: member.member, sealed: sealed)
        func use(_ signer: Signer, at lamport: UInt64 = 8) -> Fact {
            let key = signer.openKey(box, generation: 2, by: member.member)
            #expect(key?.commitment == Bytes32(sha256: secret.bytes))
            #expect(signer.openKey(box, generation: 3, by: member.member) == nil)
            return signer.sign(
                .grant(Grant(member: member.member)), lamport: LamportStamp(clamping: lamport))
        }
        let uses = Mutex<[KeyUse]>([])
        let signed = use(
            Signer(recording: house.signer(0)) { use in uses.withLock { $0.append(use) } })
        #expect(signed == use(house.signer(0)))

        let text = try JSONEncoder().encode(uses.withLock { $0 })
        let read = try JSONDecoder().decode([KeyUse].self, from: text)
        let key = RecordedKey()
        let replaying = Signer(replaying: key, member: member.member, newsroom: house.newsroom)
        try key.replay(read) { #expect(use(replaying) == signed) }
        #expect(throws: RecordedKey.Divergence.self) {
            try key.replay(read) { _ = use(replaying, at: 9) }
        }
        #expect(throws: RecordedKey.Divergence.self) { try key.replay(read) {} }
    }

    @Test("An invite is accepted from its author, and rejected if another member signs a copy")
    func facts() throws {
        let invite = house.joinCode().invite(
            by: house.members[0].member, as: .admin, until: WallTime(millisecondsSinceEpoch: 9),
            uses: 3)
        let fact = house.signer(0).sign(.invite(invite), lamport: LamportStamp(clamping: 8))
        #expect(try FactCodec.decode(fact.statement, newsroom: house.newsroom) == fact)
        let copied = house.signer(1).sign(.invite(invite), lamport: LamportStamp(clamping: 8))
        #expect(throws: WireError.badSignature, "whoever copies it has not the invite's key") {
            try FactCodec.decode(copied.statement, newsroom: house.newsroom)
        }
    }

    @Test("A key is restored from its seed, and seeds of other sizes are rejected")
    func seeds() throws {
        let identity = Identity()
        #expect(try Identity(seed: identity.seed).member == identity.member)
        #expect(identity.member != Identity().member)
        for count in [0, 31, 33, 64] {
            #expect(throws: WireError.badKey) {
                try Identity(seed: [UInt8](repeating: 1, count: count))
            }
        }
    }

    @Test("The signature matches the first test vector of RFC 8032")
    func rfc8032() throws {
        let seed = try #require(
            Bytes32(hex: "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60"))
        let identity = try Identity(seed: seed.bytes)
        #expect(
            identity.member.description
                == "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a")
        let signature = identity.signature(over: [])
        #expect(Array(signature.prefix(4)) == [0xe5, 0x56, 0x43, 0x00])
        #expect(throws: Never.self) {
            try Ed25519Verifier().verify(signature, over: [], by: identity.member)
        }
    }

    @Test("Claims survive the storage round trip with their certificates")
    func claims() throws {
        var claim = try house.claim()
        claim.certificate = Certificate([house.ack(claim, by: 0), house.ack(claim, by: 1)])
        claim.status = .released
        let bare = Claim(
            article: house.article, id: claim.id, term: Term(clamping: 1))
        for claim in [claim, bare] {
            let read = try ClaimCodec.decode(
                ClaimCodec.encode(claim), member: claim.member, in: house.newsroom)
            #expect(read == claim)
        }
        #expect(throws: WireError.malformed) {
            try ClaimCodec.decode([0xff], member: claim.member, in: house.newsroom)
        }
        #expect(throws: WireError.badText) {
            try ClaimCodec.decode([], member: claim.member, in: house.newsroom)
        }
    }

    @Test("Every error says what to do next")
    func descriptions() {
        let errors: [String] =
            WireError.allCases.map(\.description)
            + [
                CodeError.length(3, of: 56, oddGroup: nil), .length(55, of: 56, oddGroup: "X"),
                .typo(in: []), .typo(in: ["X"]), .recovery, .invite, .newer,
            ].map(\.description)
        #expect(Set(errors).count == errors.count)
        #expect(errors.allSatisfy { $0.contains(";") })
    }

    @Test("The bytes on the wire do not change unnoticed")
    func golden() throws {
        let bytes = try house.messages().flatMap(MessageCodec.encode)
        #expect(
            Bytes32(sha256: bytes).hex
                == "f8688732c4f7b0e028610c64b86d28494c4de1f7bafaa3f22967c599828ea27d")
        let sealer = Sealer(
            newsroom: house.newsroom, member: house.members[0].member, instance: house.instance,
            key: house.founded.newsroomKey)
        let packet = try sealer.seal([1, 2, 3])
        #expect(
            Bytes32(sha256: packet).hex
                == "93041c66c5ab714feabcf789c68587101dee21e1a756c027eb65289aeb063199")
        let code = Array(house.joinCode().text.utf8)
        #expect(
            Bytes32(sha256: code).hex
                == "e82122a1828694e067537ab338aea5043da4c5c19f39f6a2b8a183481f9c29f7")
    }
}
