import FoundationEssentials
import Newsroom
import Replication
import Synchronization
import Testing

@testable import Wire

@Suite("Certificates")
struct CertificateTests {
    let house: House
    let claim: Claim

    init() throws {
        house = try House()
        claim = try house.claim()
    }

    @Test("Only the forged ack is dropped from a certificate")
    func forgedAck() throws {
        let good = [house.ack(claim, by: 0), house.ack(claim, by: 2)]
        let forged = resigned(house.ack(claim, by: 1), { $0.withBadSignature })
        #expect(try certificate(of: [good[0], forged, good[1]]) == Certificate(good))
    }

    @Test("An ack of another claim or newsroom, or a duplicate ack, is dropped")
    func misplacedAcks() throws {
        let good = house.ack(claim, by: 0)
        let otherClaim = house.ack(try house.claim(at: 5_001), by: 1)
        let otherNewsroom = try House(seed: 2).ack(claim, by: 1)
        let second = house.signer(0).signAck(
            article: claim.article, term: claim.term, claim: claim.id, rosterDigest: .zero,
            rosterSize: 5)
        let beacon = resigned(good) { _ in house.beacon().statement }
        #expect(
            try certificate(of: [otherClaim, otherNewsroom, beacon, good, second, good])
                == Certificate([good]))
    }

    @Test("An ack whose bytes cannot be reconstructed from a certificate is rejected")
    func uncanonicalAck() throws {
        let kind = try ParsedStatement(house.ack(claim, by: 0).statement).kind
        func decode(appending bytes: [UInt8]) throws {
            let ack = house.forged(kind, appending: bytes)
            _ = try house.decode(Byline_V1_Envelope.filled { $0.acks.acks = [ack.field] }.wireBytes)
        }
        try decode(appending: [])
        // Repeats the ack's own field, with an empty value.
        #expect(throws: WireError.malformed) { try decode(appending: [0x2a, 0x00]) }
    }

    @Test("A certificate is discarded if its claim or roster is changed, or it is truncated")
    func movedVotes() throws {
        var reader = CertificateReader(newsroom: house.newsroom)
        let good = try field(of: [house.ack(claim, by: 0), house.ack(claim, by: 1)])
        #expect(reader.read(good, of: claim)?.acks.count == 2)
        #expect(reader.read(good, of: try house.claim(at: 5_001)) == nil)
        let changes: [(inout Byline_V1_Certificate) -> Void] = [
            { $0.rosterSize = 2 }, { $0.rosterSize = 0 }, { $0.rosterDigest = Data(count: 32) },
            { $0.rosterDigest = Data() }, { $0.votes.removeLast() },
        ]
        for change in changes {
            var field = good
            change(&field)
            #expect(reader.read(field, of: claim) == nil)
        }
    }

    @Test("A certificate without a valid ack is discarded")
    func emptyCertificate() throws {
        let forged = resigned(house.ack(claim, by: 1), { $0.withBadSignature })
        #expect(try certificate(of: [forged]) == nil)
    }

    @Test("The verification cache does not change the decoded result")
    func independentOfMemory() throws {
        let good = house.ack(claim, by: 0)
        let forged = resigned(good, { $0.withBadSignature })
        let bytes = MessageCodec.encode(.entries([entry(with: [forged])]))
        var fresh = MessageCodec(newsroom: house.newsroom)
        var warm = MessageCodec(newsroom: house.newsroom)
        _ = try warm.decode(MessageCodec.encode(.acks([good])))
        _ = try warm.decode(
            MessageCodec.encode(.entries([entry(with: [good])])))
        #expect(
            try fresh.decode(bytes)
                == warm.decode(bytes))
    }

    @Test("An ack is verified once, whether it first arrives alone or in a certificate")
    func remembered() throws {
        let verifier = CountingVerifier()
        var reader = CertificateReader(newsroom: house.newsroom, verifier: verifier)
        let acks = [house.ack(claim, by: 0), house.ack(claim, by: 1)]
        try reader.verify(acks[0])
        #expect(verifier.count.withLock { $0 } == 1)
        let field = try field(of: acks)
        for _ in 0..<3 {
            #expect(reader.read(field, of: claim) == Certificate(acks))
        }
        #expect(verifier.count.withLock { $0 } == 2)
    }

    @Test("A non-member's claim is rejected before its certificate is checked")
    func strangersCertificate() throws {
        let entry = entry(with: [house.ack(claim, by: 0)])
        let altered = NewsroomEntry(
            member: entry.member, instance: entry.instance, version: entry.version,
            lamport: entry.lamport, key: entry.key,
            payload: NewsroomPayload(
                body: entry.payload.body, statement: entry.payload.statement.withBadSignature),
            census: entry.census)
        #expect(throws: WireError.badSignature) {
            try house.decode(MessageCodec.encode(.entries([altered])))
        }
    }

    @Test("A claim with a majority of thirteen voters fits into one datagram")
    func certifiedDatagram() {
        let entry = entry(with: Array(repeating: house.ack(claim, by: 0), count: 7))
        #expect(MessageCodec.datagrams(for: .entries([entry])).count == 1)
    }

    @Test("The largest claim fits into one frame")
    func largestClaim() throws {
        var random = SplitMix64(seed: 8)
        let article = try ArticleID(String(repeating: "a", count: NewsroomLimits.articleBytes))
        let author = MemberID(.random(using: &random))
        var largest = try Largest.claim(article: article, by: author)
        let acks = (0..<NewsroomLimits.certificateAcks).map { _ in
            Signer(
                replaying: RecordedKey(), member: MemberID(.random(using: &random)),
                newsroom: house.newsroom
            )
            .signAck(
                article: article, term: largest.term, claim: largest.id,
                rosterDigest: .zero, rosterSize: NewsroomLimits.members)
        }
        largest.certificate = Certificate(acks)
        let entry = Largest.entry(largest, newsroom: house.newsroom)
        let delta = NewsroomDelta(
            member: author, instance: entry.instance, from: Version(.max - 1), upTo: Version(.max),
            entries: [entry])
        #expect(MessageCodec.encode(.deltas([delta])).count <= NewsroomLimits.frameBytes)
        #expect(MessageCodec.frames(for: .deltas([delta])).count == 1)
        // The size is accepted; only the all-zero signature is rejected.
        #expect(throws: WireError.badSignature) {
            try house.decode(MessageCodec.encode(.deltas([delta])))
        }
    }

    @Test("A cache stays within its capacity and keeps recently used entries")
    func boundedCache() {
        var cache = BoundedCache<Int, Int>(capacity: 10)
        for number in 0..<1_000 {
            cache.insert(number, for: number)
            #expect(cache.value(for: number) == number)
            #expect(number < 1 || cache.value(for: number - 1) == number - 1)
            #expect(cache.count <= 10)
        }
        #expect(cache.value(for: 1) == nil)
    }

    private func field(of acks: [Ack]) throws -> Byline_V1_Certificate {
        EntryCodec.certificate(of: try ParsedStatement(entry(with: acks).payload.statement))
    }

    private func entry(with acks: [Ack]) -> NewsroomEntry {
        var certified = claim
        certified.certificate = Certificate(acks)
        return house.entry(certified)
    }

    private func certificate(of acks: [Ack]) throws -> Certificate? {
        let decoded = try house.decode(MessageCodec.encode(.entries([entry(with: acks)])))
        guard case .entries(let entries) = decoded,
            case .claim(let claim) = try #require(entries.first).payload.body
        else { return nil }
        return claim.certificate
    }

    private func resigned(_ ack: Ack, _ change: (SignedStatement) -> SignedStatement) -> Ack {
        Ack(
            member: ack.member, article: ack.article, term: ack.term, claim: ack.claim,
            rosterDigest: ack.rosterDigest, rosterSize: ack.rosterSize,
            statement: change(ack.statement))
    }
}

