import Newsroom
import Replication
import Testing

@testable import Simulator

/// Under `advisory`, a promise to a removed member does not block its term.
@Suite struct VoidPromiseTests {
    private let article: ArticleID
    /// Node 3 has not joined yet.
    private let cluster = Cluster(4, knowing: 3)

    init() throws {
        article = try ArticleID("front-page")
        cluster.run(.seconds(3))
    }

    @Test(arguments: [false, true])
    func `a newcomer's claim is established in a term promised to a removed member`(restarts: Bool)
        throws
    {
        cluster[2].claim(article)
        cluster.run(.seconds(1))
        let first = try #require(cluster[0].lock(article)?.claim)
        cluster[2].release(article)
        cluster[2].claim(article)
        cluster.run(.seconds(1))
        let second = try #require(cluster[0].lock(article)?.claim)
        #expect(cluster[0].ask(.remove(cluster[2].member)) == .adopted)
        cluster.run(.seconds(3))
        for index in [0, 1] where restarts {
            cluster.crash(index)
            cluster.start(index)
        }
        cluster.start(3)
        cluster.run(.seconds(8))
        cluster[3].claim(article)
        cluster.run(.seconds(2))
        let claim = try #require(cluster[0].lock(article)?.claim)
        #expect(claim.member == cluster[3].member && claim.term == first.term)
        #expect(claim.isEstablished)
        for node in cluster.nodes.prefix(2) {
            let expected = [first.term: claim.id, second.term: second.id]
            let boot = node.disk.boot(member: node.member, newsroom: node.newsroom)
            #expect(node.state.locking.claims.promises[article] == expected)
            #expect(boot.promises[article] == expected)
        }
        cluster.settle()
    }
}
