import Redux
import Replication
import TestSupport
import Testing
import Wire

@testable import Newsroom
@testable import NewsroomClaims
@testable import NewsroomLocking
@testable import NewsroomValues

/// One member's messages advance the clock by a limited amount, at once and per minute.
@Suite struct ClockBudgetTests {
    private let store: Store<NewsroomReducer>
    private let ada = Founding.shared.identities[0]
    private let grace = Founding.shared.identities[1]
    private let advance = NewsroomLimits.clockAdvance

    init() {
        store = Founding.shared.startedStore(of: ada, at: ClockBudgetTests.time(0))
    }

    private static func time(_ seconds: Int64) -> Time {
        Time(monotonic: Moment(milliseconds: seconds * 1_000), wall: .unknown)
    }

    private var clock: UInt64 { store.state.node.clock.now.value }

    /// Delivers a member's claim by multicast.
    private func hear(
        _ article: ArticleID, of other: Wire.Identity, version: UInt64, stamp: UInt64,
        term: UInt64 = 1, at seconds: Int64
    ) {
        let lamport = LamportStamp(clamping: stamp)
        let claim = Claim(
            article: article, id: StampID(lamport: lamport, member: other.member),
            term: Term(clamping: term))
        let signer = Signer(identity: other, newsroom: Founding.shared.newsroom)
        let instance = Instance(start: .zero, nonce: 1)
        let base = signer.sign(
            .presence(Presence(base: Version(1))), key: .presence, instance: instance,
            version: Version(1), lamport: LamportStamp(clamping: 1))
        let entry = signer.sign(
            .claim(claim), key: .claim(article), instance: instance, version: Version(version),
            lamport: lamport)
        let endpoint = Endpoint(host: "10.0.0.2", port: 7947)
        store.settle(
            .datagram(.entries([base, entry]), from: endpoint), at: ClockBudgetTests.time(seconds))
    }

    @Test func `a claim with a stamp far ahead is accepted once the clock catches up`() throws {
        let article = try ArticleID("a")
        let far = clock + 3 * advance
        hear(article, of: grace, version: 2, stamp: far, at: 0)
        #expect(store.state.locking.claims.lock(of: article) == nil)
        #expect(store.state.node.drops[.farAhead] == 1)
        #expect(clock < far - advance)
        hear(article, of: grace, version: 2, stamp: far, at: 1)
        #expect(
            store.state.locking.claims.lock(of: article) == nil,
            "so soon its budget has not come back")
        for minute in 1...3 as ClosedRange<Int64> {
            hear(article, of: grace, version: 2, stamp: far, at: minute * 60)
        }
        #expect(store.state.locking.claims.lock(of: article)?.claim.id.lamport.value == far)
        #expect(clock >= far)
    }

    @Test(.long)
    func `a member that sends huge stamps advances the clock only at a limited rate`() throws {
        let article = try ArticleID("a")
        let start = clock
        for second in 0..<600 as Range<Int64> {
            hear(article, of: grace, version: 2, stamp: .max, at: second)
        }
        #expect(clock - start <= 11 * advance)
        #expect(clock - start >= 10 * advance)
        #expect(store.state.node.clockDrivers.map(\.member) == [grace.member])
        #expect(store.state.node.clockDrivers.first?.advance ?? 0 >= 10 * advance)
    }

    @Test func `a term far ahead of the clock is rejected, and a nearer one advances it`() throws {
        let article = try ArticleID("a")
        hear(article, of: grace, version: 2, stamp: 10, term: .max, at: 0)
        #expect(store.state.locking.claims.lock(of: article) == nil)
        hear(article, of: grace, version: 3, stamp: 11, term: 500_000, at: 60)
        #expect(store.state.locking.claims.lock(of: article)?.claim.term.number == 500_000)
        #expect(clock >= 500_000, "whoever claims next has a higher term and a later stamp")
    }

    @Test func `one member's huge stamp does not stop another member from advancing the clock`()
        throws
    {
        let first = try ArticleID("a")
        let second = try ArticleID("b")
        hear(first, of: grace, version: 2, stamp: .max, at: 0)
        let stamp = clock + advance
        hear(second, of: Founding.shared.identities[2], version: 2, stamp: stamp, at: 0)
        #expect(store.state.locking.claims.lock(of: second)?.claim.id.lamport.value == stamp)
    }

    @Test func `a month of ordinary claims reports nobody for advancing the clock`() throws {
        for day in 1...30 as ClosedRange<Int64> {
            let article = try ArticleID("day-\(day)")
            hear(
                article, of: grace, version: UInt64(day) + 1, stamp: clock + 100_000,
                at: day * 86_400)
            #expect(store.state.locking.claims.lock(of: article) != nil)
        }
        #expect(store.state.node.clockDrivers.isEmpty)
    }

    @Test func `a token bucket refills at its exact rate however often it is read`() {
        let start = Moment(milliseconds: 0)
        var budget = TokenBucket(10, each: .seconds(1), at: start)
        budget.spend(10, at: start)
        for millisecond in 1..<1_000 as Range<Int64> {
            let now = start + .milliseconds(millisecond)
            budget.spend(0, at: now)
            #expect(budget.left(at: now) == UInt64(millisecond / 100))
        }
        #expect(budget.left(at: start + .seconds(1)) == 10)
        budget.spend(.max, at: start + .seconds(1))
        #expect(budget.left(at: start + .seconds(1)) == 0)
    }
}
