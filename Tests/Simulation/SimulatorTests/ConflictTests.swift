import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Who wins a conflict, and what the editors are told about it.
@Suite(.long) struct ConflictTests {
    private let article: ArticleID

    init() throws { article = try ArticleID("story") }

    private func overlaps(_ announcements: [Announcement]) -> [MemberID] {
        announcements.compactMap {
            if case .overlapped(let claim, _) = $0 { claim.member } else { nil }
        }
    }

    private func ends(on node: Node) -> [PastTenure.Way] {
        History.tenures(of: node.host.journal?.entries ?? [], under: LockPolicy.advisory.rules)
            .compactMap(\.end?.way)
    }

    @Test(arguments: UInt64(0)..<54)
    func `the right editor wins after a cut of any length`(seed: UInt64) {
        #expect(ForcedConflict(seed: seed).fault == nil)
    }

    /// The holder returns, and renews the claim with the later save before judging the earlier one.
    @Test func `a holder is told of both colleagues who saved one after the other`() {
        var options = Options(seed: 2_401_025, policy: .advisory, faults: .all)
        options.isWorkingWeek = true
        #expect(Run.play(options).violation == nil)
    }

    @Test func `a tenure survives a restart`() throws {
        let cluster = Cluster.office(3)
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        let tenure = try #require(cluster[0].lock(article)?.claim.tenure)
        #expect(tenure.established == tenure.term)
        cluster.crash(0)
        cluster.arrive(0)
        #expect(cluster[1].lock(article)?.claim.tenure == tenure)
    }

    @Test func `a holder is told once of a colleague's work, also after a restart`() throws {
        let cluster = Cluster.office(4)
        cluster.leaveNoticesUnseen()
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.partition([0, 1], [2, 3])
        cluster.run(.seconds(25))
        try cluster[2].save("r1", of: article)
        cluster.settle()
        #expect(cluster[0].maySave(article, from: "r1") && !cluster[0].maySave(article, from: "r0"))
        cluster.crashForgettingPeers(0)
        cluster.arrive(0)
        #expect(overlaps(cluster[0].announcements) == [cluster[2].member])
        #expect(overlaps(cluster[0].state.locking.claims.unseen) == [cluster[2].member])
        #expect(cluster[0].state.locking.claims.unseenLosses.isEmpty)
    }

    @Test func `a holder is told once of each save that a later claim hides`() throws {
        let cluster = Cluster.office(2)
        let articles = try ["closed", "reopened", "open"].map { try ArticleID($0) }
        let revision = try Text("r1", limit: NewsroomLimits.revisionBytes)
        cluster.goHome(1)
        for article in articles { cluster[0].claim(article) }
        cluster.goHome(0)
        cluster.arrive(1)
        for article in articles {
            cluster[1].claim(article)
            cluster[1].ask(.saved(article, SaveReport(revision: revision)))
        }
        for article in articles.prefix(2) { cluster[1].release(article) }
        cluster[1].claim(articles[1])
        cluster.run(.seconds(1))
        cluster.arrive(0)
        cluster.run(.seconds(20))
        cluster.crash(0)
        cluster.arrive(0)
        cluster.settle()
        let told = cluster[0].announcements.compactMap {
            if case .overlapped(let claim, _) = $0 { claim.article } else { nil }
        }
        let kept = articles.filter { cluster[0].maySave($0) }
        #expect(kept.contains(articles[2]) && told.filter(kept.contains).sorted() == kept.sorted())
        #expect(cluster[0].state.locking.claims.decision(of: articles[0])?.rule != .unopposed)
    }

    @Test func `a hand-over raises no notice, although its save is reported late`() throws {
        let cluster = Cluster.office(2)
        cluster[1].claim(article)
        cluster.run(.seconds(1))
        let report = SaveReport(
            revision: try Text("r1", limit: NewsroomLimits.revisionBytes),
            claim: cluster[1].lock(article)?.claim.id)
        cluster[1].give(article, to: cluster[0])
        cluster.run(.seconds(3))
        cluster[1].ask(.saved(article, report))
        cluster.settle()
        #expect(cluster[0].lastRevision(article) == "r1" && cluster[0].maySave(article))
        #expect(overlaps(cluster[0].announcements).isEmpty)
    }

