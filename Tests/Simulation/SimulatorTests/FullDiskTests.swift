import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Simulator

/// Full disks, and machines that crash while their disk is full.
@Suite(.long) struct FullDiskTests {
    private let article: ArticleID
    private let cluster = Cluster(3)

    init() throws {
        article = try ArticleID("front-page")
        cluster.run(.seconds(2))
    }

    private func fillDisks() { cluster.rates.diskRefusals = 1_000 }

    private func makeRoom() { cluster.rates.diskRefusals = 0 }

    @Test func `a claim that failed on a full disk is not retried when space returns`() {
        fillDisks()
        cluster.crash(0)
        cluster.start(0)
        cluster.run(.seconds(1))
        #expect(cluster[0].claim(article) == nil)
        cluster.run(.seconds(1))
        #expect(cluster[0].replies == [.diskRefused(isDone: false)])
        #expect(cluster[0].state.locking.claims.check(article, nil) == .free)
        makeRoom()
        cluster.run(.seconds(10))
        #expect(cluster.nodes.allSatisfy { $0.lock(article) == nil })
        guard case .held? = cluster[1].claim(article) else {
            Issue.record("nobody has it")
            return
        }
        cluster.settle()
    }

    @Test(arguments: ["remove", "grant", "invite", "rekey", "rename"])
    func `a change of the roster fails on a full disk, and leaves no trace`(kind: String) throws {
        let other = cluster[2].member
        let terms = JoinCode(newsroom: cluster[0].newsroom, secret: InviteSecret())
            .invite(by: cluster[0].member, until: WallTime(millisecondsSinceEpoch: .max / 2))
        let commands: [String: Command] = [
            "remove": .remove(other), "grant": .grant(other), "invite": .invite(terms),
            "rekey": .rekey(other, terms), "rename": .rename(TestNewsroom.names(9)),
        ]
        let command = try #require(commands[kind])
        let before = cluster[0].state.facts
        fillDisks()
        #expect(cluster[0].ask(command) == .diskRefused(isDone: false))
        cluster.run(.seconds(3))
        makeRoom()
        cluster.run(.seconds(10))
        cluster.crash(0)
        cluster.start(0)
        cluster.run(.seconds(3))
        #expect(cluster.nodes.allSatisfy { $0.state.facts == before })
        #expect(cluster[0].ask(command) == .adopted)
        let after = cluster[0].state.facts
        cluster.partition([0], [1, 2])
        cluster.crash(0)
        cluster.start(0)
        #expect(cluster[0].state.facts == after && after != before)
    }

    @Test func `changes of the roster that are requested together are applied in order`() {
        cluster.setDiskDelay(.milliseconds(100))
        let other = cluster[2].member
        for command in [Command.remove(other), .grant(other), .grant(cluster[1].member)] {
            cluster.simulation.ask(command, cluster[0].host)
        }
        #expect(cluster[0].replies.isEmpty && cluster[0].state.roster.includes(other))
        cluster.run(.milliseconds(450))
        #expect(cluster[0].replies == [.adopted, .forbidden, .adopted])
    }

    @Test func `a newcomer stays provisional while the admin's disk is full`() {
        let cluster = Cluster(3, knowing: 2)
        cluster.run(.seconds(2))
        cluster.partition([0], [1, 2])
        cluster.start(2)
        cluster.run(.seconds(5))
        cluster.rates.diskRefusals = 1_000
        cluster.heal()
        cluster.run(.seconds(10))
        let newcomer = cluster[2].member
        #expect(cluster.nodes.allSatisfy { $0.state.roster.provisional == [newcomer] })
        cluster.settle()
        #expect(cluster.nodes.allSatisfy { $0.state.roster.admitted.contains(newcomer) })
    }

    @Test func `an editor is notified of an unwritten claim that a crash lost`() {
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

    @Test func `a lock that a crash lost goes to the first in line`() {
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

    /// Once peers advance the clock past its ceiling, a node needs a disk write before it can send
    /// anything.
    @Test func `a holder that a full disk keeps from sending reports its lock as unverified`() {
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
        guard case .unverified = cluster[0].state.locking.claims.check(article, nil) else {
            Issue.record("\(cluster[0].state.locking.claims.check(article, nil))")
            return
        }
        cluster.run(.seconds(25))
        #expect(cluster[1].lock(article)?.condition == .orphaned)
        makeRoom()
        cluster.run(.seconds(10))
        #expect(cluster.nodes.allSatisfy { $0.lock(article)?.condition == .held })
        cluster.settle()
    }

    @Test func `an unwritten release is repeated after a crash, with a notice`() {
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
