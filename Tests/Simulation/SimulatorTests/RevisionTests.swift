import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// The last revision belongs to the newsroom, whatever happens to its saver or to the machines.
@Suite(.long) struct RevisionTests {
    private let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    private func forks(of node: Node) -> [String] {
        node.state.locking.claims.unseen.compactMap { announcement in
            guard case .revisionForked(let fork) = announcement else { return nil }
            return "\(fork.own.name) \(fork.other.name)"
        }
    }

    /// The first member saves 41, and the second 42.
    private func twoSaves(_ cluster: Cluster) throws {
        try cluster[0].save("41", of: article)
        cluster.run(.seconds(1))
        try cluster[1].save("42", of: article)
        cluster.run(.seconds(1))
    }

    @Test(arguments: [1, 30] as [Int64])
    func `the last revision survives its author's absence and everybody's restart`(days: Int64)
        throws
    {
        let cluster = Cluster.office(3)
        try twoSaves(cluster)
        cluster.goHome(1, 0, 2)
        cluster.leap(.days(days))
        cluster.arrive(0)
        cluster[0].claim(article)
        for arriving in [2, 1, nil] {
            #expect(!cluster[0].maySave(article, from: "41"))
            #expect(cluster[0].maySave(article, from: "42"))
            if let arriving { cluster.arrive(arriving) }
        }
        #expect(cluster.nodes.map { $0.lastRevision(article) } == ["42", "42", "42"])
    }

    @Test func `a newcomer learns the revision that a removed member saved`() throws {
        let cluster = Cluster.office(4, knowing: 3, hasHistory: true)
        try twoSaves(cluster)
        #expect(cluster[0].ask(.remove(cluster[1].member)) == .adopted)
        cluster.run(.seconds(2))
        try #require(cluster[2].lastRevision(article) == "42")
        cluster.start(3)
        cluster.run(.seconds(10))
        #expect(cluster[3].lastRevision(article) == "42")
        try cluster[3].save("43", of: article)
        cluster.run(.seconds(1))
        #expect(cluster[0].lastRevision(article) == "43")
    }

    @Test func `a claim that carries an older revision does not replace the last one`() throws {
        let cluster = Cluster.office(3)
        try cluster[0].save("41", of: article)
        cluster.run(.seconds(1))
        cluster.partition([0], [1, 2])
        try cluster[1].save("42", of: article)
        for _ in 0..<3 {
            cluster[0].claim(article)
            cluster[0].release(article)
        }
        cluster.settle()
        #expect(cluster.nodes.map { $0.lastRevision(article) } == ["42", "42", "42"])
    }

    @Test
    func `a revision that was saved while an editor was away is not reported as stale`() throws {
        let cluster = Cluster.office(3)
        try twoSaves(cluster)
        cluster.goHome(0, 2)
        try cluster[1].save("43", of: article)
        cluster.goHome(1)
        cluster.arrive(0)
        cluster[0].claim(article)
        #expect(!cluster[0].maySave(article, from: "41"))
        #expect(cluster[0].maySave(article, from: "43"))
        cluster.arrive(2)
        #expect(cluster[0].maySave(article, from: "43"), "this colleague knows no more than she")
        #expect(!cluster[0].maySave(article, from: "7"))
        cluster.arrive(1)
        #expect(cluster[0].maySave(article, from: "43"))
        #expect(!cluster[0].maySave(article, from: "42"))
    }

    @Test
    func `a save based on a revision that the node missed is the newest, and no fork`() throws {
        let cluster = Cluster.office(2, hasHistory: true)
        cluster.closeLid(0)
        for revision in ["42", "43", "44"] { try cluster[1].save(revision, of: article) }
        cluster.goHome(1)
        cluster.wake(0, leap: .days(1))
        cluster.run(.seconds(6))
        try cluster[0].save("45", of: article, from: "44")
        try cluster[0].save("46", of: article)
        cluster.arrive(1)
        #expect(cluster.nodes.map { $0.lastRevision(article) } == ["46", "46"])
        #expect(cluster.nodes.flatMap(forks).isEmpty)
    }

    @Test func `a save stays the last revision while colleagues do not know its base`() throws {
        let cluster = Cluster.office(3)
        cluster.closeLid(0)
        for revision in ["42", "43", "44"] { try cluster[1].save(revision, of: article) }
        cluster.goHome(1)
        try cluster[2].save("45", of: article)
        cluster.goHome(2)
        cluster.wake(0)
        cluster.run(.seconds(6))
        try cluster[0].save("46", of: article, from: "45")
        for arriving in [1, 2] {
            cluster.arrive(arriving)
            #expect([0, 1].map { cluster[$0].lastRevision(article) } == ["46", "46"])
        }
    }

