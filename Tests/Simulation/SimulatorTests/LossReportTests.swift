import Newsroom
import Replication
import Testing
import Wire

@testable import Simulator

/// An editor is notified of a lost lock once, whatever else happens at the same time.
@Suite struct LossReportTests {
    private let article: ArticleID
    private let cluster = Cluster(3)

    /// Node 1 holds the article.
    init() throws {
        article = try ArticleID("front-page")
        cluster.run(.seconds(3))
        cluster[1].claim(article)
        cluster.run(.milliseconds(1_070))
    }

    /// A released claim of the first term, from a new run of a stopped node.
    private func rivalEntries(of rival: Node) -> [NewsroomEntry] {
        let instance = Instance(start: cluster[1].state.node.clock.now, nonce: 1)
        let stamp = instance.start.advanced()
        let claim = Claim(
            article: article, id: StampID(lamport: stamp, member: rival.member),
            term: Term(clamping: 1), status: .released)
        return [
            rival.signer.sign(
                .presence(Presence(base: Version(1))), key: .presence, instance: instance,
                version: Version(1), lamport: stamp),
            rival.signer.sign(
                .claim(claim), key: .claim(article), instance: instance, version: Version(2),
                lamport: stamp),
        ]
    }

    @Test
    func `a claim that is renewed and lost in one step is not also reported as released`() throws {
        cluster.stop(2)
        cluster[0].ask(for: article, within: .seconds(125))
        cluster.run(.seconds(124))
        let holder = cluster[1]
        let held = try #require(holder.lock(article)?.claim)
        let waitRequest = try #require(holder.state.locking.openAsks(about: article).first)
        let due =
            holder.state.now.monotonic
            + (try #require(holder.state.locking.timeLeft(for: waitRequest)))
        // The rival arrives after the ask has timed out, and before the next tick.
        cluster.run(due - holder.host.clock.time(at: cluster.simulation.now).monotonic)
        cluster.run(.milliseconds(1))
        let endpoint = Endpoint(host: "10.9.9.9", port: 9)
        cluster.dispatch(.datagram(.entries(rivalEntries(of: cluster[2])), from: endpoint), to: 1)
        cluster.run(.seconds(1))
        #expect(holder.losses.map(\.reason) == [.unanswered])
        #expect(holder.losses.allSatisfy { $0.claim > held.id }, "the claim was renewed first")
        #expect(!holder.announcements.contains(.offered(held, to: cluster[0].member)))
    }

    @Test(arguments: [false, true])
    func `an expired claim is reported once, although colleagues still have it`(isSeen: Bool) {
        if !isSeen { cluster.leaveNoticesUnseen() }
        cluster.suspend(1)
        cluster.partition([0, 2], [1])
        cluster.run(.seconds(12))
        cluster.wake(1, leap: .days(8))
        cluster.run(.seconds(2))
        cluster.crash(1)
        #expect(cluster[0].lock(article)?.claim.member == cluster[1].member)
        cluster.start(1)
        cluster.settle()
        #expect(cluster[1].losses.map(\.reason) == [.expired])
    }

    @Test func `a loss that a full disk could not store is reported again after a crash`() {
        cluster.rates.diskRefusals = 1_000
        cluster[0].take(article)
        cluster.run(.seconds(2))
        #expect(cluster[1].losses.map(\.reason) == [.takenOver])
        #expect(cluster[1].state.locking.claims.unseenLosses.isEmpty)
        cluster.crash(1)
        cluster.rates.diskRefusals = 0
        cluster.start(1)
        cluster.settle()
        #expect(cluster[1].losses.map(\.reason) == [.takenOver, .takenOver])
    }

    @Test func `a member that crashes before storing its removal relearns and reports it once`() {
        cluster.setDiskDelay(.milliseconds(500))
        #expect(cluster[0].ask(.remove(cluster[1].member)) == .adopted)
        for _ in 0..<1_000 where !cluster[1].state.membership.isOutsider {
            cluster.run(.milliseconds(1))
        }
        #expect(cluster[1].state.membership.isOutsider && cluster[1].losses.isEmpty)
        cluster.crash(1)
        cluster.start(1)
        #expect(!cluster[1].state.membership.isOutsider)
        cluster.settle()
        #expect(cluster[1].state.membership.isOutsider)
        #expect(cluster[1].losses.map(\.reason) == [.removed])
    }
}
