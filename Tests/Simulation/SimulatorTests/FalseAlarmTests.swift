import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Correct behaviour that the checkers must accept.
@Suite(.long) struct FalseAlarmTests {
    private let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    @Test
    func `the simulator reports no violation if an ask times out just before its final check`() {
        let cluster = Cluster(3)
        cluster.run(.seconds(3))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster[1].ask(for: article, within: NewsroomLimits.minimumAskTimeout)
        cluster.run(.milliseconds(NewsroomLimits.minimumAskTimeout.milliseconds - 100))
        let version = cluster[0].state.log.version
        for _ in 0..<20_000 where cluster[0].state.log.version == version {
            cluster.simulation.run(.microseconds(50))
        }
        #expect(cluster[0].digest != cluster[2].digest)
        cluster.simulation.observe(.converged)
        cluster.run(.seconds(5))
        #expect(cluster.violation == nil)
    }

    @Test func `a duplicate whose removal was overruled rejoins once the other copy stops`() {
        let cluster = Cluster(4, founded: .withAdmins)
        cluster.run(.seconds(3))
        let duplicate = cluster.duplicate(3, as: cluster[3].disk)
        cluster.partition([0, 2, duplicate], [1, 3])
        cluster.run(.seconds(15))
        // The founder's removal of the admin overrules the admin's removal of node 3.
        #expect(cluster[1].ask(.remove(cluster[3].member)) == .adopted)
        #expect(cluster[0].ask(.remove(cluster[1].member)) == .adopted)
        cluster.run(.seconds(1))
        cluster.heal()
        cluster.run(.seconds(25))
        #expect(
            cluster[3].state.membership.isOutsider
                && cluster[0].state.roster.includes(cluster[3].member))
        cluster.simulation.observe(.clonesMet)
        cluster.stop(duplicate)
        cluster.run(.seconds(45))
        #expect(!cluster[3].state.membership.isOutsider)
        #expect(cluster.violation == nil)
    }

    @Test func `a claim crosses stalled links once adding a simulated machine ends a partition`() {
        let cluster = Cluster(3)
        cluster.run(.seconds(3))
        cluster.rates.isMulticastOn = false
        cluster.run(.seconds(5))
        cluster.partition([0], [1, 2])
        cluster[0].claim(article)
        cluster.run(.seconds(2))
        let foreign = TestNewsroom.foreign
        cluster.simulation.addHost(
            identity: foreign.identities[0], newsroom: foreign.newsroom,
            disk: Disk(facts: foreign.facts(2), newsroomKey: nil), signatures: .keyedHash)
        cluster.run(.seconds(2))
        #expect(cluster[1].lock(article)?.claim.member == cluster[0].member)
    }
}
