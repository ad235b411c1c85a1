import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// Who may save while connected, alone or cut off.
@Suite(.long) struct AloneTests {
    private let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    private func interruptions(of node: Node) -> Int {
        node.announcements.count { if case .unverified = $0 { true } else { false } }
    }

    @Test func `the first editor in the morning may save after five seconds`() {
        let cluster = Cluster.office(3)
        cluster.goHome(0, 1, 2)
        cluster.start(0)
        cluster.run(.seconds(1))
        cluster[0].claim(article)
        cluster.run(.milliseconds(3_900))
        #expect(cluster[0].doubt(article) == .cutOff(.listening))
        cluster.run(.milliseconds(500))
        #expect(cluster[0].state.peers.connectivity == .alone)
        #expect(cluster[0].maySave(article))
        #expect(cluster[0].state.locking.presence.allSatisfy { $0.heard != nil })
    }

    @Test func `an editor who works alone keeps a verified lock when a colleague arrives`() {
        let cluster = Cluster.office(3)
        cluster.goHome(0, 1, 2)
        cluster.arrive(0)
        cluster[0].claim(article)
        cluster.arrive(1)
        #expect(cluster[0].state.peers.connectivity == .connected)
        #expect(interruptions(of: cluster[0]) == 0)
    }

    @Test func `a machine behind another router with the office's addresses is cut off`() {
        let cluster = Cluster.office(3)
        cluster.goHome(0, 1, 2)
        cluster.carryAway(0)
        cluster.arrive(0)
        cluster[0].claim(article)
        cluster.run(.seconds(30))
        #expect(cluster[0].doubt(article) == .cutOff(.hearsNobody))
    }

    @Test func `under quorum, the last editor in the office is cut off and may not save`() {
        let cluster = Cluster.office(3, founded: .quorum)
        cluster[0].claim(article)
        cluster.goHome(1, 2)
        #expect(!cluster[0].maySave(article))
        cluster.run(.seconds(30))
        #expect(cluster[0].doubt(article) == .cutOff(.hearsNobody))
        #expect(cluster.log.surveys == 0)
    }

    @Test func `the router is not probed while colleagues are heard`() {
        let cluster = Cluster.office(3)
        let before = cluster.log.surveys
        cluster.run(.seconds(120))
        #expect(cluster.log.surveys == before)
    }

    @Test
    func `if her only colleague goes silent, an editor may save but not claim his lock`() throws {
        let cluster = Cluster.office(2)
        let hers = try ArticleID("sports")
        cluster[0].claim(article)
        cluster[1].claim(hers)
        cluster.run(.seconds(1))
        cluster.suspend(1)
        cluster.run(.seconds(60))
        #expect(cluster[0].maySave(article))
        #expect(interruptions(of: cluster[0]) == 0)
        #expect(cluster[0].doubt(hers) == .lastKnown)
        let lock = try #require(cluster[0].lock(hers)).claim
        #expect(cluster[0].claim(hers) == .refused(lock, .cutOff))
        cluster[0].claim(hers, offline: true)
        #expect(cluster[0].maySave(hers))
    }

    @Test
    func `with one colleague absent and one logged out, an editor is alone without a router`() {
        let cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster.goHome(2, 0)
        cluster.arrive(0)
        cluster[0].claim(article)
        cluster.goHome(1)
        cluster.run(.seconds(30))
        #expect(cluster[0].state.peers.connectivity == .alone)
        #expect(cluster[0].maySave(article))
    }

    @Test(arguments: [true, false])
    func `two colleagues who sleep at once look like a partition unless they announce it`(
        isAnnounced: Bool
    ) throws {
        let cluster = Cluster.office(3)
        let hers = try ArticleID("sports")
        cluster[0].claim(article)
        cluster[1].claim(hers)
        cluster.run(.seconds(1))
        [1, 2].forEach(isAnnounced ? cluster.closeLid : cluster.suspend)
        cluster.run(.seconds(10))
        #expect(cluster[0].doubt(article) == (isAnnounced ? nil : .cutOff(.suspectedPartition)))
        #expect(cluster[0].lock(hers)?.claim.member == cluster[1].member, "sleep releases nothing")
        for index in 1...2 { cluster.wake(index) }
        cluster.settle()
        #expect(cluster[0].maySave(article) && cluster[1].maySave(hers))
    }

    @Test func `a daemon permits saves again if an announced sleep never happens`() {
        let cluster = Cluster.office(2)
        cluster[0].claim(article)
        cluster[0].dispatch(.sleeping)
        #expect(cluster[0].doubt(article) == .cutOff(.sleeping))
        cluster.run(.seconds(40))
        #expect(cluster[0].maySave(article))
        #expect(cluster[1].lock(article)?.condition == .held)
    }

    @Test func `a daemon that starts away from the office keeps its lock unverified`() {
        let cluster = Cluster.office(2)
        cluster.goHome(0)
        cluster[1].claim(article)
        cluster.carryAway(0)
        cluster.start(0)
        cluster.run(.milliseconds(50))
        cluster[0].claim(article)
        for _ in 0..<200 {
            #expect(cluster[0].lock(article)?.condition == .unverified)
            cluster.run(.milliseconds(100))
        }
    }

