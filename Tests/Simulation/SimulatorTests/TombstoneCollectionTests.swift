import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// What the newsroom retains when programs claim and release many articles.
@Suite(.long) struct ForgettingTests {
    private let article: ArticleID

    init() throws {
        article = try ArticleID("front-page")
    }

    private func cluster(_ founded: TestNewsroom, _ members: Int = 3) -> Cluster {
        let cluster = Cluster(members, founded: founded, keeping: .minimal)
        // A node that has just started deletes nothing yet.
        cluster.run(.seconds(17))
        return cluster
    }

    /// Claims and releases `count` articles, one after the other.
    private func sweep(_ count: Int, by node: Node, of cluster: Cluster) throws {
        for number in 0..<count {
            let article = try ArticleID("swept-\(number)")
            node.claim(article)
            cluster.run(.milliseconds(50))
            node.release(article)
            cluster.run(.milliseconds(50))
        }
    }

    @Test(arguments: [TestNewsroom.advisory, .quorum])
    func `released claims are deleted from every node and from their author's disk`(
        _ founded: TestNewsroom
    ) throws {
        let cluster = cluster(founded)
        try sweep(40, by: cluster[0], of: cluster)
        cluster.run(.seconds(3))
        for node in cluster.nodes {
            #expect(node.state.locking.claims.lockTable.contests.isEmpty)
            #expect(node.state.locking.claims.promises.byArticle.count <= 10)
            #expect(node.state.log.replica.namespaces[cluster[0].member]?.current?.count == 1)
        }
        #expect(
            cluster[0].disk.boot(member: cluster[0].member, newsroom: founded.newsroom)
                .ownClaims.isEmpty)
        cluster.settle()
    }

    @Test(arguments: [TestNewsroom.advisory, .quorum])
    func `deleting tombstones does not restore a lock that a sleeping holder lost`(
        _ founded: TestNewsroom
    ) throws {
        let cluster = cluster(founded)
        cluster[2].claim(article)
        cluster.run(.seconds(1))
        cluster.suspend(2)
        cluster.run(.seconds(25))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster[0].release(article)
        try sweep(10, by: cluster[0], of: cluster)
        cluster.wake(2)
        cluster.settle()
        #expect(cluster[2].losses.count == 1)
        #expect(cluster.nodes.allSatisfy { $0.lock(article) == nil })
    }

    @Test
    func `deleting tombstones does not make a recipient claim a released gift again`() throws {
        let cluster = cluster(.advisory)
        cluster[0].claim(article)
        cluster.run(.milliseconds(500))
        cluster[0].give(article, to: cluster[1])
        cluster.run(.milliseconds(500))
        #expect(cluster[1].lock(article)?.claim.member == cluster[1].member)
        // The giver is away, and its release is unchanged.
        cluster.stop(0)
        cluster.run(.milliseconds(500))
        cluster[1].release(article)
        try sweep(40, by: cluster[1], of: cluster)
        cluster.run(.seconds(3))
        #expect(cluster.nodes[1...].allSatisfy { $0.lock(article) == nil })
        cluster.start(0)
        cluster.settle()
        #expect(cluster.nodes.allSatisfy { $0.lock(article) == nil })
    }

    @Test(arguments: [TestNewsroom.advisory, .quorum])
    func `a new claim's term is above the terms of all deleted claims`(_ founded: TestNewsroom)
        throws
    {
        let cluster = cluster(founded)
        for _ in 0..<3 {
            cluster[0].claim(article)
            cluster.run(.milliseconds(100))
            cluster[0].release(article)
            cluster.run(.seconds(3))
        }
        #expect(cluster[1].state.locking.claims.lockTable.contests.isEmpty)
        cluster[1].claim(article)
        cluster.run(.seconds(2))
        let claim = try #require(cluster[2].lock(article)?.claim)
        #expect(claim.member == cluster[1].member)
        #expect(claim.term > Term(clamping: 3))
        cluster.settle()
    }

    /// The holder's majority does not know of the rival either.
    @Test func `a restarted holder's token ends up above that of a rival's deleted claim`() throws {
        let cluster = cluster(.advisory, 4)
        cluster.partition([0], [1, 2, 3])
        cluster[2].claim(article)
        try sweep(5, by: cluster[0], of: cluster)
        guard case .held(let forgotten)? = cluster[0].claim(article) else {
            Issue.record("not held")
            return
        }
        cluster[0].release(article)
        cluster.run(.seconds(3))
        #expect(cluster[0].state.locking.claims.lockTable.contests.isEmpty)
        cluster.crash(2)
        cluster.start(2)
        cluster.run(.seconds(3))
        #expect(cluster[2].lock(article)?.isEstablished == true)
        cluster.heal()
        cluster.settle()
        let lock = try #require(cluster[0].lock(article)?.claim)
        #expect(lock.id.lamport > forgotten.id.lamport)
    }

    /// Neither member knew of the other's claim, and one has deleted its own. A majority may have
    /// acknowledged the other's.
    @Test(arguments: [3, 5])
    func `after a partition, the holder's token is above that of a rival's deleted claim`(
        members: Int
    ) throws {
        let cluster = cluster(.advisory, members)
        cluster.partition([0, 1], Array(2..<members))
        guard case .held(let first)? = cluster[2].claim(article) else {
            Issue.record("not held")
            return
        }
        try sweep(5, by: cluster[0], of: cluster)
        guard case .held(let forgotten)? = cluster[0].claim(article) else {
            Issue.record("not held")
            return
        }
        cluster.run(.milliseconds(100))
        cluster[0].release(article)
        cluster.run(.seconds(3))
        #expect(cluster[0].state.locking.claims.lockTable.contests.isEmpty)
        #expect(cluster[2].lock(article)?.isEstablished == (members > 3))
        cluster.heal()
        cluster.settle()
        let lock = try #require(cluster[0].lock(article)?.claim)
        #expect(lock.member == cluster[2].member)
        #expect(first.id.lamport < forgotten.id.lamport)
        #expect(lock.id.lamport > forgotten.id.lamport)
    }

    @Test func `a collection in parts keeps every lock, also one that is claimed meanwhile`() throws
    {
        let cluster = cluster(.advisory, 2)
        let count = 2 * NewsroomLimits.claimsRewrittenAtOnce + 1
        for number in 0..<count { cluster[0].claim(try ArticleID("held-\(number)")) }
        cluster.run(.seconds(2))
        let other = try ArticleID("other")
        for released in [article, other] {
            cluster[0].claim(released)
            cluster[0].release(released)
        }
        let before = cluster[0].state.log.version
        for _ in 0..<500 where cluster[0].state.log.version == before {
            cluster.run(.milliseconds(10))
        }
        #expect(cluster[0].state.locking.claims.lockTable.contests[other] != nil)
        cluster[0].claim(article)
        cluster.run(.seconds(2))
        for node in cluster.nodes {
            #expect(node.state.locking.claims.locks.count == count + 1)
            #expect(node.state.locking.claims.lockTable.contests[other] == nil)
        }
    }
}
