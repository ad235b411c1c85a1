import Newsroom
import Replication
import Testing

@testable import Wire

@Suite struct ClaimSizeTests {
    private func longest(_ bytes: Int) throws -> Text {
        try Text(String(repeating: "x", count: bytes), limit: bytes)
    }

    /// A larger statement would be invisible to every daemon, old or new.
    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `a claim with every field at its limit survives a round trip and fits a statement`(
        policy: LockPolicy
    )
        throws
    {
        let member = MemberID(try #require(Bytes32([UInt8](repeating: 7, count: 32))))
        let id = StampID(lamport: .max, member: member)
        let name = try longest(NewsroomLimits.revisionBytes)
        let note = try longest(NewsroomLimits.noteBytes)
        let term = Term(clamping: LamportStamp.max.value)
        let time = WallTime(millisecondsSinceEpoch: 1 << 42)
        let article = try ArticleID(String(repeating: "x", count: NewsroomLimits.articleBytes))
        var claim = Claim(
            article: article, id: id, term: term,
            supersedes: Array(
                repeating: id, count: policy == .quorum ? NewsroomLimits.supersedes : 3),
            metadata: ClaimMetadata(
                desk: try longest(64), title: try longest(NewsroomLimits.titleBytes), note: note,
                agent: try longest(NewsroomLimits.agentBytes)), since: time,
            reason: try longest(NewsroomLimits.reasonBytes),
            revision: Revision(
                name: name, member: member, at: time, position: .init(term: term, lamport: .max),
                base: .init(name: name, lamport: .max),
                run: .init(
                    id: .max,
                    origin: .init(
                        name: try longest(NewsroomLimits.revisionBytes / 2), lamport: .max),
                    originRun: .max)),
            isTakeover: true)
        claim.context = Array(
            ("\"" + String(repeating: "x", count: NewsroomLimits.contextBytes - 2) + "\"").utf8)
        claim.changes = Changes(.saved, since: time, revision: name)
        claim.handover = Handover(from: id, changes: claim.changes, note: note)
        claim.yielded = .max
        claim.takesBack = true
        claim.isByHand = true
        if policy == .advisory {
            claim.isEstablished = true
            claim.wasCutOff = true
            claim.clockCorrection = .days(-9_999)
            claim.tenure = Claim.Tenure(
                term: term, lamport: .max, established: term,
                passed: Array(repeating: id, count: NewsroomLimits.passedRivals))
        }
        #expect(try ClaimCodec.value(of: ClaimCodec.field(claim), member: member) == claim)
        // The entry adds its key, and the statement at most 160 bytes of ids and numbers.
        let size =
            ClaimCodec.encode(claim).count + EntryCodec.bytes(of: .claim(article)).count + 160
        #expect(size <= WireLimits.plainStatementBytes)
    }

    @Test func `a tenure that began after its claim is dropped, and the claim stays`() throws {
        let id = StampID(lamport: LamportStamp(clamping: 5), member: MemberID(.zero))
        let claim = Claim(article: try ArticleID("a"), id: id, term: Term(clamping: 2))
        var field = ClaimCodec.field(claim)
        field.tenure.term = 3
        field.tenure.lamport = 5
        #expect(try ClaimCodec.value(of: field, member: id.member) == claim)
    }
}