    @Test(arguments: [TestNewsroom.advisory, .quorum], [3, 12])
    func `the lock of a holder that nobody hears is unverified within eight seconds`(
        founded: TestNewsroom, count: Int
    ) {
        let cluster = Cluster.office(count, founded: founded)
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.cut((1..<count).map { (0, $0) })
        cluster.run(.milliseconds(7_400))
        for _ in 0..<30 {
            #expect(cluster[0].doubt(article) == .cutOff(.unheard))
            cluster.run(.seconds(1))
        }
        cluster.settle()
        #expect(cluster[0].maySave(article))
    }

    @Test func `a node that hears a colleague but is not heard is cut off, not alone`() {
        let cluster = Cluster.office(2)
        cluster.goHome(0, 1)
        cluster.cut([(0, 1)])
        cluster.arrive(0, 1)
        #expect(cluster[0].state.peers.connectivity == .cutOff(.unheard))
    }

    @Test
    func `an editor who left before colleagues must claim again to save while alone`() throws {
        let cluster = Cluster.office(2)
        let session = SessionID(high: 1, low: 1)
        cluster[0].claim(article)
        let token = try #require(cluster[0].lock(article)).claim.id
        cluster.goHome(0, 1)
        for _ in 0..<2 {
            cluster.arrive(0)
            cluster[0].ask(.openSession(session))
            cluster[0].ask(.claim(article, ClaimDetails(session: session), offline: false))
            #expect(cluster[0].doubt(article) == .unconfirmed)
            cluster.goHome(0)
        }
        cluster.arrive(0)
        cluster[0].claim(article)
        #expect(cluster[0].maySave(article))
        #expect(cluster[0].lock(article)?.claim.id == token)
        cluster.goHome(0)
        cluster.arrive(0)
        #expect(cluster[0].maySave(article), "nobody was there when she left this time")
    }

    @Test
    func `the last editor to leave may save next morning, and others' locks are orphaned`() throws {
        let cluster = Cluster.office(2)
        let hers = try ArticleID("sports")
        cluster[0].claim(article)
        cluster[1].claim(hers)
        cluster.goHome(1, 0)
        cluster.arrive(0)
        #expect(cluster[0].maySave(article))
        #expect(cluster[0].lock(hers)?.claim.member == cluster[1].member)
        cluster.run(.seconds(11))
        #expect(cluster[0].lock(hers)?.condition == .orphaned)
    }

    @Test func `colleagues' stored locks are restored silently, and dropped after a week`() {
        let cluster = Cluster.office(2)
        cluster[1].claim(article)
        cluster.goHome(0, 1)
        let earlier = cluster[0].announcements.count
        cluster.arrive(0)
        #expect(cluster[0].doubt(article) == .lastKnown)
        #expect(cluster[0].announcements.dropFirst(earlier) == [.caughtUp])
        cluster.goHome(0)
        cluster.leap(.days(8))
        cluster.arrive(0)
        #expect(cluster[0].lock(article) == nil)
    }

    @Test
    func `a lock claimed alone survives news of a colleague's earlier released claims`() throws {
        let cluster = Cluster.office(3)
        cluster.goHome(0)
        for revision in ["1", "2"] { try cluster[1].save(revision, of: article) }
        cluster.goHome(1, 2)
        cluster.arrive(0)
        cluster[0].claim(article)
        cluster.arrive(1, 2)
        #expect(cluster[0].maySave(article, from: "2"))
        #expect(cluster[0].losses.isEmpty)
    }

    @Test func `a lock claimed between hearing a colleague and syncing with her is kept`() throws {
        let cluster = Cluster.office(3)
        cluster.goHome(0)
        for revision in ["1", "2"] { try cluster[1].save(revision, of: article) }
        cluster.goHome(2)
        cluster.closeLid(1)
        cluster.arrive(0)
        cluster.block(streams: true)
        cluster.wake(1)
        cluster.run(.milliseconds(2_500))
        try #require(cluster[0].state.peers.membersHere.count == 2)
        cluster[0].claim(article)
        try #require(cluster[0].lock(article)?.claim.term == Term.zero.next, "she is not synced")
        cluster.heal()
        cluster.run(.seconds(10))
        #expect(cluster[0].maySave(article, from: "2"))
        #expect(cluster[0].losses.isEmpty)
    }

    @Test func `a claim can ask for a token above a given one, unless that is too far ahead`()
        throws
    {
        let cluster = Cluster.office(2)
        cluster[0].claim(article)
        var details = ClaimDetails()
        details.above = LamportStamp(clamping: 1_000_000)
        cluster[0].ask(.claim(article, details, offline: false))
        cluster.run(.seconds(1))
        let lock = try #require(cluster[1].lock(article)).claim
        #expect(lock.id.lamport.value > 1_000_000 && lock.member == cluster[0].member)
        let clock = cluster[0].state.node.clock.now
        details.above = LamportStamp(clamping: 1 << 30)
        #expect(
            cluster[0].ask(.claim(article, details, offline: false))
                == .tokenTooHigh(limit: clock.advanced(by: NewsroomLimits.clockAdvance)))
        #expect(cluster[0].state.node.clock.now == clock)
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func `a simulated working week violates no invariant`(seed: UInt64) {
        var options = Options(seed: seed)
        options.isWorkingWeek = true
        let outcome = Run.play(options)
        #expect(outcome.violation == nil)
        #expect(outcome.milliseconds > 500_000)
    }
}
