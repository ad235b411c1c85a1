import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Locks, notes and times over weeks.
@Suite(.long) struct AgeingTests {
    private let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    /// Node 2 has vanished with the article. Node 0 has taken it over, and released it with a note.
    private func office(_ founded: TestNewsroom = .advisory) throws -> Cluster {
        let cluster = Cluster(4, founded: founded)
        cluster.run(.seconds(2))
        cluster[2].claim(article)
        cluster.run(.seconds(1))
        cluster[2].ask(.reportChanges(article, ChangeReport(.unsaved)))
        cluster.run(.seconds(2))
        cluster.cutPower(2)
        cluster.run(.seconds(25))
        cluster[0].take(article)
        cluster.run(.seconds(1))
        cluster[0].ask(.release(article, note: try Text("cleared by legal", limit: 64)))
        cluster.run(.seconds(2))
        return cluster
    }

    private func pass(days: Int64, in cluster: Cluster, restarting nodes: [Int] = []) {
        nodes.forEach(cluster.stop)
        cluster.run(.seconds(1))
        cluster.leap(.days(days))
        nodes.forEach(cluster.start)
        cluster.run(.seconds(25))
    }

    @Test(arguments: [TestNewsroom.advisory, .quorum], [Int64(5), 30])
    func `a vanished holder's lock does not return, and the release goes with her removal`(
        _ founded: TestNewsroom, days: Int64
    ) throws {
        let cluster = try office(founded)
        for restarting in [[], [], [0]] {
            pass(days: days, in: cluster, restarting: restarting)
            #expect([0, 1, 3].allSatisfy { cluster[$0].lock(article) == nil })
        }
        #expect(cluster[0].state.locking.claims.ownClaims.map(\.handoverNote) == [nil])
        cluster[0].ask(.remove(cluster[2].member))
        pass(days: 1, in: cluster)
        #expect(cluster[1].state.locking.claims.lockTable.contests.isEmpty)
    }

    @Test func `a lock that only a sleeping laptop remembers does not return`() throws {
        let cluster = try office()
        cluster.partition([0, 1], [3])
        for _ in 0..<3 { pass(days: 5, in: cluster, restarting: [0, 1]) }
        cluster.heal()
        cluster.run(.seconds(25))
        #expect([0, 1, 3].allSatisfy { cluster[$0].lock(article) == nil })
    }

    @Test(arguments: [true, false])
    func `a note lasts seven days from the release, whether its author restarts or stays away`(
        isAway: Bool
    ) throws {
        let cluster = try office()
        if isAway { cluster.stop(0) }
        pass(days: 5, in: cluster, restarting: isAway ? [] : [0, 1, 3])
        #expect(cluster[1].state.locking.claims.lastClaim(of: article)?.handoverNote != nil)
        pass(days: 5, in: cluster, restarting: isAway ? [] : [0, 1, 3])
        cluster[1].claim(article)
        let lock = try #require(cluster[1].lock(article)?.claim)
        #expect(cluster[1].state.locking.handover(before: lock) == nil)
    }

    @Test(arguments: [Int64(7_200), -7_200])
    func `setting a clock corrects the times of changes and of the last save`(lead: Int64) throws {
        let cluster = Cluster(2)
        cluster.setWallClock(of: 0, by: .seconds(lead))
        cluster.run(.seconds(6))
        cluster[0].claim(article)
        let unsaved = ChangeReport(.unsaved)
        let save = SaveReport(revision: try Text("r1", limit: 9), claim: nil, changes: unsaved)
        cluster[0].ask(.saved(article, save))
        cluster.run(.seconds(1))
        cluster.setWallClock(of: 0, by: .zero)
        cluster.run(.seconds(2))
        cluster[0].ask(.reportChanges(article, unsaved))
        cluster.crash(1)
        cluster.start(1)
        cluster.run(.seconds(2))
        for node in cluster.nodes {
            let lock = try #require(node.lock(article)?.claim)
            #expect(lock.changes?.since == lock.began)
            #expect(node.state.locking.claims.lastRevision(of: article)?.at == lock.began)
        }
    }
}
