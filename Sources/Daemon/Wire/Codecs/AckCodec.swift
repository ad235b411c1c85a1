internal import FoundationEssentials
internal import NewsroomValues
internal import Replication

/// Encodes and decodes acks, both as single statements and inside certificates.
enum AckCodec {
    /// The size of one ack in a certificate: the member's key and the signature.
    static let voteBytes = Bytes32.count + WireLimits.signatureBytes

    static func kind(
        article: ArticleID, term: Term, claim: StampID, rosterDigest: Bytes32, rosterSize: Int
    ) -> Byline_V1_Statement.OneOf_Kind {
        .ack(
            .filled {
                $0.article = article.description
                $0.term = term.number
                $0.claim = claim.field
                $0.rosterDigest = rosterDigest.field
                $0.rosterSize = UInt32(clamping: rosterSize)
            })
    }

    /// Decodes an ack without verifying its signature. The content must equal the bytes that
    /// readers rebuild from a certificate. Otherwise the claimant would count a majority that no
    /// other node can verify.
    ///
    /// - Throws: `unknownVersion` if the ack has fields of a later version, which a certificate
    ///   cannot carry.
    static func value(of parsed: ParsedStatement, in newsroom: NewsroomID) throws(WireError) -> Ack
    {
        guard case .ack(let field) = parsed.kind, field.hasClaim else { throw .malformed }
        let ack = Ack(
            member: parsed.member, article: try ArticleID(field: field.article),
            term: try Term(field: field.term), claim: try StampID(field: field.claim),
            rosterDigest: try Bytes32(field: field.rosterDigest),
            rosterSize: try rosterSize(field.rosterSize), statement: parsed.statement)
        let kind = kind(
            article: ack.article, term: ack.term, claim: ack.claim, rosterDigest: ack.rosterDigest,
            rosterSize: ack.rosterSize)
        let canonical = statementContent(newsroom: newsroom, member: ack.member, kind: kind)
        guard canonical == parsed.statement.content else {
            let isLater =
                parsed.hasUnknownFields || field.hasUnknownFields || field.claim.hasUnknownFields
            throw isLater ? .unknownVersion : .malformed
        }
        return ack
    }

    /// Encodes a claim's certificate, or returns nil if it has none. Omits acks for another claim,
    /// and acks whose roster differs from the first ack's, because the format cannot represent
    /// them.
    static func certificate(of claim: Claim) -> Byline_V1_Certificate? {
        guard let acks = claim.certificate?.acks.filter({ $0.acknowledges(claim.certified) }),
            let first = acks.first
        else { return nil }
        let alike = acks.filter {
            $0.rosterDigest == first.rosterDigest && $0.rosterSize == first.rosterSize
                && $0.format1Newsroom == first.format1Newsroom
        }
        return .filled {
            $0.rosterDigest = first.rosterDigest.field
            $0.rosterSize = UInt32(clamping: first.rosterSize)
            $0.format1Newsroom = first.format1Newsroom?.field ?? Data()
            $0.votes = Data(alike.flatMap { $0.member.key.bytes + $0.statement.signature })
        }
    }

    /// Rebuilds the acks for `claim` from a certificate, without verifying them.
    static func acks(
        in field: Byline_V1_Certificate, of claim: Claim, in newsroom: NewsroomID
    ) throws(WireError) -> [Ack] {
        let votes = field.votes
        guard !votes.isEmpty else { return [] }
        guard votes.count.isMultiple(of: voteBytes) else { throw .malformed }
        let digest = try Bytes32(field: field.rosterDigest)
        let size = try rosterSize(field.rosterSize)
        let format1ID = newsroom.format1ID(field.format1Newsroom)
        let kind = kind(
            article: claim.article, term: claim.term, claim: claim.id, rosterDigest: digest,
            rosterSize: size)
        return try stride(from: 0, to: votes.count, by: voteBytes).map { start throws(WireError) in
            let vote = votes.dropFirst(start).prefix(voteBytes)
            let member = try MemberID(field: vote.prefix(Bytes32.count))
            var ack = Ack(
                member: member, article: claim.article, term: claim.term, claim: claim.id,
                rosterDigest: digest, rosterSize: size,
                statement: SignedStatement(
                    content: statementContent(
                        newsroom: newsroom, member: member, kind: kind, format1ID: format1ID),
                    signature: Array(vote.dropFirst(Bytes32.count))))
            ack.format1Newsroom = format1ID
            return ack
        }
    }

    private static func rosterSize(_ field: UInt32) throws(WireError) -> Int {
        guard (1...UInt32(NewsroomLimits.members)).contains(field) else { throw .malformed }
        return Int(field)
    }
}
