import Newsroom
import Redux
import Replication
import TestSupport
import Testing
import Wire

/// Released claims do not count towards any limit.
@Suite struct ReleasesTests {
    private let store: Store<NewsroomReducer>

    init() {
        store = Founding.shared.store(
            of: Founding.shared.identities[0], at: ReleasesTests.time(0))
    }

    private func start(members: Int) {
        let boot = Boot(
            member: store.state.member, newsroom: Founding.shared.newsroom,
            facts: Founding.shared.facts(members))
        perform(.started(boot), at: 0)
    }

    private static func time(_ milliseconds: Int64) -> Time {
        Time(monotonic: Moment(milliseconds: milliseconds), wall: .unknown)
    }

    /// Dispatches an action, completes its writes, and returns the reply.
    @discardableResult
    private func perform(_ action: Action, at milliseconds: Int64) -> [Reply] {
        store.settle(action, at: ReleasesTests.time(milliseconds)).compactMap { effect in
            if case .answer(_, let reply) = effect { reply } else { nil }
        }
    }

    @Test(.long)
    func `released claims do not count towards the limit of claims`() throws {
        start(members: 1)
        let details = ClaimDetails()
        for number in 0..<NewsroomLimits.ownClaims + 500 {
            let article = try ArticleID("article-\(number)")
            let now = Int64(number * 10)
            let claimed = perform(
                .command(RequestID(1), .claim(article, details, offline: false)), at: now)
            guard case .held? = claimed.first else {
                Issue.record("\(number): \(claimed)")
                return
            }
            perform(.command(RequestID(2), .release(article)), at: now)
            if number % 100 == 0 { perform(.tick, at: now) }
        }
        perform(.tick, at: 100_000)
        let most = NewsroomLimits.releases + 1
        #expect(store.state.locking.claims.lockTable.contests.count <= most)
        #expect(store.state.log.replica.namespaces[store.state.member]?.current?.count ?? 0 <= most)
    }

    @Test(.long)
    func `cancelled waits do not use up the limit of waits`() throws {
        start(members: 2)
        for number in 0..<NewsroomLimits.waitEntries * 2 {
            let article = try ArticleID("article-\(number)")
            try hold(article, stamp: UInt64(100_000 + number), at: Int64(number * 10))
            let waiting = perform(
                .command(RequestID(1), .wait(article, ClaimDetails(), isLasting: true)),
                at: Int64(number * 10))
            guard case .waiting? = waiting.first else {
                Issue.record("\(number): \(waiting)")
                return
            }
            perform(.command(RequestID(2), .unwait(article)), at: Int64(number * 10))
            perform(.tick, at: Int64(number * 10))
        }
    }

    /// Makes the other member hold an article.
    private func hold(_ article: ArticleID, stamp: UInt64, at now: Int64) throws {
        let other = Founding.shared.identities[1]
        let signer = Signer(identity: other, newsroom: Founding.shared.newsroom)
        let instance = Instance(start: LamportStamp(clamping: 1), nonce: 1)
        let lamport = LamportStamp(clamping: stamp)
        let claim = Claim(
            article: article, id: StampID(lamport: lamport, member: other.member),
            term: Term(clamping: 1))
        let presence = signer.sign(
            .presence(Presence(base: Version(1))), key: .presence, instance: instance,
            version: Version(1), lamport: LamportStamp(clamping: 2))
        let entry = signer.sign(
            .claim(claim), key: .claim(article), instance: instance,
            version: Version(stamp - 99_998), lamport: lamport)
        perform(
            .datagram(.entries([presence, entry]), from: Endpoint(host: "192.0.2.1", port: 1)),
            at: now)
    }
}
