import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Newcomers and their invites, on a network that is sometimes partitioned.
@Suite(.long) struct AdmissionTests {
    private let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    private func isAdmitted(_ newcomer: Node, on node: Node) -> Bool {
        node.state.roster.members[newcomer.member]?.admission != nil
    }

    /// Returns three members and two machines that share one invite code. All of them are off.
    private func rivals() -> Cluster {
        let cluster = Cluster(5, knowing: 3)
        cluster.run(.seconds(3))
        cluster.invite(4, with: TestNewsroom.advisory.codes[2])
        return cluster
    }

    @Test func `a newcomer is admitted at once while the inviter's daemon runs`() throws {
        let cluster = rivals()
        cluster.start(3)
        cluster.run(.seconds(3))
        #expect(cluster.nodes.prefix(4).allSatisfy { isAdmitted(cluster[3], on: $0) })
        #expect(cluster[0].state.roster.usesLeft.count == 1, "the invite that nobody uses")
        cluster.settle()
    }

    @Test func `a newcomer can claim before any admin has admitted it`() throws {
        let cluster = rivals()
        cluster.crash(0)
        cluster.start(3)
        cluster.run(.seconds(8))
        #expect(cluster[1].state.roster.provisional == [cluster[3].member])
        guard case .held? = cluster[3].claim(article) else {
            Issue.record("a provisional member may claim")
            return
        }
        cluster.start(0)
        cluster.run(.seconds(5))
        #expect(cluster.nodes.prefix(4).allSatisfy { isAdmitted(cluster[3], on: $0) })
        #expect(cluster[0].lock(article)?.claim.member == cluster[3].member)
    }

    @Test func `a machine that reuses a code in a partition is excluded when it heals`() throws {
        let cluster = rivals()
        cluster.partition([0, 1, 3], [2, 4])
        cluster.start(3)
        cluster.run(.seconds(3))
        cluster[3].claim(article)
        // The thief connects to a member that was away.
        cluster.start(4)
        cluster.run(.seconds(8))
        #expect(cluster[2].state.roster.includes(cluster[4].member))
        cluster.heal()
        cluster.run(.seconds(20))
        let both = [cluster[3].member, cluster[4].member].sorted()
        for node in cluster.nodes.prefix(4) {
            #expect(isAdmitted(cluster[3], on: node))
            #expect(!node.state.roster.includes(cluster[4].member))
            #expect(node.lock(article)?.claim.member == cluster[3].member)
        }
        #expect(cluster[4].state.membership.isOutsider)
        #expect(cluster[4].state.facts.exclusionReason(of: cluster[4].member) == .inviteUsed)
        for index in [0, 3, 4] {
            #expect(cluster[index].announcements.contains(.inviteOverused(by: both)))
        }
        #expect(!cluster[1].announcements.contains(.inviteOverused(by: both)))
        // The thief had the newsroom's key.
        #expect(
            cluster[4].state.membership.keyring.newsroomKey
                != cluster[0].state.membership.keyring.newsroomKey)
    }

    @Test func `a used code is refused, and the inviter and both its users are notified`() throws {
        let cluster = rivals()
        cluster.start(3)
        cluster.run(.seconds(3))
        cluster.start(4)
        cluster.run(.seconds(10))
        let both = [cluster[3].member, cluster[4].member].sorted()
        #expect(cluster.nodes.prefix(4).allSatisfy { $0.state.roster.members.count == 4 })
        #expect(cluster[4].state.facts.exclusionReason(of: cluster[4].member) == .inviteUsed)
        for index in [0, 3, 4] {
            #expect(cluster[index].announcements.contains(.inviteOverused(by: both)))
        }
    }

    @Test func `a used code is refused while no admin's machine runs`() throws {
        let cluster = rivals()
        cluster.crash(0)
        for newcomer in [3, 4] {
            cluster.start(newcomer)
            cluster.run(.seconds(10))
        }
        #expect((1...3).allSatisfy { cluster[$0].state.roster.provisional == [cluster[3].member] })
        #expect(cluster[4].state.membership.keyring.newsroomKey == nil)
        guard case .refused(.inviteUsed, _) = cluster[4].state.peers.joinProgress else {
            Issue.record("\(cluster[4].state.peers.joinProgress)")
            return
        }
    }

    @Test func `only an admin can withdraw an invite, which then admits nobody`() throws {
        let cluster = rivals()
        for invite in cluster[0].state.roster.usesLeft.keys {
            #expect(cluster[1].ask(.withdraw(invite)) == .forbidden)
            #expect(cluster[0].ask(.withdraw(invite)) == .adopted)
        }
        cluster.run(.seconds(1))
        cluster.start(3)
        cluster.run(.seconds(8))
        #expect(!cluster[0].state.roster.includes(cluster[3].member))
        guard case .refused(.inviteWithdrawn, _) = cluster[3].state.peers.joinProgress else {
            Issue.record("\(cluster[3].state.peers.joinProgress)")
            return
        }
    }
}
