import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Ada's machine receives nothing, but Bo and Cy hear it. After Cy's daemon has restarted, Ada's
/// beacons cannot prove to it that they are fresh.
@Suite(.long) struct UnprovenBeaconTests {
    private let article: ArticleID
    private let cluster = Cluster.office(3)
    private var cy: Node { cluster[2] }

    init() throws {
        article = try ArticleID("front-page")
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.cut([(1, 0), (2, 0)])
        cluster.goHome(2)
        cluster.start(2)
        cluster.run(.seconds(40))
    }

    @Test func `the lock is not orphaned, but a take-over gets it`() {
        #expect(cy.lock(article)?.condition == .held)
        cy.claim(article)
        #expect(cy.lock(article)?.claim.member == cluster[0].member)
        cy.take(article)
        cluster.run(.seconds(6))
        #expect(cy.lock(article)?.claim.member == cy.member)
    }

    @Test func `the beacons of a member who is gone keep the lock, but do not bring it back`() {
        cluster.partition([0], [1, 2])
        cluster.run(.seconds(25))
        #expect(cy.lock(article)?.condition == .orphaned)
        cluster.cut([(1, 0), (2, 0)])
        cluster.run(.seconds(3))
        #expect(cy.lock(article)?.condition == .held)
        #expect(cy.state.peers[cluster[0].member]?.status == .gone)
    }

    @Test func `the lock is orphaned in the usual time once the beacons stop`() {
        cluster.cutPower(0)
        cluster.run(.seconds(18))
        #expect(cy.lock(article)?.condition == .held)
        cluster.run(.milliseconds(2_500))
        #expect(cy.lock(article)?.condition == .orphaned)
    }
}