    @Test
    func `a revision that an editor declares the newest stays so when older saves arrive`() throws {
        let cluster = Cluster.office(4)
        try cluster[0].save("41", of: article)
        cluster.goHome(0, 1)
        for revision in ["42", "43"] { try cluster[2].save(revision, of: article) }
        cluster.goHome(2)
        try cluster[3].save("44", of: article)
        cluster.goHome(3)
        cluster.arrive(0, 1)
        cluster[0].claim(article)
        #expect(!cluster[0].maySave(article, from: "44"))
        try cluster[0].save("44", of: article)
        cluster.arrive(2)
        #expect((0...2).map { cluster[$0].lastRevision(article) } == ["44", "44", "44"])
    }

    @Test func `a revert becomes the last revision, and is not a fork`() throws {
        let cluster = Cluster.office(2)
        for (index, revision) in [(0, "a"), (1, "b"), (0, "a"), (0, "c"), (1, "a")] {
            try cluster[index].save(revision, of: article)
            cluster.run(.seconds(1))
            #expect(cluster.nodes.map { $0.lastRevision(article) } == [revision, revision])
        }
        #expect(cluster.nodes.flatMap(forks).isEmpty)
    }

    @Test func `both editors of a fork have a notice until they mark it as seen`() throws {
        let cluster = Cluster.office(3, hasHistory: true)
        try cluster[2].save("41", of: article)
        cluster.run(.seconds(1))
        cluster.partition([0], [1, 2])
        try cluster[0].save("left", of: article)
        try cluster[1].save("right", of: article)
        cluster.settle()
        #expect(cluster.nodes.map(forks) == [["left right"], ["right left"], []])
        #expect(Set(cluster.nodes.map { $0.lastRevision(article) }).count == 1)
        let tenures = History.tenures(
            of: cluster[2].host.journal?.entries ?? [], under: LockPolicy.advisory.rules)
        #expect(
            Set(tenures.compactMap { $0.end?.revision?.description }) == ["41", "left", "right"])
        guard case .revisionForked(let fork)? = cluster[0].state.locking.claims.unseen.first else {
            return
        }
        cluster[0].ask(.see([fork.id]))
        cluster.goHome(0, 1)
        cluster.arrive(0, 1)
        #expect(cluster.nodes.map(forks) == [[], ["right left"], []])
    }

    @Test func `revisions expire only by a date that the colleagues' clocks confirm`() throws {
        let cluster = Cluster.office(2)
        try twoSaves(cluster)
        cluster.setWallClock(of: 0, by: .days(3_650))
        cluster.leap(.days(1))
        cluster.run(.seconds(20))
        #expect(cluster[0].lastRevision(article) == "42")
        cluster.setWallClock(of: 0, by: .days(1))
        cluster.leap(.days(90))
        cluster.run(.seconds(20))
        #expect(cluster.nodes.map { $0.lastRevision(article) } == [nil, nil])
    }

    @Test func `a clock that is set between two beacons expires no revision`() throws {
        let cluster = Cluster.office(2)
        try twoSaves(cluster)
        cluster.leap(.days(1))
        // Expiry is due once the node has listened for the grace period.
        while !cluster[0].state.peers.membersHere.contains(cluster[1].member) {
            cluster.run(.milliseconds(100))
        }
        cluster.run(.milliseconds(NewsroomLimits.orphanGrace.milliseconds - 1_000))
        cluster.cut([(from: 1, to: 0)])
        cluster.setWallClock(of: 0, by: .days(3_650))
        cluster.run(.seconds(2))
        #expect(cluster[0].state.peers.connectivity == .connected)
        #expect(cluster[0].lastRevision(article) == "42")
    }

    @Test func `only an article's newest 32 saves are stored`() throws {
        let cluster = Cluster.office(2)
        for number in 1...40 {
            try cluster[0].save("\(number)", of: article)
            cluster.run(.milliseconds(10))
        }
        cluster.goHome(1)
        let saves = cluster[1].disk.boot(member: cluster[1].member, newsroom: cluster[1].newsroom)
            .memory.saves
        #expect(saves.map(\.revision.name.description) == (9...40).map { "\($0)" })
    }
}
