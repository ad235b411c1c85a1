import Foundation
import Replication
import Testing

@testable import Newsroom
@testable import NewsroomClaims
@testable import NewsroomLocking
@testable import NewsroomValues
@testable import Wire

/// Verifies the test vectors of Sources/Documentation/contributor/protocol-vectors.txt.
struct ProtocolVectorTests {
    let vectors: ProtocolVectors
    let newsroom: ProtocolVectorNewsroom

    init() throws {
        vectors = try ProtocolVectors()
        newsroom = try ProtocolVectorNewsroom(vectors)
    }

    @Test func `the data file lists exactly the values that the code computes`() throws {
        let computed = try newsroom.computed()
        for (name, value) in computed { #expect(vectors.values[name] == value, "\(name)") }
        let names = vectors.values.keys.filter { !$0.hasPrefix("holder_") }
        #expect(Set(names) == ProtocolVectors.inputs.union(computed.map(\.name)))
    }

    @Test func `the published example of a founding fact has the founder as its author`() {
        #expect(newsroom.genesis.author == newsroom.founder.member)
    }

    @Test func `the published example of an encrypted newsroom key decrypts to its secret`() throws
    {
        let box = KeyBox(member: newsroom.member.member, sealed: try vectors.bytes("key_box"))
        let key = newsroom.signer.openKey(box, generation: 2, by: newsroom.founder.member)
        #expect(key?.secret == newsroom.key.secret)
    }

    @Test(arguments: [("advisory", LockPolicy.advisory), ("quorum", .quorum)])
    func `each set of claims has the listed holder`(name: String, policy: LockPolicy) throws {
        let cases = vectors.values.filter { $0.key.hasPrefix("holder_\(name)_") }
        #expect(!cases.isEmpty)
        for (label, text) in cases {
            let sides = text.components(separatedBy: " -> ")
            var contest = Contest()
            for claim in sides[0].split(separator: " ") {
                let contender = try contender(claim.split(separator: ","))
                contest.set(contender.claim.member, to: contender, under: policy.rules)
            }
            let holder = try sides.last == "free" ? nil : member(#require(sides.last))
            #expect(contest.lock?.claim.member == holder, "\(label)")
        }
    }

    private func member(_ digit: some StringProtocol) throws -> MemberID {
        MemberID(try #require(Bytes32(hex: String(repeating: String(digit), count: 64))))
    }

    /// Parses a claim's member, term, stamp and flags.
    private func contender(_ fields: [Substring]) throws -> Contender {
        let numbers = fields.compactMap { UInt64($0) }
        let isPast = fields.contains("past")
        try #require(numbers.count == (isPast ? 4 : 2))
        var claim = Claim(
            article: try ArticleID("budget"),
            id: StampID(lamport: LamportStamp(clamping: numbers[1]), member: try member(fields[0])),
            term: Term(clamping: numbers[0]),
            status: fields.contains("released") ? .released : .held)
        if isPast {
            claim.past = PastClaim(
                lamport: LamportStamp(clamping: numbers[3]), term: Term(clamping: numbers[2]))
        }
        return Contender(
            claim: claim,
            isEstablished: fields.contains("established") || fields.contains("certified"),
            isPastEstablished: isPast)
    }
}
