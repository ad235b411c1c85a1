internal import Newsroom
internal import Replication

/// Reads the certificates inside claims, and remembers which acks it has verified.
struct CertificateReader: Sendable {
    private let newsroom: NewsroomID
    private let verifier: any SignatureVerifier
    private var verified = BoundedCache<Bytes32, Bool>(capacity: WireLimits.verifiedAcks)

    init(newsroom: NewsroomID, verifier: any SignatureVerifier = Ed25519Verifier()) {
        self.newsroom = newsroom
        self.verifier = verifier
    }

    /// The valid acks of `claim` in `field`, in their order, the first of each member. Nothing but
    /// the bytes decides that: so every node reads the same certificate, whatever came before.
    mutating func read(_ field: Byline_V1_Certificate, of claim: Claim) -> Certificate? {
        var members: Set<MemberID> = []
        let acks = ((try? AckCodec.acks(in: field, of: claim, in: newsroom)) ?? []).filter { ack in
            (try? verify(ack)) != nil && members.insert(ack.member).inserted
        }
        return acks.isEmpty ? nil : Certificate(acks)
    }

    /// Throws unless the member signed this ack. The result is remembered if it did.
    mutating func verify(_ ack: Ack) throws(WireError) {
        let digest = Bytes32(sha256: ack.statement.content + ack.statement.signature)
        guard verified.value(for: digest) == nil else { return }
        try verifier.verify(ack.statement.signature, over: ack.statement.content, by: ack.member)
        verified.insert(true, for: digest)
    }
}
