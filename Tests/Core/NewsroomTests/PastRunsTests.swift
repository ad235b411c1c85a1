import Replication
import Testing

@testable import Newsroom
@testable import NewsroomLog
@testable import NewsroomValues

@Suite("Claims and releases lost in a crash") struct PastRunsTests {
    private let member = MemberID(.zero)

    private func claim(_ article: String, at stamp: UInt64, isHeld: Bool = true) throws -> Claim {
        Claim(
            article: try ArticleID(article),
            id: StampID(lamport: LamportStamp(clamping: stamp), member: member),
            term: Term(clamping: 1), status: isHeld ? .held : .released)
    }

    private func log(_ claims: Claim...) -> [EntryKey: NewsroomEntry] {
        var log: [EntryKey: NewsroomEntry] = [:]
        for (index, claim) in claims.enumerated() {
            let key = EntryKey.claim(claim.article)
            log[key] = NewsroomEntry(
                member: member, instance: .lowest, version: Version(UInt64(index + 1)),
                lamport: claim.id.lamport, key: key,
                payload: NewsroomPayload(
                    body: .claim(claim), statement: SignedStatement(content: [], signature: [])),
                census: Census())
        }
        return log
    }

    @Test("A member is reminded once of claims and releases that its new run does not know")
    func aMemberIsReminded() throws {
        let last = log(
            try claim("lost", at: 3), try claim("kept", at: 4),
            try claim("released", at: 5, isHeld: false), try claim("old", at: 6, isHeld: false))
        let next = log(try claim("kept", at: 4), try claim("released", at: 5))
        var runs = PastRuns()
        runs.compare(last, with: next, of: member)
        #expect(runs.membersToRemind == [member])
        let undone = try ["lost", "released"].compactMap { last[.claim(try ArticleID($0))] }
        #expect(runs.takeReminder(for: member) == undone)
        #expect(runs == PastRuns())
    }

    @Test("A reminder of a claim lost in a crash is accepted once, unless the claim was dropped")
    func aClaimIsRecalledOnce() throws {
        let first = try claim("a", at: 1)
        let second = try claim("b", at: 2)
        var runs = PastRuns()
        #expect(runs.recall(first.id) == true)
        #expect(runs.recall(first.id) == false)
        runs.drop(through: second.id.lamport)
        #expect(runs.recall(second.id) == false)
    }

    @Test("A reminder of a claim is ignored if an earlier run already recorded its loss")
    func aNotedLossIsNoNews() throws {
        let noted = try claim("a", at: 1)
        let other = try claim("b", at: 2)
        var runs = PastRuns(notedLosses: [noted.id])
        #expect(runs.recall(noted.id) == false)
        #expect(runs.recall(other.id) == true)
    }
}
