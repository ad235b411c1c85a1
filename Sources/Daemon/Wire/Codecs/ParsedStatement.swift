internal import FoundationEssentials
internal import NewsroomValues
internal import Replication

/// A signed statement that is parsed but not yet verified. Parsing is enough to recognize a known
/// statement, which needs no verification.
struct ParsedStatement {
    let statement: SignedStatement
    /// The claimed signer.
    let member: MemberID
    /// The statement's body.
    var kind: Byline_V1_Statement.OneOf_Kind
    /// Whether the statement itself has fields of a later version.
    let hasUnknownFields: Bool
    /// The newsroom id in the signed content.
    let newsroom: Data
    /// The bytes by which a format 1 statement may exceed the size limit.
    var extraBytes = 0

    /// Parses a statement.
    ///
    /// - Throws: `unknownVersion` if its kind was added by a later version.
    init(_ statement: SignedStatement) throws(WireError) {
        guard statement.signature.count == WireLimits.signatureBytes else { throw .malformed }
        let parsed = try Byline_V1_Statement(wireBytes: statement.content)
        self.statement = statement
        member = try MemberID(field: parsed.member)
        guard let kind = parsed.kind else {
            throw parsed.hasUnknownFields ? .unknownVersion : .malformed
        }
        self.kind = kind
        hasUnknownFields = parsed.hasUnknownFields
        newsroom = parsed.newsroom
    }

    init(_ statement: SignedStatement, in newsroom: NewsroomID) throws(WireError) {
        try self.init(statement)
        try require(newsroom)
    }

    func require(_ newsroom: NewsroomID) throws(WireError) {
        guard self.newsroom == newsroom.field else { throw .otherNewsroom }
    }

    /// Whether the statement has no newsroom id, which is valid only for a genesis.
    var hasNoNewsroomID: Bool { newsroom.isEmpty }

    /// Throws `tooLarge` if the content, excluding a certificate's votes, exceeds the size limit.
    func requirePlainSize(besides voteBytes: Int = 0) throws(WireError) {
        try requireSize(WireLimits.plainStatementBytes + voteBytes + extraBytes)
    }

    func requireSize(_ limit: Int) throws(WireError) {
        guard statement.content.count <= limit else { throw .tooLarge }
    }

    /// Throws `badKey` or `badSignature` unless `member` signed the content.
    func verify(by verifier: some SignatureVerifier = Ed25519Verifier()) throws(WireError) {
        try verifier.verify(statement.signature, over: statement.content, by: member)
    }
}

/// Returns the encoded content of a statement, ready to be signed.
func statementContent(
    newsroom: NewsroomID?, member: MemberID, kind: Byline_V1_Statement.OneOf_Kind,
    format1ID: Bytes32? = nil
) -> [UInt8] {
    Byline_V1_Statement.filled {
        $0.newsroom = format1ID?.field ?? newsroom?.field ?? Data()
        $0.member = member.field
        $0.kind = kind
    }.wireBytes
}
