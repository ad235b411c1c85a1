import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Simulator

/// Who votes under `quorum` while members join and leave.
@Suite(.long) struct VoterClusterTests {
    private let article: ArticleID

    init() throws {
        article = try ArticleID("politics/budget")
    }

    private func holders(_ cluster: Cluster) -> [Int] {
        cluster.nodes.filter { $0.isAlive && $0.lock(article)?.claim.member == $0.member }
            .map(\.index)
    }

    private func voters(_ node: Node) -> [MemberID] {
        node.state.facts.voters.current?.configuration.voters ?? []
    }

    @Test func `a minority cannot become a majority by removing members in a partition`() throws {
        let cluster = Cluster(5, founded: .quorum)
        cluster.run(.seconds(2))
        cluster.partition([0, 1], [2, 3, 4])
        cluster.run(.seconds(8))
        for other in [3, 4] {
            #expect(cluster[0].ask(.remove(cluster[other].member)) == .adopted)
        }
        cluster.run(.seconds(3))
        #expect(cluster[1].state.roster.members.count == 3)
        cluster[0].claim(article)
        cluster[2].claim(article)
        cluster.run(.seconds(5))
        #expect(holders(cluster) == [2])
        cluster.settle()
        #expect(holders(cluster) == [2], "who has left since had a vote then")
        let left = (0..<3).map { cluster[$0].member }.sorted()
        for index in 0..<3 { #expect(voters(cluster[index]) == left) }
    }

    /// A ballot's owner stops before the decision. Nobody acknowledges a claim until the others
    /// have begun their own ballot.
    @Test
    func `an interrupted change of voters delays claims until a new ballot decides it`() throws {
        let cluster = Cluster(3, founded: .quorum)
        cluster.run(.seconds(3))
        cluster.crash(0)
        cluster.run(.seconds(1))
        let voter = cluster[1]
        let last = try #require(voter.state.facts.voters.current).id
        let ballot = StampID(lamport: voter.state.node.clock.now, member: cluster[0].member)
        let seal = cluster[0].signer.sign(
            .seal(Seal(configuration: last, ballot: ballot)), lamport: ballot.lamport)
        #expect(voter.ask(.adopt(seal)) == .adopted)
        #expect(voter.state.facts.voters.isSealed(by: voter.member))
        voter.claim(article)
        cluster.run(.milliseconds(100))
        #expect(holders(cluster).isEmpty)
        cluster.run(.seconds(6))
        #expect(holders(cluster) == [1])
        #expect(voter.state.facts.voters.current?.configuration.previous == last)
    }

    @Test
    func `after a majority is lost, the recovery key makes the survivor the only voter`() throws {
        let cluster = Cluster(3, founded: .quorum)
        cluster.run(.seconds(3))
        #expect(cluster[0].state.locking.claims.votersToRecover == nil)
        for lost in [1, 2] { cluster.crash(lost) }
        cluster.run(.seconds(20))
        for lost in [1, 2] {
            #expect(
                cluster[0].state.locking.claims.votersToRecover == nil,
                "of those who are to vote 1 is here")
            #expect(cluster[0].ask(.remove(cluster[lost].member)) == .adopted)
        }
        cluster[0].claim(article)
        cluster.run(.seconds(5))
        #expect(holders(cluster).isEmpty)
        let next = try #require(cluster[0].state.locking.claims.votersToRecover)
        #expect(next.voters == [cluster[0].member])
        let fact = try Founding.recovery(
            code: TestNewsroom.quorum.recovery, .configuration(next),
            in: TestNewsroom.quorum.newsroom, lamport: cluster[0].state.node.clock.now.advanced())
        #expect(cluster[0].ask(.adopt(fact)) == .adopted)
        cluster.run(.seconds(5))
        #expect(holders(cluster) == [0])
        #expect(cluster[0].state.locking.claims.votersToRecover == nil)
    }

    /// Each newcomer is admitted while the previous change is in progress, and any daemon may stop
    /// during it.
    @Test(arguments: 1...4)
    func `newcomers become voters although daemons crash during each change`(seed: UInt64) throws {
        let cluster = Cluster(6, founded: .quorum, seed: seed, knowing: 3)
        cluster.run(.seconds(2))
        for newcomer in 3..<6 {
            cluster.start(newcomer)
            cluster.run(.milliseconds(200 * Int64(seed)))
            cluster.crash(newcomer - 2)
            cluster.run(.milliseconds(300))
            cluster.start(newcomer - 2)
        }
        cluster.settle()
        for node in cluster.nodes { #expect(voters(node).count == 6) }
        cluster[5].claim(article)
        cluster.run(.seconds(1))
        #expect(holders(cluster) == [5])
    }
}
