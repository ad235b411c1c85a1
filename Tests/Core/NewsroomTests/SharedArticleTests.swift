import Newsroom
import Redux
import Replication
import Testing
import Wire

/// An article that is open in several sessions on one machine is released when the last one closes
/// it.
@Suite struct SharedArticleTests {
    private let store: Store<NewsroomReducer>
    private let article: ArticleID
    private let founding = Founding.shared
    private let outer = SessionID(high: 1, low: 1)
    private let inner = SessionID(high: 2, low: 2)
    private let grace = NewsroomLimits.sessionGrace.milliseconds

    init() throws {
        store = founding.store(of: founding.identities[0], at: SharedArticleTests.time(0))
        article = try ArticleID("front-page")
        start()
        for session in [outer, inner] { ask(.openSession(session), at: 10) }
    }

    private static func time(_ milliseconds: Int64) -> Time {
        Time(monotonic: Moment(milliseconds: milliseconds), wall: .unknown)
    }

    private func start(owners: ClaimOwners? = nil, of claim: Claim? = nil) {
        var boot = Boot(
            member: founding.identities[0].member, newsroom: founding.newsroom,
            facts: founding.facts(1))
        boot.ownClaims = [claim].compactMap(\.self)
        if let owners { boot.claimOwners = [article: owners] }
        for effect in dispatch(.started(boot), at: 0) {
            if case .write(let write, let records) = effect {
                dispatch(.written(write, records), at: 0)
            }
        }
    }

    @discardableResult
    private func dispatch(_ action: Action, at milliseconds: Int64) -> [Effect] {
        store.dispatch(TimedAction(at: SharedArticleTests.time(milliseconds), action))
    }

    @discardableResult
    private func ask(_ command: Command, at milliseconds: Int64) -> [Effect] {
        dispatch(.command(RequestID(1), command), at: milliseconds)
    }

    @discardableResult
    private func claim(in session: SessionID?, at milliseconds: Int64) -> [Effect] {
        ask(.claim(article, ClaimDetails(session: session), offline: false), at: milliseconds)
    }

    private func told(_ effects: [Effect]) -> [Announcement] {
        effects.compactMap { if case .notify(let what) = $0 { what } else { nil } }
    }

    private func reply(_ effects: [Effect]) -> Reply? {
        effects.lazy.compactMap { effect -> Reply? in
            if case .answer(_, let reply) = effect { reply } else { nil }
        }.first
    }

    private func pass(from start: Int64, until end: Int64) {
        for milliseconds in stride(from: start, through: end, by: 200) {
            dispatch(.tick, at: milliseconds)
        }
    }

    private var isHeld: Bool { store.state.locking.claims.lock(of: article) != nil }

    @Test func `an article moves to the newer session, and back when that session ends`() {
        claim(in: outer, at: 20)
        let token = store.state.locking.claims.lock(of: article)?.claim.id
        #expect(told(claim(in: inner, at: 30)) == [.moved(article, of: outer, to: .elsewhere)])
        let end = ask(.endSession(inner), at: 40)
        #expect(told(end) == [.moved(article, of: outer, to: .here)])
        #expect(reply(end) == .session([]), "nothing is released")
        #expect(store.state.locking.claims.lock(of: article)?.claim.id == token)
        #expect(reply(ask(.endSession(outer), at: 50)) == .session([article]))
        #expect(!isHeld)
    }

    @Test func `ending the older session keeps the lock and notifies nobody`() {
        claim(in: outer, at: 20)
        claim(in: inner, at: 30)
        #expect(told(ask(.endSession(outer), at: 40)).isEmpty)
        #expect(isHeld)
        dispatch(.sessionClosed(inner), at: 50)
        pass(from: 200, until: 50 + grace - 1)
        #expect(isHeld)
        dispatch(.tick, at: 50 + grace)
        #expect(!isHeld)
    }

    @Test func `an article moves back to an older session that claims it again`() {
        claim(in: outer, at: 20)
        claim(in: inner, at: 30)
        #expect(told(claim(in: inner, at: 40)).isEmpty, "it has it already")
        #expect(told(claim(in: outer, at: 50)) == [.moved(article, of: inner, to: .elsewhere)])
        #expect(
            told(ask(.endSession(outer), at: 60)) == [.moved(article, of: inner, to: .here)])
    }

    @Test(arguments: [true, false])
    func `an article that was also claimed without a session outlasts the session`(isFirst: Bool) {
        if isFirst { claim(in: nil, at: 20) }
        claim(in: inner, at: 30)
        if !isFirst { claim(in: nil, at: 40) }
        #expect(reply(ask(.endSession(inner), at: 50)) == .session([]))
        pass(from: 200, until: 2 * grace)
        #expect(isHeld)
        ask(.release(article), at: 2 * grace + 100)
        #expect(!isHeld)
    }

    @Test func `a release by hand first notifies every session that has the article open`() {
        claim(in: outer, at: 20)
        claim(in: inner, at: 30)
        let released = told(ask(.release(article), at: 40))
        #expect(
            released.prefix(2) == [
                .moved(article, of: outer, to: .nowhere), .moved(article, of: inner, to: .nowhere),
            ])
        #expect(released.count == 3 && !isHeld)
    }

    @Test func `after a restart, the lock stays if the older of its sessions reconnects`() throws {
        claim(in: outer, at: 20)
        claim(in: inner, at: 30)
        let kept = try #require(store.state.locking.claims.lock(of: article)?.claim)
        let owners = try #require(store.state.locking.sessionTable.claimOwners[article])
        #expect(owners == ClaimOwners(isLasting: false, sessions: [outer, inner]))
        let next = try SharedArticleTests()
        for session in [outer, inner] { next.dispatch(.sessionClosed(session), at: 20) }
        next.start(owners: owners, of: kept)
        next.pass(from: 200, until: grace - 200)
        #expect(reply(next.ask(.openSession(outer), at: grace - 100)) == .session([article]))
        next.pass(from: grace, until: 3 * grace)
        #expect(next.isHeld, "the older one came back")
        next.ask(.endSession(outer), at: 3 * grace + 100)
        #expect(!next.isHeld)
    }

    @Test
    func `a session that waits for its own machine's article shares the lock at once`() throws {
        claim(in: outer, at: 20)
        let details = ClaimDetails(session: inner)
        let held = reply(ask(.wait(article, details, isLasting: false), at: 30))
        #expect(held == .held(try #require(store.state.locking.claims.lock(of: article)?.claim)))
        ask(.endSession(outer), at: 40)
        #expect(isHeld, "the one that waited has it open")
    }
}
