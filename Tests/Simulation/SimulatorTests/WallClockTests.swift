import Newsroom
import Replication
import Testing

@testable import Simulator

/// A member's wrong wall clock affects no decision and misleads no user.
@Suite struct WallClockTests {
    @Test func `a colleague's wrong wall clock is detected, and its times are corrected`() throws {
        let article = try ArticleID("politics/budget")
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        #expect(cluster.nodes.allSatisfy { $0.state.peers.membersWithClockSkew.isEmpty })
        cluster.setWallClock(of: 0, by: .days(-700))
        cluster.run(.seconds(3))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        let ada = cluster[0].member
        #expect(cluster[1].state.peers.membersWithClockSkew == [ada])
        #expect(cluster[0].state.peers.membersWithClockSkew.count == 2, "to her, all others are")
        let since = try #require(cluster[1].lock(article)?.claim.since)
        let now = cluster[1].state.now.wall.millisecondsSinceEpoch
        #expect(now - since.millisecondsSinceEpoch > Span.days(699).milliseconds)
        let shown = cluster[1].state.peers.localTime(since, of: ada).millisecondsSinceEpoch
        #expect(abs(now - shown) < 5_000)
        cluster.setWallClock(of: 0, by: .seconds(0))
        cluster.run(.seconds(3))
        #expect(cluster[1].state.peers.membersWithClockSkew.isEmpty)
    }

    @Test func `an old beacon that a colleague relays does not measure a clock`() throws {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        let ada = cluster[0].member
        cluster.partition([0, 1], [2])
        cluster.run(.seconds(3))
        let old = try #require(cluster[1].state.peers.detector.currentBeacon(of: ada))
        cluster.suspend(0)
        cluster.run(.seconds(170))
        cluster.heal()
        cluster.run(.seconds(30))
        let link = try #require(cluster[2].state.peers.linkTable.direct(to: cluster[1].member))
        cluster.dispatch(.message(link, .heardBeacons([old], ago: .zero)), to: 2)
        #expect(cluster[2].state.peers.detector.currentBeacon(of: ada) == old)
        #expect(cluster[2].state.peers.clockLead(of: ada) == nil)
    }
}
