import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// A newsroom that is large enough for a longer beacon period. Most of its machines are off.
@Suite(.long) struct LargeNewsroomTests {
    private static let founded = TestNewsroom(
        members: NewsroomLimits.unscaledMembers + 2, policy: .advisory)

    /// Returns five running machines that hear each other. The first holds `article`.
    private func working(on article: ArticleID) -> Cluster {
        let cluster = Cluster(
            NewsroomLimits.unscaledMembers + 2, founded: LargeNewsroomTests.founded,
            isStarted: false)
        for index in 0..<5 { cluster.start(index) }
        cluster.run(.seconds(8))
        cluster[0].claim(article)
        cluster.run(.seconds(2))
        return cluster
    }

    private func voters(for article: ArticleID, at node: Node) -> Set<MemberID> {
        node.state.locking.claims.advisoryAcks.voters[article] ?? []
    }

    @Test func `the running members of a large newsroom see each other and the lock`() throws {
        let article = try ArticleID("a")
        let cluster = working(on: article)
        let all = Set((0..<5).map { cluster[$0].member })
        for index in 0..<5 {
            #expect(cluster[index].state.peers.membersHere == all, "node \(index)")
            #expect(cluster[index].lock(article)?.claim.member == cluster[0].member)
            #expect(voters(for: article, at: cluster[index]) == (index == 0 ? all : []))
        }
    }

    @Test func `a restarted claimant receives its colleagues' acks again`() throws {
        let article = try ArticleID("a")
        let cluster = working(on: article)
        cluster.crash(0)
        cluster.start(0)
        cluster.run(.seconds(8))
        #expect(voters(for: article, at: cluster[0]) == Set((0..<5).map { cluster[$0].member }))
    }

    @Test
    func `a member that loses power is marked as gone, and as here after it restarts`() throws {
        let cluster = working(on: try ArticleID("a"))
        let lost = cluster[3].member
        cluster.cutPower(3)
        cluster.run(.seconds(8))
        #expect(cluster[0].state.peers[lost]?.status == .gone)
        cluster.start(3)
        cluster.run(.seconds(8))
        #expect(cluster[0].state.peers.membersHere.contains(lost))
        #expect(cluster[3].state.peers.membersHere.count == 5)
    }
}
