internal import FoundationEssentials
package import Newsroom
package import Replication

// Statements of format 1 sign all 32 bytes of the genesis digest, where later ones sign the first
// 16. They cannot be signed again, so facts and journals keep them as they are.

extension ParsedStatement {
    /// The id that a statement of format 1 in this newsroom signs; nil for any other statement.
    func format1ID(in newsroom: NewsroomID) -> Bytes32? { newsroom.format1ID(self.newsroom) }

    /// Parses a journal's entry of any format. A claim of format 1 is read as today's.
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
    /// `field` as this newsroom's id of format 1; nil if it is not that.
    func format1ID(_ field: Data) -> Bytes32? {
        guard field.count == Bytes32.count, field.starts(with: bytes) else { return nil }
        return Bytes32(field)
    }
}

extension Byline_V1_Fact {
    /// Whether daemons of format 1 made facts of this kind. They had no command to promote or
    /// remove.
    var isKindOfFormat1: Bool {
        switch body {
        case .invite, .member: true
        default: false
        }
    }
}

extension ClaimCodec {
    /// Today's bytes of a claim of `member` that format 1 stored.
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
    /// This claim of format 1 with the fields that stand for its acks today.
    fileprivate func upgraded(
        acks: [Byline_V1_Signed], of member: MemberID
    ) throws(WireError) -> Byline_V1_Claim {
        guard acks.count <= NewsroomLimits.certificateAcks else { throw .tooMany }
        var claim = self
        claim.clearCertificate()
        // In format 1 a claim that named another member's always prevailed, as take-overs do now.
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
