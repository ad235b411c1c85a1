internal import FoundationEssentials
internal import Newsroom
internal import Replication

/// A signed statement that was parsed, but not yet verified: enough to see whether it is known
/// already, which spares the verification.
struct ParsedStatement {
    let statement: SignedStatement
    /// Who is said to have signed them.
    let member: MemberID
    /// What they say.
    var kind: Byline_V1_Statement.OneOf_Kind
    /// Whether the statement itself has fields of a later version.
    let hasUnknownFields: Bool
    /// The newsroom's id as it was signed.
    let newsroom: Data
    /// By how much the content may exceed a statement's size because it is of format 1.
    var extraBytes = 0

    /// Parses a statement.
    ///
    /// - Throws: `unknownVersion` if it is of a kind of a later version.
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

    /// Whether the statement names no newsroom, as only a genesis does.
    var isOutsideNewsrooms: Bool { newsroom.isEmpty }

    /// Throws `tooLarge` if the content, without a certificate's votes, exceeds a statement's size.
    func requirePlainSize(besides voteBytes: Int = 0) throws(WireError) {
        try requireSize(WireLimits.plainStatementBytes + voteBytes + extraBytes)
    }

    func requireSize(_ limit: Int) throws(WireError) {
        guard statement.content.count <= limit else { throw .tooLarge }
    }

    /// Throws `badKey` or `badSignature` unless the member signed these bytes.
    func verify(by verifier: some SignatureVerifier = Ed25519Verifier()) throws(WireError) {
        try verifier.verify(statement.signature, over: statement.content, by: member)
    }
}

/// The content of a statement, ready to be signed.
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
