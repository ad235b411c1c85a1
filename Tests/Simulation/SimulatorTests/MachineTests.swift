import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Simulator

/// Machines that are stopped, suspended or lose power.
@Suite(.long) struct MachineTests {
    private let article: ArticleID
    private let cluster = Cluster(3)

    init() throws {
        article = try ArticleID("front-page")
        cluster.run(.seconds(2))
        cluster[2].claim(article)
        cluster.run(.seconds(1))
    }

    private func status(of index: Int) -> PeerStatus? {
        cluster[0].state.peers[cluster[index].member]?.status
    }

    @Test func `a daemon that stops cleanly is marked as gone at once`() {
        cluster.stop(2)
        cluster.run(.milliseconds(100))
        #expect(!cluster[2].isAlive)
        #expect(status(of: 2) == .gone)
        cluster.start(2)
        cluster.settle()
        #expect(cluster[0].lock(article)?.claim.member == cluster[2].member)
    }

    @Test
    func `a restarted daemon announces colleagues' locks, then that it has caught up`() throws {
        cluster.crashForgettingPeers(0)
        let before = cluster[0].announcements.count
        cluster.start(0)
        cluster.run(.seconds(7))
        let told = Array(cluster[0].announcements.dropFirst(before))
        let claimed = told.firstIndex {
            if case .claimed(let claim) = $0 { claim.article == article } else { false }
        }
        let caughtUp = told.indices.filter { told[$0] == .caughtUp }
        #expect(caughtUp.count == 1 && cluster[0].state.peers.detector.isCaughtUp)
        #expect(try #require(claimed) < #require(caughtUp.first))
    }

    @Test func `a restarted daemon has not caught up until it reaches a colleague`() {
        cluster.crash(0)
        cluster.partition([0], [1, 2])
        cluster.start(0)
        cluster.run(.seconds(20))
        #expect(!cluster[0].state.peers.detector.isCaughtUp)
        cluster.heal()
        cluster.run(.seconds(12))
        #expect(cluster[0].state.peers.detector.isCaughtUp)
    }

    @Test func `a machine without power is marked as gone after five seconds of silence`() {
        cluster.cutPower(2)
        cluster.run(.seconds(2))
        #expect(status(of: 2) != .gone)
        cluster.run(.seconds(5))
        #expect(status(of: 2) == .gone)
        cluster.start(2)
        cluster.settle()
        #expect(cluster[2].losses.isEmpty)
    }

    /// The timing of the tick that detects the silence must not lengthen the grace period.
    @Test func `a lock is orphaned 20 seconds after its holder was last heard`() throws {
        cluster.cutPower(2)
        cluster.run(.seconds(6))
        let peer = try #require(cluster[0].state.peers[cluster[2].member])
        let heard = try #require(peer.heard)
        #expect(peer.goneSince == heard + NewsroomLimits.goneAfter)
        cluster.run(.milliseconds(14_240))
        guard case .held? = cluster[0].claim(article) else {
            Issue.record("not orphaned in 20 s")
            return
        }
        cluster.start(2)
        cluster.settle()
    }

    /// An instance sends a hello and ends before its first beacon. Its machine restarts with an
    /// older disk.
    @Test func `a daemon run known only from its hello is forgotten after its link closes`() {
        let link = LinkID(99)
        let member = cluster[2].member
        let run = Instance(start: LamportStamp(clamping: 50_000), nonce: 1)
        let state = cluster[0].state
        let hello = Hello(
            tag: Hello.tag(
                of: state.membership.newsroom, from: member, to: state.member,
                hash: cluster[0].signer.hash),
            instance: run, lamport: run.start,
            factsDigest: state.facts.digest, port: 7947, digestHint: 0)
        let endpoint = Endpoint(host: "10.0.0.3", port: 40_000)
        cluster.dispatch(.linkUp(link, member, endpoint, isDialled: false), to: 0)
        cluster.dispatch(.message(link, .hello(hello)), to: 0)
        #expect(cluster[0].state.peers[member]?.instance == run)
        cluster.dispatch(.linkDown(link), to: 0)
        cluster.run(.seconds(8))
        #expect(cluster[0].state.peers[member]?.instance == cluster[2].state.node.instance)
        #expect(status(of: 2) == .here)
        cluster.settle()
    }

    @Test func `a machine that wakes has an unverified lock until it learns of the loss`() {
        cluster.suspend(2)
        cluster.run(.seconds(25))
        guard case .held? = cluster[0].claim(article) else {
            Issue.record("a sleeper's lock is no orphan")
            return
        }
        cluster.partition([0, 1], [2])
        cluster.wake(2, leap: .seconds(3_600))
        cluster.run(.milliseconds(201))
        #expect(cluster[2].lock(article)?.condition == .unverified)
        #expect(cluster[2].lock(article)?.claim.member == cluster[2].member)
        cluster.settle()
        #expect(cluster[2].losses.map(\.winner?.member) == [cluster[0].member])
    }

    @Test func `a member that is reachable only through a colleague stays here with its lock`() {
        cluster.cut([(from: 2, to: 0), (from: 0, to: 2)])
        cluster.run(.seconds(30))
        #expect(status(of: 2) == .here)
        #expect(cluster[0].lock(article)?.condition == .held)
        cluster.settle()
    }
}
