import Newsroom
import Replication
import Testing

@testable import Simulator

/// Who may save while connected, alone or cut off.
@Suite struct AloneTests {
    private let article: ArticleID

    init() throws { article = try ArticleID("front-page") }

    private func interruptions(of node: Node) -> Int {
        node.announcements.count { if case .unverified = $0 { true } else { false } }
    }

    @Test func theFirstEditorInTheMorningMaySaveAfterFiveSeconds() {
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

    @Test func anArrivingColleagueDoesNotInterruptHer() {
        let cluster = Cluster.office(3)
        cluster.goHome(0, 1, 2)
        cluster.arrive(0)
        cluster[0].claim(article)
        cluster.arrive(1)
        #expect(cluster[0].state.peers.connectivity == .connected)
        #expect(interruptions(of: cluster[0]) == 0)
    }

    @Test func anotherRouterWithTheSameAddressesIsNotTheOffice() {
        let cluster = Cluster.office(3)
        cluster.goHome(0, 1, 2)
        cluster.carryAway(0)
        cluster.arrive(0)
        cluster[0].claim(article)
        cluster.run(.seconds(30))
        #expect(cluster[0].doubt(article) == .cutOff(.hearsNobody))
    }

    @Test func underQuorumNobodyIsAlone() {
        let cluster = Cluster.office(3, founded: .quorum)
        cluster[0].claim(article)
        cluster.goHome(1, 2)
        #expect(!cluster[0].maySave(article))
        cluster.run(.seconds(30))
        #expect(cluster[0].doubt(article) == .cutOff(.hearsNobody))
        #expect(cluster.log.surveys == 0)
    }

    @Test func theGatewayIsNotProbedWhileColleaguesAreHeard() {
        let cluster = Cluster.office(3)
        let before = cluster.log.surveys
        cluster.run(.seconds(120))
        #expect(cluster.log.surveys == before)
    }

    @Test func oneOfTwoWorksOnWhenTheOtherFallsSilentButTakesNothingOfHers() throws {
        let (cluster, hers) = (Cluster.office(2), try ArticleID("sports"))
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

    @Test func aHolidayAndALogoutLeaveTheThirdAloneEvenWithoutARouter() {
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
    func twoLidsAtOnceAreLunchIfAnnouncedAndElseAPartition(isAnnounced: Bool) throws {
        let (cluster, hers) = (Cluster.office(3), try ArticleID("sports"))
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

    @Test func aSleepThatNeverComesEndsByItself() {
        let cluster = Cluster.office(2)
        cluster[0].claim(article)
        cluster[0].dispatch(.sleeping)
        #expect(cluster[0].doubt(article) == .cutOff(.sleeping))
        cluster.run(.seconds(40))
        #expect(cluster[0].maySave(article))
        #expect(cluster[1].lock(article)?.condition == .held)
    }

    @Test func aDaemonWithoutACableNeverPermitsASave() {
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
    func aHolderThatNobodyHearsIsUnverifiedWithinTheMargin(founded: TestNewsroom, count: Int) {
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

    @Test func beaconsThatEchoNothingOfThisNodeShowThatItIsNotAlone() {
        let cluster = Cluster.office(2)
        cluster.goHome(0, 1)
        cluster.cut([(0, 1)])
        cluster.arrive(0, 1)
        #expect(cluster[0].state.peers.connectivity == .cutOff(.unheard))
    }

    @Test func aLockFromBeforeLeavingColleaguesNeedsAPersonsClaim() throws {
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

    @Test func theLastOneToLeaveFindsHerLockAndTheOrphansOfTheEvening() throws {
        let (cluster, hers) = (Cluster.office(2), try ArticleID("sports"))
        cluster[0].claim(article)
        cluster[1].claim(hers)
        cluster.goHome(1, 0)
        cluster.arrive(0)
        #expect(cluster[0].maySave(article))
        #expect(cluster[0].lock(hers)?.claim.member == cluster[1].member)
        cluster.run(.seconds(11))
        #expect(cluster[0].lock(hers)?.condition == .orphaned)
    }

    @Test func lastKnownLocksAreNotAnnouncedAgainAndEndAtTheHorizon() {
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

    @Test func aColleaguesFinishedEveningDoesNotEndTheMorningsLock() throws {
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

    @Test func aClaimGetsAboveAStoresTokenWithinTheClocksBudget() throws {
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
    func aWorkingWeekBreaksNoRule(seed: UInt64) {
        var options = Options(seed: seed)
        options.isWorkingWeek = true
        let outcome = Run.play(options)
        #expect(outcome.violation == nil)
        #expect(outcome.milliseconds > 500_000)
    }
}
