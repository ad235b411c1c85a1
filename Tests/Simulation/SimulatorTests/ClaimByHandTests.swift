import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// A file that Ada has claimed by hand, while she is gone.
@Suite(.long) struct ClaimByHandTests {
    private let file: ArticleID
    private static let policies: [LockPolicy] = [.advisory, .quorum]

    init() throws { file = try ArticleID("Articles/budget.md") }

    private func office(_ policy: LockPolicy, hasFolder: Bool = true) throws -> Cluster {
        let cluster = Cluster.office(3, founded: policy == .quorum ? .quorum : .advisory)
        if hasFolder { try addFolder(to: cluster) }
        cluster[0].claim(file)
        cluster.run(.seconds(1))
        return cluster
    }

    private func addFolder(to cluster: Cluster) throws {
        cluster[2].ask(.setFolders([try Text("Articles", limit: 8)], nil))
        cluster.run(.seconds(1))
    }

    private func loseWiFi(in cluster: Cluster) {
        cluster.partition([0], [1, 2])
        cluster.run(.seconds(25))
    }

    @Test(arguments: policies, [true, false])
    func `neither a claim, the line nor an agent gets it, but a take-over does`(
        policy: LockPolicy, isFolderFirst: Bool
    ) throws {
        let cluster = try office(policy, hasFolder: isFolderFirst)
        if !isFolderFirst { try addFolder(to: cluster) }
        cluster[2].wait(for: file)
        loseWiFi(in: cluster)
        let lock = try #require(cluster[1].lock(file)?.claim)
        #expect(lock.member == cluster[0].member)
        #expect(cluster[1].claim(file) == .refused(lock, .unsaved))
        var agent = ClaimDetails()
        agent.metadata.agent = try Text("linter", limit: 8)
        #expect(
            cluster[1].ask(.take(file, agent, offline: false, .forced)) == .refused(lock, .unsaved))
        #expect(cluster[1].state.locking.changes(under: lock)?.state == .possiblyUnsaved)
        cluster[1].take(file)
        cluster.run(.seconds(2))
        #expect(cluster[1].maySave(file))
    }

    @Test(arguments: policies)
    func `she keeps it, and it looks as before, when she returns`(policy: LockPolicy) throws {
        let cluster = try office(policy)
        cluster[1].wait(for: file)
        loseWiFi(in: cluster)
        cluster.settle()
        let lock = try #require(cluster[1].lock(file)?.claim)
        #expect(cluster[0].maySave(file) && cluster[1].state.locking.changes(under: lock) == nil)
    }

    @Test(arguments: policies, [true, false])
    func `a shutdown frees it, and a power cut does not`(policy: LockPolicy, shutsDown: Bool) throws
    {
        let cluster = try office(policy)
        for _ in ["in the run of the claim", "and after a restart"] {
            if shutsDown { cluster.stop(0) } else { cluster.cutPower(0) }
            cluster.run(.seconds(25))
            let lock = try #require(cluster[1].lock(file)?.claim)
            #expect(cluster[1].state.locking.isUnsavedOrphan(lock) != shutsDown)
            cluster.arrive(0)
        }
    }

    @Test(arguments: policies)
    func `her linked machine continues with it`(policy: LockPolicy) throws {
        let cluster = try office(policy)
        for (one, other) in [(0, 1), (1, 0)] {
            cluster[one].ask(.vouch(cluster[other].member, isOwn: true))
        }
        cluster.run(.seconds(1))
        loseWiFi(in: cluster)
        cluster[1].claim(file)
        cluster.run(.seconds(2))
        #expect(cluster[1].maySave(file))
    }

    @Test func `an offline claim gets it`() throws {
        let cluster = try office(.advisory)
        cluster.carryAway(1)
        cluster.run(.seconds(25))
        cluster[1].claim(file, offline: true)
        #expect(cluster[1].lock(file)?.claim.member == cluster[1].member)
    }

    @Test func `an id that is no file is orphaned as usual`() throws {
        let cluster = try office(.advisory, hasFolder: false)
        loseWiFi(in: cluster)
        cluster[1].claim(file)
        #expect(cluster[1].maySave(file))
    }
}
