import Crypto
import Foundation
import Replication
import Testing

@testable import Newsroom
@testable import NewsroomMembership
@testable import NewsroomValues
@testable import Wire

/// The test vectors of the peer protocol.
struct ProtocolVectors {
    /// The file's values, by name.
    let values: [String: String]

    /// The names of the values that are given rather than computed.
    static let inputs: Set = [
        "founder_seed", "member_seed", "invite_seed", "secret", "genesis", "genesis_signature",
        "key_box",
    ]

    /// Reads the `name = value` lines of protocol-vectors.txt.
    init() throws {
        let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent(
                "../../../Sources/Documentation/contributor/protocol-vectors.txt")
        let text = try String(contentsOf: file, encoding: .utf8)
        var values: [String: String] = [:]
        for line in text.split(separator: "\n") where !line.hasPrefix("#") {
            let parts = line.components(separatedBy: " = ")
            try #require(parts.count == 2 && values[parts[0]] == nil, "\(line)")
            values[parts[0]] = parts[1]
        }
        self.values = values
    }

    func bytes(_ name: String) throws -> [UInt8] {
        let digits = Array(try #require(values[name], "\(name) is missing"))
        return try stride(from: 0, to: digits.count, by: 2).map {
            try #require(UInt8(String(digits[$0...].prefix(2)), radix: 16))
        }
    }
}

/// The newsroom that the vectors describe.
struct ProtocolVectorNewsroom {
    let founder: Identity
    let member: Identity
    let genesis: Fact
    let id: NewsroomID
    let code: JoinCode
    let key: NewsroomKey
    let instance = Instance(start: LamportStamp(clamping: 3), nonce: 0x0102_0304_0506_0708)

    init(_ vectors: ProtocolVectors) throws {
        founder = try Identity(seed: vectors.bytes("founder_seed"))
        member = try Identity(seed: vectors.bytes("member_seed"))
        let statement = SignedStatement(
            content: try vectors.bytes("genesis"),
            signature: try vectors.bytes("genesis_signature"))
        genesis = try FactCodec.decode(statement, newsroom: nil)
        id = NewsroomID(of: genesis.id)
        code = JoinCode(newsroom: id, secret: InviteSecret(seed: try vectors.bytes("invite_seed")))
        key = NewsroomKey(generation: 1, secret: try #require(Bytes32(vectors.bytes("secret"))))
    }

    var signer: Signer { Signer(identity: member, newsroom: id, redeeming: code.secret) }

    /// Returns every computed vector, in the order of the file.
    func computed() throws -> [(name: String, value: String)] {
        try keys() + statements()
    }

    private func keys() throws -> [(name: String, value: String)] {
        func derived(_ label: String) -> String {
            multicastKey(key, newsroom: id, member: member.member, instance: instance, use: label)
                .withUnsafeBytes { Array($0) }.hex
        }
        let tag = Hello.tag(of: id, from: member.member, to: founder.member, hash: signer.hash)
        return [
            ("founder_key", founder.member.description),
            ("member_key", member.member.description),
            ("sealing_key", member.sealingKey.hex),
            ("newsroom_id", id.description),
            ("newsroom_tag", NewsroomTag(id).description),
            ("member_tag", MemberTag(member.member, in: id).description),
            ("invite_code", code.text),
            ("invite_key", code.secret.key(in: id).hex),
            ("hello_tag", tag.hex),
            ("invite_proof", try #require(signer.proveInvite(over: tag)).signature.hex),
            ("packet_key", derived("byline multicast")),
            ("nonce_key", derived("byline nonce")),
        ]
    }

    private func statements() throws -> [(name: String, value: String)] {
        let admin = Signer(identity: founder, newsroom: id)
        let invite = admin.sign(
            .invite(
                code.invite(by: founder.member, until: WallTime(millisecondsSinceEpoch: 2_000))),
            lamport: LamportStamp(clamping: 1))
        let joining = Redemption(
            invite: invite.id, inviteKey: code.secret.key(in: id),
            names: Names(editor: try Text("Bo", limit: 8), device: try Text("pc", limit: 8)),
            redeemed: WallTime(millisecondsSinceEpoch: 1_000), sealingKey: member.sealingKey)
        let redemption = signer.sign(.member(joining), lamport: LamportStamp(clamping: 2))
        var facts = FactSet(newsroom: id)
        _ = facts.merge([genesis, invite, redemption], hash: signer.hash)
        try #require(facts.roster.includes(member.member))

        let claim = Claim(
            article: try ArticleID("budget"),
            id: StampID(lamport: LamportStamp(clamping: 5), member: member.member),
            term: Term(clamping: 1), since: WallTime(millisecondsSinceEpoch: 1_500))
        let presence = signer.sign(
            .presence(Presence(base: Version(1))), key: .presence, instance: instance,
            version: Version(1), lamport: LamportStamp(clamping: 4),
            census: Census(count: 1, sum: 1))
        let entry = signer.sign(
            .claim(claim), key: .claim(claim.article), instance: instance, version: Version(2),
            lamport: claim.id.lamport, census: Census(count: 2, sum: 3))
        var replica = NewsroomReplica()
        for written in [presence, entry] { _ = replica.merge(written) }
        let ack = admin.signAck(
            article: claim.article, term: claim.term, claim: claim.id,
            rosterDigest: genesis.id.digest, rosterSize: 1)
        let sealer = Sealer(newsroom: id, member: member.member, instance: instance, key: key)
        let request = MessageCodec.encode(.beaconRequest([founder.member], follows: true))

        let signed = [
            ("invite", invite.statement), ("redemption", redemption.statement),
            ("presence", presence.payload.statement), ("claim", entry.payload.statement),
            ("ack", ack.statement),
        ]
        return try signed.flatMap { [($0, $1.content.hex), ($0 + "_signature", $1.signature.hex)] }
            + [
                ("claim_id", claim.id.description),
                ("packet", sealer.seal(MessageCodec.encode(.entries([entry]))).hex),
                ("frame", (UInt32(request.count).bigEndianBytes + request).hex),
                ("facts_digest", facts.digest.hex),
                ("content", #require(replica.digest.members[member.member]).content.hex),
                ("digest_hint", facts.digest.mixed(into: replica.mark).hex),
            ]
    }
}
