import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

extension Node {
    @discardableResult
    func reserve(_ article: ArticleID) -> Reply? {
        var details = ClaimDetails()
        details.reserves = true
        return ask(.claim(article, details, offline: false))
    }
}

/// Linus reserves a story, and then leaves the office.
@Suite(.long) struct ReservationTests {
    enum Departure: CaseIterable { case shutdown, crash, powerCut, sleep }

    private static let policies: [LockPolicy] = [.advisory, .quorum]
    private let story: ArticleID
    private let page = SessionID(high: 1, low: 1)

    init() throws { story = try ArticleID("derby") }

    private func office(_ policy: LockPolicy = .advisory, reserving article: ArticleID? = nil)
        -> Cluster
    {
        let cluster = Cluster.office(under: policy)
        cluster[0].reserve(article ?? story)
        cluster.run(.seconds(2))
        return cluster
    }

    private func leave(_ cluster: Cluster, by departure: Departure = .shutdown) {
        switch departure {
        case .shutdown: cluster.stop(0)
        case .crash: cluster.crash(0)
        case .powerCut: cluster.cutPower(0)
        case .sleep: cluster.closeLid(0)
        }
        cluster.run(.seconds(40))
    }

    private func isReserved(by node: Node, in cluster: Cluster) -> Bool {
        let lock = cluster[2].lock(story)
        return lock?.claim.member == node.member && lock?.condition == .held
            && lock?.claim.isReserved == true
    }

    @Test(arguments: policies, Departure.allCases)
    func `it stays held against claims, requests and the line, also after a return`(
        policy: LockPolicy, departure: Departure
    ) throws {
        let cluster = office(policy)
        cluster[2].wait(for: story)
        for _ in ["in the run of the claim", "and after a return"] {
            leave(cluster, by: departure)
            let lock = try #require(cluster[1].lock(story)?.claim)
            #expect(isReserved(by: cluster[0], in: cluster))
            #expect(lock.isByHand, "which keeps out a daemon that knows no reservations")
            #expect(cluster[1].state.locking.changes(under: lock) == nil)
            #expect(cluster[1].claim(story) == .refused(lock, .heldByOther))
            #expect(
                cluster[1].ask(for: story, within: .seconds(30)) == .refused(lock, .heldByOther))
            if departure == .sleep { cluster.wake(0) } else { cluster.start(0) }
            cluster.run(.seconds(15))
            #expect(cluster[0].maySave(story))
        }
        cluster[0].release(story)
        cluster.run(.seconds(3))
        #expect(cluster[1].lock(story)?.claim.member == cluster[2].member)
        #expect(cluster[1].lock(story)?.claim.isReserved == false)
    }

    @Test(arguments: policies)
    func `a take-over needs no confirmation, and ends the reservation`(policy: LockPolicy) {
        let cluster = office(policy)
        leave(cluster)
        cluster[1].ask(.take(story, ClaimDetails(), offline: false, .asking))
        cluster.run(.seconds(3))
        #expect(cluster[1].maySave(story) && cluster[1].lock(story)?.claim.isReserved == false)
        cluster.start(0)
        cluster.run(.seconds(15))
        #expect(cluster[0].losses.map(\.reason) == [.takenOver])
    }

    @Test func `an unanswered request does not get it`() {
        let cluster = office()
        cluster.run(NewsroomLimits.activeFor)
        cluster[1].ask(for: story, within: .seconds(30))
        cluster.run(.seconds(40))
        #expect(isReserved(by: cluster[0], in: cluster))
    }

    @Test(arguments: [true, false])
    func `a plain claim and a page that closes leave it reserved`(isPageFirst: Bool) {
        let cluster = Cluster.office(3)
        cluster[0].ask(.openSession(page))
        if isPageFirst { cluster[0].claim(story, in: page) }
        cluster[0].reserve(story)
        cluster[0].claim(story, in: page)
        cluster[0].claim(story)
        cluster[0].ask(.endSession(page))
        cluster.run(.seconds(2))
        leave(cluster)
        #expect(isReserved(by: cluster[0], in: cluster))
    }

    @Test(arguments: policies)
    func `it follows the lock to a linked machine, even into a page`(policy: LockPolicy) {
        let cluster = office(policy)
        cluster[0].ask(.vouch(cluster[1].member, isOwn: true))
        cluster[1].ask(.vouch(cluster[0].member, isOwn: true))
        cluster.run(.seconds(2))
        cluster[1].ask(.openSession(page))
        cluster[1].claim(story, in: page)
        cluster.run(.seconds(3))
        cluster[1].ask(.endSession(page))
        cluster.stop(1)
        cluster.run(.seconds(40))
        #expect(isReserved(by: cluster[1], in: cluster))
    }

    @Test(arguments: [true, false])
    func `a hand-over passes it to a waiting linked machine, and a release does not`(gives: Bool) {
        let cluster = office(reserving: story)
        cluster[1].wait(for: story)
        cluster[0].ask(.vouch(cluster[1].member, isOwn: true))
        cluster[1].ask(.vouch(cluster[0].member, isOwn: true))
        cluster.run(.seconds(2))
        if gives { cluster[0].give(story, to: cluster[1]) } else { cluster[0].release(story) }
        cluster.run(.seconds(3))
        #expect(cluster[1].maySave(story) && cluster[1].lock(story)?.claim.isReserved == gives)
    }

    @Test(arguments: [true, false])
    func `a file, or a story with unsaved changes, becomes an unsaved orphan`(isFile: Bool) throws {
        let article = isFile ? try ArticleID("Articles/derby.md") : story
        let cluster = office(reserving: article)
        cluster[2].ask(.setFolders([try Text("Articles", limit: 8)], nil))
        if !isFile { cluster[0].ask(.reportChanges(article, ChangeReport(.unsaved))) }
        cluster.run(.seconds(1))
        leave(cluster)
        let lock = try #require(cluster[1].lock(article))
        #expect(lock.condition == .orphaned)
        #expect(cluster[1].claim(article) == .refused(lock.claim, .unsaved))
        let take = Command.take(article, ClaimDetails(), offline: false, .asking)
        #expect(cluster[1].ask(take) == .refused(lock.claim, .needsConfirmation))
    }

    @Test func `after seven days of absence, it ends when its holder returns`() {
        let cluster = office()
        leave(cluster)
        for _ in 1...3 {
            cluster.leap(.seconds(2 * 86_400))
            cluster.run(.seconds(40))
            #expect(isReserved(by: cluster[0], in: cluster))
        }
        cluster[1].wait(for: story)
        cluster.leap(.seconds(2 * 86_400))
        cluster.run(.seconds(60))
        #expect(isReserved(by: cluster[0], in: cluster))
        cluster.start(0)
        cluster.run(.seconds(30))
        #expect(cluster[1].maySave(story))
    }

    @Test func `a colleague's own holiday does not end it`() throws {
        let cluster = office()
        cluster.stop(1)
        for _ in 1...2 {
            cluster.leap(.seconds(4 * 86_400))
            cluster.run(.seconds(40))
        }
        leave(cluster)
        cluster.start(1)
        cluster.run(.seconds(60))
        let lock = try #require(cluster[1].lock(story)?.claim)
        #expect(cluster[1].claim(story) == .refused(lock, .heldByOther))
    }
}
