import Newsroom
import Replication
import Testing

@testable import Simulator

/// Disks that are full, and machines that crash on them.
@Suite struct FullDiskTests {
    private let article: ArticleID
    private let cluster = Cluster(3)

    init() throws {
        article = try ArticleID("front-page")
        cluster.run(.seconds(2))
    }

    private func fillDisks() { cluster.rates.diskRefusals = 1_000 }

    private func makeRoom() { cluster.rates.diskRefusals = 0 }

    @Test func whatFailedOnAFullDiskIsNotDoneOnceThereIsRoom() {
        fillDisks()
        cluster.crash(0)
        cluster.start(0)
        cluster.run(.seconds(1))
        #expect(cluster[0].claim(article) == nil)
        cluster.run(.seconds(1))
        #expect(cluster[0].replies == [.diskRefused(isDone: false)])
        #expect(cluster[0].state.check(article, nil) == .free)
        makeRoom()
        cluster.run(.seconds(10))
        #expect(cluster.nodes.allSatisfy { $0.lock(article) == nil })
        guard case .held? = cluster[1].claim(article) else {
            Issue.record("nobody has it")
            return
        }
        cluster.settle()
    }

    @Test func aClaimThatACrashLostIsTold() {
        fillDisks()
        guard case .held(let claim)? = cluster[0].claim(article) else {
            Issue.record("a claim waits for no disk")
            return
        }
        cluster.run(.seconds(1))
        #expect(cluster[1].lock(article)?.claim.id == claim.id)
        #expect(cluster[0].lock(article)?.condition == .unverified)
        makeRoom()
        cluster.crash(0)
        cluster.start(0)
        cluster.settle()
        #expect(cluster[0].losses.map(\.reason) == [.unwritten])
        #expect(cluster[0].losses.map(\.claim) == [claim.id])
        #expect(cluster.nodes.allSatisfy { $0.lock(article) == nil })
    }

    @Test func nobodyGoesPastTheLineWhenACrashLosesTheLock() {
        let disk = cluster[0].disk
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster[1].wait(for: article)
        cluster.run(.seconds(1))
        cluster.crash(0)
        cluster.restore(disk, to: 0)
        cluster.start(0)
        cluster.run(.seconds(1))
        #expect(cluster[2].claim(article) == .kept(for: cluster[1].member))
        cluster.run(.seconds(5))
        #expect(cluster.nodes.allSatisfy { $0.lock(article)?.claim.member == cluster[1].member })
    }

    /// What it says needs stamps that only the disk can allow, once others went on above them.
    @Test func whoCanSayNothingMoreVouchesForNothing() {
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.partition([0], [1, 2])
        for _ in 0..<3 {
            cluster.crash(1)
            cluster.start(1)
            cluster.run(.seconds(1))
        }
        fillDisks()
        cluster.heal()
        cluster.run(.seconds(5))
        guard case .unverified = cluster[0].state.check(article, nil) else {
            Issue.record("\(cluster[0].state.check(article, nil))")
            return
        }
        cluster.run(.seconds(25))
        #expect(cluster[1].lock(article)?.condition == .orphaned)
        makeRoom()
        cluster.run(.seconds(10))
        #expect(cluster.nodes.allSatisfy { $0.lock(article)?.condition == .held })
        cluster.settle()
    }

    @Test func aReleaseThatACrashUndidIsDoneAgainAndTold() {
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        fillDisks()
        guard case .released(let claim)? = cluster[0].release(article) else {
            Issue.record("a release waits for no disk")
            return
        }
        cluster.run(.milliseconds(500))
        makeRoom()
        cluster.crash(0)
        cluster.start(0)
        cluster.settle()
        #expect(cluster[0].losses.map(\.reason) == [.undone])
        #expect(cluster[0].losses.map(\.claim) == [claim.id])
        #expect(cluster.nodes.allSatisfy { $0.lock(article) == nil })
    }
}
