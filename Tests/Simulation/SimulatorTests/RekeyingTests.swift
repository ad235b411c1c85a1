import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// A machine was stolen, or its home was copied. Its editor continues with a new key, and the old
/// key loses its membership.
@Suite(.long) struct RekeyingTests {
    private let mine: ArticleID
    private let taken: ArticleID

    init() throws {
        mine = try ArticleID("budget")
        taken = try ArticleID("derby")
    }

    /// Makes an admin revoke a member's key. Returns the index of the machine that joins with the
    /// code.
    private func rekey(_ cluster: Cluster, _ index: Int, by admin: Int = 0) throws -> Int {
        var random = SplitMix64(seed: 5)
        let host = cluster.simulation.rekey(
            cluster[index].member, by: cluster.simulation.hosts[admin], using: &random)
        return try #require(host).index
    }

    @Test(arguments: [TestNewsroom.advisory, .quorum])
    func `an editor with a new key regains the reserved articles that nobody claimed meanwhile`(
        _ founded: TestNewsroom
    ) throws {
        let cluster = Cluster(5, founded: founded)
        cluster.run(.seconds(3))
        // The second and third machines belong to one editor.
        cluster[1].ask(.vouch(cluster[2].member, isOwn: true))
        cluster[2].ask(.vouch(cluster[1].member, isOwn: true))
        let unreserved = try ArticleID("ferry")
        cluster[2].reserve(mine)
        cluster[2].reserve(taken)
        let finished = try ArticleID("weather")
        cluster[2].reserve(finished)
        cluster[2].claim(unreserved)
        cluster.run(.seconds(2))
        let thief = cluster[2].member
        let next = try rekey(cluster, 2)
        cluster.run(.seconds(1))
        for node in [0, 1, 3, 4].map({ cluster[$0] }) {
            #expect(!node.state.roster.includes(thief) && node.lock(mine) == nil)
            #expect(!node.state.peers.linkTable.links.values.contains { $0.member == thief })
        }
        #expect(cluster[2].claim(mine) == .forbidden)
        cluster[3].claim(taken)
        cluster[3].claim(finished)
        cluster.run(.seconds(2))
        cluster[3].release(finished)
        cluster.run(.seconds(1))
        cluster.start(next)
        cluster.run(.seconds(10))
        for node in [0, 1, 3, 4, next].map({ cluster[$0] }) {
            #expect(node.lock(mine)?.claim.member == cluster[next].member, "node \(node.index)")
            #expect(node.lock(mine)?.claim.isReserved == true && node.lock(unreserved) == nil)
            #expect(node.lock(taken)?.claim.member == cluster[3].member, "node \(node.index)")
            #expect(node.lock(finished) == nil)
            #expect(node.state.locking.claims.isSameEditor(cluster[1].member, cluster[next].member))
        }
        // It does not claim a released article again at its next start.
        cluster[next].release(mine)
        cluster.run(.seconds(1))
        cluster.crash(next)
        cluster.start(next)
        cluster.run(.seconds(8))
        #expect(cluster[1].lock(mine) == nil)
    }

    @Test func `rekeying needs the right to remove the member, and keeps an admin's role`() throws {
        let cluster = Cluster(4, founded: .withAdmins)
        cluster.run(.seconds(3))
        func refusal(_ other: Int, by asker: Int) -> RosterRefusal? {
            cluster[asker].state.membership.refusal(of: .rekeying, of: cluster[other].member)
        }
        #expect(refusal(0, by: 1) == .isSenior && refusal(1, by: 1) == .oneself)
        #expect(refusal(0, by: 3) == .notAdmin)
        let next = try rekey(cluster, 1)
        cluster.start(next)
        cluster.run(.seconds(5))
        #expect(cluster[0].state.roster.members[cluster[next].member]?.role == .admin)
        #expect(cluster[1].state.membership.isOutsider)
    }
}
