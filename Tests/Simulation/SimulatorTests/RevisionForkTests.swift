import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Forks of which a node knows only the colleague's last save. Node 0 is Ada, and node 1 Grace.
@Suite(.long) struct RevisionForkTests {
    private let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    private func forks(in cluster: Cluster) -> [[String]] {
        cluster.nodes.map { node in
            node.state.locking.claims.unseen.compactMap { announcement in
                guard case .revisionForked(let fork) = announcement else { return nil }
                return "\(fork.own.name) \(fork.other.name)"
            }
        }
    }

    private func save(_ revisions: [String], from base: String, on node: Node) throws {
        for (base, revision) in zip([base] + revisions, revisions) {
            try node.save(revision, of: article, from: base)
        }
    }

    /// Ada and Grace save the revision r on the two sides of a partition, which then heals.
    private func split(saving count: Int, hasHistory: Bool = false) throws -> Cluster {
        let cluster = Cluster.office(4, hasHistory: hasHistory)
        try cluster[2].save("r", of: article)
        cluster.run(.seconds(1))
        cluster.partition([0, 2], [1, 3])
        cluster.run(.seconds(8))
        try save((1...count).map { "a\($0)" }, from: "r", on: cluster[0])
        try save((1...count).map { "g\($0)" }, from: "r", on: cluster[1])
        cluster.settle()
        return cluster
    }

    @Test(arguments: [2, 40], [false, true])
    func `two runs from one revision give each editor one notice`(count: Int, hasHistory: Bool)
        throws
    {
        let cluster = try split(saving: count, hasHistory: hasHistory)
        #expect(forks(in: cluster) == [["a1 g\(count)"], ["g1 a\(count)"], [], []])
    }

    @Test func `an editor whose machine was off is told of a run that lacks her save`() throws {
        let cluster = Cluster.office(2)
        try cluster[1].save("r", of: article)
        cluster.goHome(1)
        try save(["a1"], from: "r", on: cluster[0])
        cluster.goHome(0)
        cluster.arrive(1)
        try save(["g1", "g2"], from: "r", on: cluster[1])
        cluster.arrive(0)
        cluster.settle()
        #expect(forks(in: cluster) == [["a1 g2"], ["g1 a1"]])
    }

    @Test func `a save from the middle of a colleague's run is a fork`() throws {
        let cluster = Cluster.office(2)
        try save(["r1"], from: "r", on: cluster[0])
        cluster.run(.seconds(1))
        cluster.partition([0], [1])
        cluster.run(.seconds(8))
        try save(["a1", "a2"], from: "r1", on: cluster[0])
        try save(["g1", "g2"], from: "r1", on: cluster[1])
        cluster.settle()
        #expect(forks(in: cluster) == [["a1 g2"], ["g1 a2"]])
    }

    @Test(arguments: [0, 1])
    func `an editor is told of her replaced save, although she went on from the other text`(
        first: Int
    ) throws {
        let cluster = Cluster.office(4)
        try cluster[2].save("r", of: article)
        cluster.run(.seconds(1))
        cluster.partition([0, 2], [1, 3])
        cluster.run(.seconds(8))
        for index in [first, 1 - first] {
            cluster[index].claim(article)
            cluster.run(.seconds(index == first ? 20 : 1))
        }
        for (index, revision, base) in [(0, "a1", "r"), (1, "g1", "r"), (0, "a2", "g1")] {
            let report = SaveReport(
                revision: try Text(revision, limit: 9), base: try Text(base, limit: 9))
            cluster[index].ask(.saved(article, report))
            cluster.run(.seconds(1))
        }
        cluster.settle()
        #expect(forks(in: cluster)[0] == ["a1 g1"])
    }

    @Test func `a notice outlasts later saves and restarts, until it is seen`() throws {
        let cluster = try split(saving: 1)
        let before = forks(in: cluster)
        for number in 1...80 {
            try cluster[number % 2].save("later \(number)", of: article)
            cluster.run(.milliseconds(100))
        }
        cluster.goHome(0, 1)
        cluster.arrive(0, 1)
        #expect(forks(in: cluster) == before && before[0].count == 1)
        cluster[0].ask(.see(Array(cluster[0].state.locking.claims.inbox.notices.keys)))
        cluster.goHome(0)
        cluster.arrive(0)
        #expect(forks(in: cluster) == [[], before[1], [], []])
    }

    @Test func `an undo and a further save are no fork`() throws {
        let cluster = Cluster.office(2)
        try save(["a1"], from: "r", on: cluster[0])
        cluster.goHome(0)
        cluster[1].claim(article)
        for (base, revision) in [("a1", "r"), ("r", "g2")] {
            let report = try SaveReport(
                revision: Text(revision, limit: 8), base: Text(base, limit: 8))
            cluster[1].ask(.saved(article, report))
        }
        cluster.arrive(0)
        cluster.settle()
        #expect(cluster[0].lastRevision(article) == "g2" && forks(in: cluster) == [[], []])
    }

    @Test func `runs that continue each other are no fork for a machine that was off`() throws {
        let cluster = Cluster.office(3)
        try save(["c1", "c2"], from: "r", on: cluster[2])
        cluster.goHome(2)
        try save((1...10).map { "a\($0)" }, from: "c2", on: cluster[0])
        cluster.run(.seconds(1))
        try save(["g1", "g2"], from: "a10", on: cluster[1])
        cluster.arrive(2)
        cluster.settle()
        #expect(forks(in: cluster) == [[], [], []])
    }

    @Test func `two runs of a folder's file are left to its watcher`() throws {
        let file = try ArticleID("Articles/lead.md")
        let cluster = Cluster.office(2)
        cluster.partition([0], [1])
        cluster.run(.seconds(8))
        for node in cluster.nodes {
            let hashes = [0, 1 + node.index, 3 + node.index].map {
                String(repeating: "\($0)", count: 16)
            }
            try node.save(hashes[1], of: file, from: hashes[0])
            try node.save(hashes[2], of: file, from: hashes[1])
        }
        cluster.settle()
        #expect(forks(in: cluster) == [[], []])
    }

    /// The disks of format 5 have saves and marks, but no stored notices.
    @Test(arguments: [(1, ["g1 a1"]), (2, [])])
    func `an upgrade keeps an unseen notice, and announces no other`(count: Int, kept: [String])
        throws
    {
        let cluster = try split(saving: count)
        cluster[0].ask(.see(Array(cluster[0].state.locking.claims.inbox.notices.keys)))
        cluster.goHome(0, 1)
        var disk = cluster[1].disk
        let boot = disk.boot(member: cluster[1].member, newsroom: cluster[1].newsroom)
        let evidence = SignedStatement(content: [], signature: [])
        disk.apply(boot.memory.forks.map { .memory(.forkSeen(article, $0.id)) })
        for save in boot.memory.saves {
            disk.apply([
                .memory(.forgetSave(article, save.id)), .memory(.save(save, evidence: evidence)),
            ])
        }
        cluster.restore(disk, to: 1)
        cluster.arrive(0)
        try cluster[0].save("a3", of: article, from: "a\(count)")
        cluster.run(.seconds(1))
        #expect(forks(in: cluster) == [[], kept, [], []])
    }
}
