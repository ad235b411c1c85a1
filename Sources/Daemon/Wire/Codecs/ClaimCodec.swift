internal import FoundationEssentials
public import NewsroomValues
public import Replication

/// Encodes and decodes claims, for storage and inside entries.
public enum ClaimCodec {
    /// Encodes a claim with its certificate. The encoding does not include the claimant.
    public static func encode(_ claim: Claim) -> [UInt8] {
        field(claim).wireBytes
    }

    /// Decodes a claim made by `member`.
    ///
    /// The certificate's acks are not verified here. They were verified on arrival, and every peer
    /// that receives the claim verifies them again.
    ///
    /// - Throws: `malformed`, `badText`, `tooMany`.
    public static func decode(
        _ bytes: [UInt8], member: MemberID, in newsroom: NewsroomID
    ) throws(WireError) -> Claim {
        let field = try Byline_V1_Claim(wireBytes: bytes)
        var claim = try value(of: field, member: member)
        let acks = try AckCodec.acks(in: field.certificate, of: claim.certified, in: newsroom)
        claim.certificate = acks.isEmpty ? nil : Certificate(acks)
        return claim
    }

    static func field(_ claim: Claim) -> Byline_V1_Claim {
        .filled {
            $0.article = claim.article.description
            $0.term = claim.term.number
            $0.lamport = claim.id.lamport.value
            $0.supersedes = claim.supersedes.map(\.field)
            $0.released = !claim.isHeld
            if let certificate = AckCodec.certificate(of: claim) { $0.certificate = certificate }
            $0.set(claim.metadata)
            $0.since = claim.since.millisecondsSinceEpoch
            $0.pastTerm = claim.past?.term.number ?? 0
            $0.pastLamport = claim.past?.lamport.value ?? 0
            $0.offeredTo = claim.offer?.member.field ?? Data()
            $0.offeredWish = claim.offer?.waitID?.value ?? 0
            $0.reason = claim.reason?.description ?? ""
            if let revision = claim.revision { $0.revision = revision.field }
            $0.takeover = claim.isTakeover
            $0.established = claim.isEstablished
            $0.context = Data(claim.context ?? [])
            if let changes = claim.changes { $0.changes = changes.field }
            $0.yielded = claim.yielded?.value ?? 0
            if let handover = claim.handover { $0.handover = handover.field }
            $0.handoverNote = claim.handoverNote?.description ?? ""
            $0.takesBack = claim.takesBack
            $0.clockCorrection = claim.clockCorrection?.milliseconds ?? 0
            $0.releasedAt = claim.releasedAt?.millisecondsSinceEpoch ?? 0
            $0.cutOff = claim.wasCutOff
            $0.byHand = claim.isByHand
            $0.reserved = claim.isReserved || claim.wasReserved
            if let tenure = claim.tenure {
                $0.tenure.term = tenure.term.number
                $0.tenure.lamport = tenure.lamport.value
                $0.tenure.established = tenure.established?.number ?? 0
                $0.tenure.passed = tenure.passed.map(\.field)
            }
            if let loss = claim.loss {
                $0.loss.reason = loss.reason?.rawValue ?? ""
                $0.loss.at = loss.at.millisecondsSinceEpoch
                $0.loss.winnerSince = loss.winnerSince?.millisecondsSinceEpoch ?? 0
            }
        }
    }

    /// Decodes a claim without its certificate.
    static func value(
        of field: Byline_V1_Claim, member: MemberID
    ) throws(WireError) -> Claim {
        guard field.supersedes.count <= NewsroomLimits.supersedes,
            field.certificate.votes.count <= NewsroomLimits.certificateAcks * AckCodec.voteBytes
        else { throw .tooMany }
        var claim = Claim(
            article: try ArticleID(field: field.article),
            id: StampID(lamport: try LamportStamp(field: field.lamport), member: member),
            term: try Term(field: field.term),
            supersedes: try field.supersedes.map(StampID.init(field:)),
            status: field.released ? .released : .held, past: try past(of: field),
            offer: try offer(of: field),
            metadata: try field.metadata(),
            since: WallTime(millisecondsSinceEpoch: field.since),
            reason: try .optional(field: field.reason, limit: NewsroomLimits.reasonBytes),
            revision: field.hasRevision ? try Revision(field: field.revision) : nil,
            isTakeover: field.takeover)
        claim.isEstablished = field.established
        readDetails(of: field, into: &claim)
        return claim
    }