/// Values at their size limits.
enum Largest {
    static let instance = Instance(start: .max, nonce: .max)
    static let census = Census(count: .max, sum: .max)

    static func claim(
        article: ArticleID, by member: MemberID, supersedes: Int = NewsroomLimits.supersedes
    ) throws -> Claim {
        Claim(
            article: article, id: StampID(lamport: .max, member: member),
            term: Term(clamping: .max),
            supersedes: Array(repeating: StampID(lamport: .max, member: member), count: supersedes),
            metadata: ClaimMetadata(
                desk: try text(VocabularyLimits.deskBytes),
                title: try text(NewsroomLimits.titleBytes), note: try text(NewsroomLimits.noteBytes)
            ),
            since: WallTime(millisecondsSinceEpoch: -1))
    }

    static func entry(_ claim: Claim, newsroom: NewsroomID) -> NewsroomEntry {
        Signer(replaying: RecordedKey(), member: claim.member, newsroom: newsroom).sign(
            .claim(claim), key: .claim(claim.article), instance: instance,
            version: Version(.max), lamport: .max, census: census)
    }

    private static func text(_ bytes: Int) throws -> Text {
        try Text(String(repeating: "t", count: bytes), limit: bytes)
    }
}

private final class CountingVerifier: SignatureVerifier {
    let count = Mutex(0)

    func verify(
        _ signature: [UInt8], over content: [UInt8], by member: MemberID
    ) throws(WireError) {
        count.withLock { $0 += 1 }
        try Ed25519Verifier().verify(signature, over: content, by: member)
    }
}
