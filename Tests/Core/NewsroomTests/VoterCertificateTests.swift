import Replication
import Testing
import Wire

@testable import Newsroom
@testable import NewsroomClaims
@testable import NewsroomLocking
@testable import NewsroomMembership

@Suite struct VoterCertificateTests {
    @Test func `only a majority of acks under the current voters certifies a claim`() throws {
        let founding = Founding.quorum
        let signers = founding.identities.map { Signer(identity: $0, newsroom: founding.newsroom) }
        func facts(_ members: Int) -> FactSet {
            var set = FactSet(newsroom: founding.newsroom)
            _ = set.merge(founding.facts(members), hash: signers[0].hash)
            return set
        }
        let claim = Claim(
            article: try ArticleID("lead"),
            id: StampID(
                lamport: LamportStamp(clamping: 900), member: founding.identities[0].member),
            term: Term(clamping: 900))
        let four = facts(4)
        let acks = signers.map { four.makeAck(claim, $0) }
        let half = Array(acks.prefix(2))
        #expect(four.isCurrent(acks[2]) && four.certifies(Certificate(half + [acks[2]]), claim))
        #expect(!four.certifies(Certificate(half), claim))
        let ofOtherVoters = facts(3).makeAck(claim, signers[2])
        let ofStranger = acks[5]
        for ack in [ofOtherVoters, ofStranger] {
            #expect(!four.isCurrent(ack) && !four.certifies(Certificate(half + [ack]), claim))
        }
    }
}