    @Test(arguments: [true, false])
    func `why names the mark only if one side stayed connected`(isConnected: Bool) {
        let cluster = Cluster.office(5)
        cluster.partition(isConnected ? [[0, 1], [2], [3], [4]] : [[0], [1], [2], [3], [4]])
        cluster.run(.seconds(8))
        for index in [0, 2] { cluster[index].claim(article) }
        cluster.run(.seconds(1))
        cluster.settle()
        let rule = cluster[0].state.locking.claims.decision(of: article)?.rule
        #expect((rule == .stayedConnected) == isConnected, "\(String(describing: rule))")
    }

    @Test func `a release from before her tenure raises no notice`() throws {
        let cluster = Cluster.office(2)
        cluster.goHome(0)
        try cluster[1].save("r1", of: article)
        cluster.goHome(1)
        cluster.arrive(0)
        cluster[0].claim(article)
        cluster.arrive(1)
        #expect(cluster[0].maySave(article) && overlaps(cluster[0].announcements).isEmpty)
    }

    @Test func `a holder who keeps her orphan has taken nothing over`() {
        let cluster = Cluster.office(4, hasHistory: true)
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.partition([0, 1], [2, 3])
        cluster.run(.seconds(25))
        cluster[2].claim(article)
        cluster.settle()
        #expect(cluster[3].state.locking.claims.decision(of: article)?.rule == .heldFirst)
        #expect(ends(on: cluster[3]) == [.lost])
        #expect(!cluster[3].announcements.contains { if case .taken = $0 { true } else { false } })
        #expect(overlaps(cluster[0].announcements).isEmpty)
    }

    @Test(arguments: [false, true])
    func `only a take-over is reported as one`(isTakeover: Bool) {
        let cluster = Cluster.office(3, hasHistory: true)
        cluster[0].claim(article)
        cluster.closeLid(0)
        cluster.run(.seconds(25))
        _ = isTakeover ? cluster[1].take(article) : cluster[1].claim(article)
        cluster.run(.seconds(1))
        cluster.wake(0)
        cluster.settle()
        #expect(cluster[0].losses.map(\.reason) == [isTakeover ? .takenOver : .away])
        #expect(ends(on: cluster[2]) == [isTakeover ? .takenOver : .succeeded])
    }

    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `a firewalled laptop that misses a write stops saving, and its colleagues go on`(
        policy: LockPolicy
    ) throws {
        let cluster = Cluster.office(3, founded: policy == .quorum ? .quorum : .advisory)
        let other = try ArticleID("other")
        cluster[0].claim(article)
        cluster[1].claim(other)
        cluster.run(.seconds(1))
        for peer in 1...2 {
            cluster.simulation.connectivity.cut(from: 0, to: peer, datagrams: false)
        }
        cluster.simulation.connectivityChanged()
        cluster.run(.seconds(20))
        #expect(cluster[0].maySave(article))
        cluster.rates.isMulticastOn = false
        for node in cluster.nodes { node.emit(try Text("missed", limit: 8)) }
        cluster.run(.milliseconds(2_500))
        cluster.rates.isMulticastOn = true
        cluster.run(.seconds(8))
        #expect(cluster[0].doubt(article) == .cutOff(.behind))
        #expect(cluster[1].maySave(other))
        cluster.settle()
        #expect(cluster[0].maySave(article))
    }

    @Test func `a removed member's dormant claims leave the disk without a restart`() {
        let cluster = Cluster.office(3)
        let fred = cluster[2].member
        var isStored: Bool {
            let boot = cluster[0].disk.boot(
                member: cluster[0].member, newsroom: cluster[0].newsroom)
            return boot.memory.peerEntries.contains { $0.member == fred }
        }
        cluster[2].claim(article)
        cluster.goHome(2)
        cluster.run(.seconds(15))
        cluster.leap(.days(8))
        cluster.run(.seconds(15))
        #expect(isStored && cluster[0].state.log.dormantClaims(of: article).count == 1)
        cluster[0].ask(.remove(fred))
        cluster.run(.seconds(15))
        #expect(!isStored)
    }
}
