internal import FoundationEssentials
package import NewsroomValues
package import Replication

// Format 1 statements sign all 32 bytes of the genesis digest, and later formats sign the first 16.
// The statements cannot be signed again, so facts and journals store them unchanged.

extension ParsedStatement {
    /// Returns the 32-byte newsroom id if this is a format 1 statement of `newsroom`, otherwise
    /// nil.
    func format1ID(in newsroom: NewsroomID) -> Bytes32? { newsroom.format1ID(self.newsroom) }

    /// Parses a stored entry of any format, and converts a format 1 claim to the current format.
    init(kept statement: SignedStatement, in newsroom: NewsroomID) throws(WireError) {
        try self.init(statement)
        guard format1ID(in: newsroom) != nil else {
            try require(newsroom)
            return
        }
        guard case .entry(var entry) = kind, case .claim = entry.body else { throw .malformed }
        let acks = try Byline_V1_Format1Statement(wireBytes: statement.content).entry.claim.acks
        entry.claim = try entry.claim.upgraded(acks: acks, of: member)
        kind = .entry(entry)
        extraBytes = acks.count * WireLimits.format1AckBytes
    }
}

extension NewsroomID {
    /// Returns `field` if it is this newsroom's format 1 id, otherwise nil.
    func format1ID(_ field: Data) -> Bytes32? {
        guard field.count == Bytes32.count, field.starts(with: bytes) else { return nil }
        return Bytes32(field)
    }
}

extension Byline_V1_Fact {
    /// Whether format 1 daemons created facts of this kind. They had no command to promote or
    /// remove a member.
    var isKindOfFormat1: Bool {
        switch body {
        case .invite, .member: true
        default: false
        }
    }
}

extension ClaimCodec {
    /// Converts a stored format 1 claim of `member` to the current encoding.
    ///
    /// - Throws: `malformed`, `tooMany`.
    package static func upgradingFormat1(
        _ bytes: [UInt8], member: MemberID, policy: LockPolicy
    ) throws(WireError) -> [UInt8] {
        let acks = try Byline_V1_Format1Claim(wireBytes: bytes).acks
        var claim = try Byline_V1_Claim(wireBytes: bytes).upgraded(acks: acks, of: member)
        switch policy {
        case .advisory: claim.clearCertificate()
        case .quorum: claim.established = false
        }
        return claim.wireBytes
    }
}

extension Byline_V1_Claim {
    /// Returns this format 1 claim with its acks converted to the current fields.
    fileprivate func upgraded(
        acks: [Byline_V1_Signed], of member: MemberID
    ) throws(WireError) -> Byline_V1_Claim {
        guard acks.count <= NewsroomLimits.certificateAcks else { throw .tooMany }
        var claim = self
        claim.clearCertificate()
        // In format 1, a claim that superseded another member's claim always won, like a take-over.
        claim.takeover = supersedes.contains { $0.member != member.field }
        var certificate = Byline_V1_Certificate()
        for signed in acks {
            let parsed = try ParsedStatement(SignedStatement(field: signed))
            guard case .ack(let ack) = parsed.kind else { throw .malformed }
            certificate.format1Newsroom = parsed.newsroom
            certificate.rosterDigest = ack.rosterDigest
            certificate.rosterSize = ack.rosterSize
            certificate.votes += parsed.member.field + signed.signature
        }
        guard !acks.isEmpty else { return claim }
        claim.certificate = certificate
        claim.established = !released && pastTerm == 0
        return claim
    }
}
