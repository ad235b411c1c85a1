import Newsroom
import Replication
import Testing

@testable import Simulator

/// A relay's unsigned statements about another member's entries.
@Suite struct RelayTests {
    /// The third node sends the second a header for an instance of the first that never existed.
    @Test
    func `a relay that invents an instance of a member cannot hide its later claims`() throws {
        let cluster = Cluster(3)
        let before = try ArticleID("before")
        let front = try ArticleID("front-page")
        cluster.run(.seconds(3))
        let links = cluster[1].state.peers.linkTable.links
        let link = try #require(
            links.keys.sorted().first { links[$0]?.member == cluster[2].member })
        let lie = NewsroomDelta(
            member: cluster[0].member, instance: Instance(start: .max, nonce: .max), from: .zero,
            upTo: .zero, entries: [])
        cluster.dispatch(.message(link, .deltas([lie])), to: 1)
        cluster[0].claim(before)
        cluster.run(.seconds(1))
        #expect(cluster[1].lock(before)?.claim.member == cluster[0].member)
        cluster.stop(0)
        cluster.run(.seconds(1))
        cluster.start(0)
        cluster.run(.seconds(3))
        cluster[0].claim(front)
        cluster.run(.seconds(1))
        #expect(cluster[1].lock(front)?.claim.member == cluster[0].member)
        guard case .refused(let claim, _) = cluster[1].claim(front) else {
            Issue.record("the second node may claim what the first one holds")
            return
        }
        #expect(claim.member == cluster[0].member)
        cluster.settle()
    }

    /// The first node holds an article. The second restarts and syncs only with the third, which
    /// omits the claim.
    @Test func `a claim that a relay omits is fetched from another peer`() throws {
        let cluster = Cluster(3)
        let front = try ArticleID("front-page")
        let sport = try ArticleID("sport")
        cluster.run(.seconds(3))
        cluster[0].claim(front)
        cluster[0].claim(sport)
        cluster[0].release(sport)
        cluster.run(.seconds(2))
        cluster.simulation.hosts[2].misconduct = ByzantineMember(
            kind: .omit, random: SplitMix64(seed: 1))
        cluster.crashForgettingPeers(1)
        cluster.cut([(from: 0, to: 1), (from: 1, to: 0)])
        cluster.start(1)
        cluster.run(.seconds(3))
        #expect(cluster[1].lock(front) == nil)
        cluster.heal()
        cluster.run(.seconds(10))
        #expect(cluster[1].lock(front)?.claim.member == cluster[0].member)
        cluster.settle()
    }

    /// The third node's digests repeatedly show that it merges none of the first node's entries.
    @Test func `a peer whose sync stalls for 30 seconds is reported until it progresses`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(3))
        cluster[0].claim(try ArticleID("front-page"))
        cluster.run(.seconds(1))
        let links = cluster[1].state.peers.linkTable.links
        let link = try #require(
            links.keys.sorted().first { links[$0]?.member == cluster[2].member })
        var stale = cluster[1].state.log.replica.digest
        let run = try #require(stale.members[cluster[0].member]?.instance)
        stale.members[cluster[0].member] = Progress(instance: run, version: Version(1))
        let facts = cluster[1].state.facts.digest
        for second in 0..<33 {
            #expect(cluster[1].state.log.membersWithStalledSync.isEmpty || second > 30)
            cluster.dispatch(.message(link, .digest(stale, factsDigest: facts)), to: 1)
            cluster.run(.seconds(1))
        }
        #expect(cluster[1].state.log.membersWithStalledSync == [cluster[2].member])
        cluster.run(.seconds(10))
        #expect(cluster[1].state.log.membersWithStalledSync.isEmpty)
        cluster.settle()
        #expect(cluster.nodes.allSatisfy { $0.state.log.membersWithStalledSync.isEmpty })
    }
}