    /// Decodes the fields that earlier versions relay unchecked. An invalid value does not
    /// invalidate the claim.
    private static func readDetails(of field: Byline_V1_Claim, into claim: inout Claim) {
        if field.hasChanges { claim.changes = Changes(field: field.changes) }
        if field.yielded > 0 { claim.yielded = LamportStamp(clamping: field.yielded) }
        if field.hasHandover { claim.handover = Handover(field: field.handover) }
        if !field.handoverNote.isEmpty {
            claim.handoverNote = try? Text(
                field: field.handoverNote, limit: NewsroomLimits.noteBytes)
        }
        if field.cutOff { claim.wasCutOff = true }
        if field.byHand { claim.isByHand = true }
        claim.isReserved = field.reserved && !field.released
        claim.wasReserved = field.reserved && field.released
        if field.hasTenure { claim.tenure = try? tenure(of: field) }
        if field.released, field.releasedAt != 0 {
            claim.releasedAt = WallTime(millisecondsSinceEpoch: field.releasedAt)
        }
        if field.takesBack { claim.takesBack = true }
        if field.clockCorrection != 0 {
            claim.clockCorrection = .milliseconds(field.clockCorrection)
        }
        if (1...NewsroomLimits.contextBytes).contains(field.context.count) {
            // If the context is invalid, drop it and keep the claim.
            claim.context = try? JSONText(checking: field.context).claimContext().bytes
        }
        if field.hasLoss, field.released {
            let since = field.loss.winnerSince
            claim.loss = Claim.Loss(
                reason: LossReason(rawValue: field.loss.reason),
                at: WallTime(millisecondsSinceEpoch: field.loss.at),
                winnerSince: since == 0 ? nil : WallTime(millisecondsSinceEpoch: since))
        }
    }

    /// Decodes the tenure, which cannot have begun after its claim. Terms start at 1.
    private static func tenure(of claim: Byline_V1_Claim) throws(WireError) -> Claim.Tenure {
        let field = claim.tenure
        guard field.term > 0, max(field.term, field.established) <= claim.term,
            field.lamport <= claim.lamport,
            field.passed.count + claim.supersedes.count <= NewsroomLimits.supersedes
        else { throw .malformed }
        return Claim.Tenure(
            term: try Term(field: field.term), lamport: try LamportStamp(field: field.lamport),
            established: field.established == 0 ? nil : try Term(field: field.established),
            passed: try field.passed.map(StampID.init(field:)))
    }

    /// Decodes the offer, which only a released claim may carry. Stamps start at 1, so 0 means
    /// none.
    private static func offer(of field: Byline_V1_Claim) throws(WireError) -> Offer? {
        guard !field.offeredTo.isEmpty else { return nil }
        guard field.released else { throw .malformed }
        return Offer(
            to: try MemberID(field: field.offeredTo),
            waitID: field.offeredWish == 0 ? nil : try LamportStamp(field: field.offeredWish))
    }

    /// Decodes the past claim. Terms start at 1, so 0 means none.
    private static func past(of field: Byline_V1_Claim) throws(WireError) -> PastClaim? {
        guard field.pastTerm > 0 else { return nil }
        guard field.pastTerm <= field.term, field.pastLamport < field.lamport else {
            throw .malformed
        }
        return PastClaim(
            lamport: try LamportStamp(field: field.pastLamport),
            term: try Term(field: field.pastTerm))
    }
}
