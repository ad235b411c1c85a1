import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Simulator

/// A member that advances the newsroom's logical clock cannot harm the others.
@Suite(.long) struct ClockTests {
    private let article: ArticleID

    init() throws {
        article = try ArticleID("front-page")
    }

    /// Sends a hello with an arbitrary stamp from one member to another.
    private func greet(_ cluster: Cluster, _ victim: Int, as liar: Int, lamport: LamportStamp) {
        let state = cluster[victim].state
        let link = LinkID(10_000)
        cluster.dispatch(
            .linkUp(
                link, cluster[liar].member, Endpoint(host: "10.9.9.9", port: 9),
                isDialled: false), to: victim)
        let tag = Hello.tag(
            of: state.membership.newsroom, from: cluster[liar].member, to: state.member,
            hash: cluster[liar].signer.hash)
        let hello = Hello(
            tag: tag, instance: cluster[liar].state.node.instance, lamport: lamport,
            factsDigest: state.facts.digest, port: 9, digestHint: 0)
        cluster.dispatch(.message(link, .hello(hello)), to: victim)
        cluster.dispatch(.linkDown(link), to: victim)
    }

    @Test(arguments: [TestNewsroom.advisory, .quorum])
    func `a hello with the highest stamp does not stop tokens from rising`(_ founded: TestNewsroom)
        throws
    {
        let cluster = Cluster(4, founded: founded)
        cluster.run(.seconds(3))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        let before = try #require(cluster[0].lock(article)?.claim.id)
        greet(cluster, 0, as: 3, lamport: .max)
        cluster.run(.seconds(2))
        let most = NewsroomLimits.clockAdvance * 2
        #expect(cluster.nodes.allSatisfy { $0.state.node.clock.now.value < most })
        #expect(cluster[0].state.node.clockDrivers.map(\.member) == [cluster[3].member])
        cluster[1].take(article)
        cluster.run(.seconds(2))
        let after = try #require(cluster[0].lock(article)?.claim.id)
        #expect(after.member == cluster[1].member)
        #expect(after > before, "tokens rise as ever")
        for node in cluster.nodes {
            guard case .stale = node.state.locking.claims.check(article, before) else {
                Issue.record("\(node.state.locking.claims.check(article, before))")
                continue
            }
        }
        cluster.settle()
    }

    /// A laptop returns to a newsroom whose clock was driven ahead in the meantime.
    @Test func `a machine whose logical clock is far behind catches up within minutes`() throws {
        let cluster = Cluster(4)
        cluster.run(.seconds(3))
        cluster.partition([0], [1, 2, 3])
        for _ in 0..<8 {
            greet(cluster, 1, as: 3, lamport: .max)
            cluster.run(.seconds(60))
        }
        cluster[1].claim(article)
        cluster.run(.seconds(1))
        cluster.heal()
        cluster.run(.seconds(180))
        #expect(cluster[0].lock(article)?.claim == cluster[1].lock(article)?.claim)
        #expect(cluster[0].lock(article) != nil)
        cluster.settle()
    }

    /// A founder worked alone for years; the first colleague joins.
    @Test func `a newcomer adopts the newsroom's logical clock at once`() throws {
        let cluster = Cluster(2, knowing: 1, isStarted: false)
        let ceiling = LamportStamp(clamping: 1 << 32)
        cluster.simulation.hosts[0].disk.apply([.ceiling(ceiling)])
        cluster.start(0)
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.start(1)
        cluster.run(.seconds(5))
        #expect(cluster[1].lock(article)?.claim == cluster[0].lock(article)?.claim)
        #expect(cluster[1].lock(article) != nil)
        #expect(cluster[1].state.node.clockDrivers.isEmpty, "that was no push")
    }

    /// Peers reject the claims of a machine whose clock is too far ahead, and that machine reports
    /// it.
    @Test
    func `a machine whose logical clock is far ahead reports its lock as unverified`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(3))
        cluster.stop(0)
        cluster.run(.seconds(1))
        let ceiling = LamportStamp(clamping: 1 << 32)
        cluster.simulation.hosts[0].disk.apply([.ceiling(ceiling)])
        cluster.start(0)
        cluster.run(.seconds(3))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        #expect(cluster[1].lock(article) == nil)
        let lock = try #require(cluster[0].lock(article))
        #expect(lock.condition == .unverified)
        #expect(cluster[0].state.locking.claims.check(article, nil) == .unverified(lock, .farAhead))
        #expect(cluster[1].state.node.clockDrivers.map(\.member).contains(cluster[0].member))
    }
}
