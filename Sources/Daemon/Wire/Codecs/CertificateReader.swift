internal import NewsroomValues
internal import Replication

/// Decodes the certificates inside claims, and caches the acks that it has verified.
struct CertificateReader: Sendable {
    private let newsroom: NewsroomID
    private let verifier: any SignatureVerifier
    private var verified = BoundedCache<Bytes32, Bool>(capacity: WireLimits.verifiedAcks)

    init(newsroom: NewsroomID, verifier: any SignatureVerifier = Ed25519Verifier()) {
        self.newsroom = newsroom
        self.verifier = verifier
    }

    /// Returns the valid acks for `claim` in their encoded order, keeping each member's first. The
    /// result depends only on the bytes, not on the cache, so every node reads the same
    /// certificate.
    mutating func read(_ field: Byline_V1_Certificate, of claim: Claim) -> Certificate? {
        var members: Set<MemberID> = []
        let acks = ((try? AckCodec.acks(in: field, of: claim, in: newsroom)) ?? []).filter { ack in
            (try? verify(ack)) != nil && members.insert(ack.member).inserted
        }
        return acks.isEmpty ? nil : Certificate(acks)
    }

    /// Verifies the ack's signature, and caches a successful result.
    mutating func verify(_ ack: Ack) throws(WireError) {
        let digest = Bytes32(sha256: ack.statement.content + ack.statement.signature)
        guard verified.value(for: digest) == nil else { return }
        try verifier.verify(ack.statement.signature, over: ack.statement.content, by: ack.member)
        verified.insert(true, for: digest)
    }
}
