import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Simulator

/// Waiting in line and handing over, under network faults.
@Suite(.long) struct LineTests {
    let article: ArticleID

    init() throws {
        article = try ArticleID("politics/budget")
    }

    /// Returns a cluster in which node 0 holds the article, and the nodes in `waiting` wait in that
    /// order.
    private func cluster(
        _ count: Int = 4, _ policy: LockPolicy = .advisory, waiting: [Int]
    ) -> Cluster {
        let cluster = Cluster(count, founded: policy == .quorum ? .quorum : .advisory)
        cluster.run(.seconds(2))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        for index in waiting {
            cluster[index].wait(for: article)
            cluster.run(.milliseconds(300))
        }
        return cluster
    }

    private func holder(_ node: Node) -> MemberID? { node.lock(article)?.claim.member }

    /// Returns the holders that the node announced, in order.
    private func holders(_ node: Node) -> [MemberID] {
        node.announcements.compactMap {
            switch $0 {
            case .claimed(let claim), .taken(let claim, _): claim.member
            default: nil
            }
        }
    }

    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `each release passes the article to the next member in line`(policy: LockPolicy) {
        let cluster = cluster(4, policy, waiting: [2, 3])
        for node in cluster.nodes {
            let line = node.state.locking.line(of: article).map(\.member)
            #expect(line == [cluster[2].member, cluster[3].member])
        }
        #expect(cluster[3].replies.last == .waiting(article, place: 2))
        #expect(cluster[0].release(article) != nil)
        cluster.run(.seconds(2))
        #expect(cluster.nodes.allSatisfy { holder($0) == cluster[2].member })
        #expect(cluster.nodes.allSatisfy { $0.state.locking.line(of: article).count == 1 })
        cluster[2].release(article)
        cluster.run(.seconds(2))
        for node in cluster.nodes {
            #expect(holders(node) == [0, 2, 3].map { cluster[$0].member })
            #expect(node.state.locking.line(of: article).isEmpty && node.losses.isEmpty)
        }
        cluster.settle()
    }

    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `a gift reaches its recipient however often another member claims it`(policy: LockPolicy) {
        let cluster = cluster(4, policy, waiting: [2])
        cluster.rates.loss = 300
        cluster[0].give(article, to: cluster[1])
        for _ in 0..<200 where holder(cluster[3]) != cluster[1].member {
            cluster[3].claim(article)
            cluster.run(.milliseconds(10))
        }
        cluster.run(.seconds(3))
        #expect(cluster.nodes.allSatisfy { holder($0) == cluster[1].member })
        #expect(cluster.nodes.allSatisfy { holders($0) == [0, 1].map { cluster[$0].member } })
        #expect(cluster[1].state.locking.line(of: article).map(\.member) == [cluster[2].member])
        #expect(
            !cluster[3].replies.contains { if case .held = $0 { true } else { false } },
            "\(cluster[3].replies)")
        cluster.settle()
    }

    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `a later claim does not announce an earlier gift again`(policy: LockPolicy) {
        let cluster = cluster(3, policy, waiting: [])
        let ada = cluster[0]
        let grace = cluster[1]
        let linus = cluster[2]
        let steps: [() -> Reply?] = [
            { ada.give(article, to: grace) },
            { grace.release(article) },
            { grace.claim(article) },
            { linus.take(article) },
            { grace.take(article) },
            { grace.give(article, to: linus) },
            { linus.give(article, to: grace) },
        ]
        for step in steps {
            _ = step()
            cluster.run(.seconds(1))
        }
        let givers = grace.announcements.compactMap { announcement -> MemberID? in
            if case .given(_, let giver) = announcement { giver } else { nil }
        }
        #expect(givers == [ada.member, linus.member])
        #expect(grace.holds(article))
    }

    @Test func `a member that is gone is skipped in line, and regains its place on return`() {
        let cluster = cluster(4, waiting: [1, 2])
        cluster.crash(1)
        cluster.run(.seconds(22))
        #expect(cluster[0].state.locking.line(of: article).map(\.member) == [cluster[2].member])
        cluster.start(1)
        cluster.run(.seconds(3))
        #expect(cluster[0].state.locking.place(of: cluster[1].member, for: article) == 1)
        #expect(cluster[1].state.locking.waitQueue.waits.count == 1, "its disk has kept it")
        cluster.crash(1)
        cluster.run(.seconds(22))
        cluster[0].release(article)
        cluster.run(.seconds(2))
        #expect(holder(cluster[3]) == cluster[2].member)
        cluster.start(1)
        cluster.run(.seconds(3))
        #expect(cluster[1].state.locking.place(of: cluster[1].member, for: article) == 1)
        cluster[2].release(article)
        cluster.run(.seconds(2))
        #expect(cluster.nodes.allSatisfy { holder($0) == cluster[1].member })
        cluster.settle()
    }

    @Test func `an article offered to an unreachable member passes to the next in line`() {
        let cluster = cluster(4, waiting: [1, 2])
        cluster.partition([1], [0, 2, 3])
        cluster.run(.milliseconds(100))
        // Node 1 still appears to be present, but cannot receive the release.
        cluster[0].release(article)
        cluster.run(.seconds(10))
        #expect(holder(cluster[0]) == nil)
        guard case .kept(let recipient)? = cluster[3].claim(article) else {
            Issue.record("not kept")
            return
        }
        #expect(recipient == cluster[1].member)
        cluster.run(.seconds(12))
        #expect(holder(cluster[0]) == cluster[2].member)
        cluster.heal()
        cluster.run(.seconds(10))
        #expect(Set(cluster.nodes.map(\.digest)).count == 1)
        #expect(cluster.nodes.allSatisfy { holder($0) == cluster[2].member })
        #expect(cluster[0].state.locking.place(of: cluster[1].member, for: article) == 1)
        cluster[2].unwait(article)
        cluster.settle()
    }

    @Test func `a crashed holder's article goes to the first in line`() {
        let cluster = cluster(4, waiting: [3, 2])
        cluster.crash(0)
        cluster.run(.seconds(21))
        #expect(cluster.nodes.dropFirst().allSatisfy { holder($0) == cluster[3].member })
        cluster.start(0)
        cluster.run(.seconds(3))
        #expect(cluster[0].losses.count == 1)
        cluster[3].release(article)
        cluster.run(.seconds(2))
        #expect(cluster.nodes.allSatisfy { holder($0) == cluster[2].member })
        cluster.settle()
    }

    @Test func `a restarted daemon does not claim an awaited article before it has synced`() {
        let cluster = cluster(3, waiting: [1])
        cluster.partition([1], [0, 2])
        cluster.crashForgettingPeers(1)
        cluster.start(1)
        cluster.run(.seconds(4))
        #expect(
            cluster[1].state.locking.claims.lockTable.contests[article] == nil,
            "it has heard of nobody's claim")
        #expect(!cluster[1].state.peers.detector.isVerified)
        cluster.heal()
        cluster.run(.seconds(5))
        #expect(cluster.nodes.allSatisfy { holder($0) == cluster[0].member })
        #expect(cluster.nodes.allSatisfy { holders($0).allSatisfy { $0 == cluster[0].member } })
        cluster.settle()
    }

    @Test func `a killed program leaves the line when its session expires`() {
        let cluster = cluster(3, waiting: [])
        let session = SessionID(high: 1, low: 2)
        cluster[1].ask(.openSession(session))
        cluster[1].wait(for: article, session: session)
        cluster[2].wait(for: article)
        cluster.run(.seconds(1))
        #expect(cluster[0].state.locking.place(of: cluster[2].member, for: article) == 2)
        cluster.dispatch(.sessionClosed(session), to: 1)
        cluster.run(.seconds(5))
        cluster[0].release(article)
        cluster.run(.seconds(4))
        #expect(holder(cluster[0]) == nil, "it may come back for its turn")
        cluster.run(.seconds(3))
        #expect(cluster.nodes.allSatisfy { holder($0) == cluster[2].member })
        #expect(cluster[1].state.locking.waitQueue.waits.isEmpty)
        cluster.settle()
    }

    @Test(arguments: [LockPolicy.advisory, .quorum])
    func `an unanswered ask moves the lock to the asker, ahead of the line`(policy: LockPolicy) {
        let cluster = cluster(4, policy, waiting: [2])
        cluster.rates.loss = 200
        guard case .asked? = cluster[1].ask(for: article, within: .seconds(125)) else {
            Issue.record("\(cluster[1].replies)")
            return
        }
        cluster.run(.seconds(124))
        #expect(cluster.nodes.allSatisfy { holder($0) == cluster[0].member })
        cluster.run(.seconds(4))
        #expect(cluster.nodes.allSatisfy { holder($0) == cluster[1].member })
        #expect(cluster.nodes.allSatisfy { holders($0) == [0, 1].map { cluster[$0].member } })
        #expect(cluster[0].losses.map(\.reason) == [.unanswered])
        cluster.settle()
    }

    @Test func `an unanswered ask does not move the lock to an asker that is gone`() {
        let cluster = cluster(3, waiting: [])
        cluster[1].ask(for: article, within: .seconds(125))
        cluster.run(.seconds(1))
        cluster.crash(1)
        cluster.run(.seconds(150))
        #expect(holder(cluster[2]) == cluster[0].member)
        cluster.start(1)
        cluster.run(.seconds(4))
        #expect(holder(cluster[2]) == cluster[0].member, "its time counts from when it is back")
        cluster[0].answer(article, .declined)
        cluster.run(.seconds(130))
        #expect(holder(cluster[2]) == cluster[0].member)
        #expect(cluster[1].state.locking.waitQueue.waits.isEmpty)
        cluster.settle()
    }

    @Test func `an ask and a decline that were confirmed survive a crash`() {
        let cluster = cluster(3, waiting: [])
        cluster.setDiskDelay(.milliseconds(300))
        #expect(cluster[1].ask(for: article, within: .seconds(20)) != nil)
        cluster.crash(1)
        #expect(
            cluster[1].disk.boot(member: cluster[1].member, newsroom: cluster[1].newsroom).waits
                .count == 1)
        #expect(cluster[0].answer(article, .declined) != nil)
        cluster.crash(0)
        cluster.arrive(0, 1)
        cluster.run(.seconds(130))
        #expect(holder(cluster[2]) == cluster[0].member)
        #expect(cluster[1].state.locking.waitQueue.waits.isEmpty)
    }

    @Test func `invalid or repeated waits and gifts get an answer and change nothing`() {
        let cluster = cluster(3, waiting: [1])
        let digest = cluster[0].digest
        guard case .held? = cluster[0].wait(for: article),
            case .mine? = cluster[0].give(article, to: cluster[0]),
            case .refused(_, .heldByOther)? = cluster[1].give(article, to: cluster[2])
        else {
            Issue.record("\(cluster[0].replies) \(cluster[1].replies)")
            return
        }
        #expect(cluster[2].unwait(article) == .notWaiting)
        #expect(
            cluster[0].ask(.give(article, TestNewsroom.foreign.identities[0].member)) == .noMember)
        cluster.crash(2)
        cluster.run(.seconds(1))
        #expect(cluster[0].give(article, to: cluster[2]) == .absent(cluster[2].member))
        #expect(cluster[0].digest == digest)
        let other = try? ArticleID("free")
        #expect(other.flatMap { cluster[0].give($0, to: cluster[1]) } == .free)
        #expect(cluster[1].wait(for: article) == .waiting(article, place: 1), "its place stays")
        cluster.start(2)
        cluster.settle()
    }

    @Test(arguments: [25, 40, 55])
    func `waiters keep their order through a minority`(seconds: Int64) {
        let cluster = cluster(5, .quorum, waiting: [1, 2])
        cluster.partition([1, 2], [0, 3, 4])
        cluster.crash(0)
        cluster.run(.seconds(seconds))
        cluster.heal()
        cluster.run(.seconds(40))
        #expect(
            cluster.nodes.dropFirst().map(holder) == Array(repeating: cluster[1].member, count: 4))
    }

    @Test(arguments: [false, true])
    func `a waiter in a minority claims nothing from a holder who is still at work`(
        hasMomentsMajority: Bool
    ) {
        let cluster = cluster(5, .quorum, waiting: [1])
        cluster.partition([1, 2], [0, 3, 4])
        cluster.run(.seconds(30))
        var request = Acquisition(of: article, entering: nil, in: cluster[2].state.locking)
        guard case .end(.refused(_, .cutOff))? = request.next(in: cluster[2].state.locking) else {
            Issue.record("the minority does not say that it is cut off")
            return
        }
        if hasMomentsMajority {
            cluster.partition([1, 2, 3], [0, 4])
            cluster.run(.seconds(3))
            cluster.partition([1, 2], [0, 3, 4])
            cluster.run(.seconds(20))
        }
        cluster.heal()
        cluster.run(.seconds(30))
        #expect(cluster.nodes.allSatisfy { holder($0) == cluster[0].member && $0.losses.isEmpty })
        #expect(cluster[1].state.locking.place(of: cluster[1].member, for: article) == 1)
    }
}
