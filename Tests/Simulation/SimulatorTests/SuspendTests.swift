import Newsroom
import Replication
import TestSupport
import Testing

@testable import Simulator

/// A laptop that resumes after sleeping for a minute or a month.
@Suite(.long) struct SuspendTests {
    private let article: ArticleID
    private let cluster: Cluster

    init() throws {
        article = try ArticleID("front-page")
        cluster = Cluster(3)
        cluster.run(.seconds(2))
        cluster[2].claim(article)
        cluster.run(.seconds(1))
    }

    /// Suspends the laptop until its lock is orphaned, and resumes it `span` later.
    private func closeTheLid(for span: Span, whileAsleep happens: () -> Void = {}) {
        cluster.suspend(2)
        cluster.run(.seconds(25))
        happens()
        cluster.run(.seconds(1))
        cluster.wake(2, leap: .milliseconds(span.milliseconds - 26_000))
        cluster.run(.milliseconds(201))
    }

    private static let spans: [Span] = [
        .seconds(60), .seconds(3_600), .days(1), .days(6), .days(8), .days(30),
    ]

    @Test(arguments: spans)
    func `a sleeping laptop keeps an uncontested lock for up to a week`(span: Span) {
        closeTheLid(for: span) { cluster.partition([0, 1], [2]) }
        let isKept = span < NewsroomLimits.horizon
        #expect(cluster[2].lock(article)?.condition == (isKept ? .unverified : nil))
        cluster.settle()
        #expect(cluster[2].lock(article)?.condition == (isKept ? .held : nil))
        #expect(cluster[0].lock(article)?.claim.member == (isKept ? cluster[2].member : nil))
        #expect(cluster[2].losses.map(\.reason) == (isKept ? [] : [.expired]))
    }

    @Test(arguments: spans)
    func `a laptop that lost its lock while asleep gets one notice with the reason`(span: Span) {
        closeTheLid(for: span) { cluster[0].claim(article) }
        cluster.settle()
        let isKept = span < NewsroomLimits.horizon
        #expect(cluster[2].losses.count == 1)
        #expect(cluster[2].losses[0].reason == (isKept ? .away : .expired))
        #expect(
            cluster[2].losses[0].winner?.member == (isKept ? cluster[0].member : nil))
        #expect(cluster[2].lock(article)?.claim.member == cluster[0].member)
    }

    @Test(arguments: spans)
    func `a machine that lost its lock while it was off gets one notice`(span: Span) {
        cluster.crash(2)
        cluster.run(.seconds(25))
        cluster[0].claim(article)
        cluster.run(.seconds(1))
        cluster.leap(span)
        cluster.run(.seconds(1))
        cluster.start(2)
        cluster.settle()
        #expect(cluster[2].losses.count == 1)
        #expect(cluster[2].losses.first?.article == article)
    }

    @Test func `a laptop that slept for a month brings back no lock that was released meanwhile`()
        throws
    {
        let article = try ArticleID("weather")
        cluster[0].claim(article)
        cluster.run(.seconds(2))
        cluster.closeLid(2)
        cluster[0].ask(.release(article))
        cluster.run(.seconds(2))
        for index in [0, 1] { cluster.stop(index) }
        cluster.leap(.days(30))
        cluster.start(1)
        cluster.run(.seconds(10))
        #expect([1, 2].allSatisfy { cluster[$0].lock(article) == nil })
    }

    @Test func `a second long sleep replaces the dormant claims of the first`() throws {
        let articles = try [ArticleID("weather"), ArticleID("sport")]
        for article in articles {
            cluster[0].claim(article)
            cluster.run(.seconds(2))
            cluster.closeLid(2)
            for index in [0, 1] { cluster.stop(index) }
            cluster.leap(.days(30))
            cluster.run(.seconds(10))
            let dormant = articles.flatMap { cluster[2].state.log.dormantClaims(of: $0) }
            #expect(dormant.map(\.article) == [article])
            for index in [0, 1] { cluster.start(index) }
            cluster.run(.seconds(30))
        }
    }

    @Test func `a notice survives restarts until it is marked as seen`() throws {
        cluster.leaveNoticesUnseen()
        closeTheLid(for: .days(8))
        let lost = try #require(cluster[2].losses.first)
        for _ in 0..<3 {
            cluster.crash(2)
            cluster.start(2)
            #expect(cluster[2].state.locking.claims.unseenLosses == [lost])
        }
        #expect(cluster[2].losses.count == 1, "told once, shown until it is seen")
        cluster[2].ask(.see([lost.claim]))
        cluster.run(.seconds(1))
        cluster.crash(2)
        cluster.start(2)
        #expect(cluster[2].state.locking.claims.unseenLosses.isEmpty)
        cluster.settle()
    }
}
