import Newsroom
import Redux
import Replication
import Testing
import Wire

/// Which notices of lost locks an editor gets, and how long they stay.
@Suite struct LosingTests {
    private let store: Store<NewsroomReducer>
    private let founding = Founding.shared
    private let claim: Claim
    private static let day: Int64 = 86_400_000

    init() throws {
        let identity = founding.identities[0]
        store = founding.store(of: identity, at: LosingTests.time(0))
        claim = Claim(
            article: try ArticleID("front-page"),
            id: StampID(lamport: LamportStamp(clamping: 7), member: identity.member),
            term: Term(clamping: 1))
    }

    private static func time(_ milliseconds: Int64) -> Time {
        Time(
            monotonic: Moment(milliseconds: milliseconds),
            wall: WallTime(millisecondsSinceEpoch: 1_700_000_000_000 + milliseconds))
    }

    /// Starts the only member after an absence of `away`, with the claim on disk.
    private func start(after away: Int64, released: Bool = false) -> [Effect] {
        var boot = Boot(
            member: founding.identities[0].member, newsroom: founding.newsroom,
            facts: founding.facts(1))
        boot.ceiling = LamportStamp(clamping: 100)
        var kept = claim
        if released { kept.status = .released }
        boot.ownClaims = [kept]
        boot.lastAlive = WallTime(millisecondsSinceEpoch: 1_700_000_000_000 - away)
        return dispatch(.started(boot), at: 0)
    }

    /// Dispatches an action, and completes its writes.
    @discardableResult
    private func dispatch(_ action: Action, at milliseconds: Int64) -> [Effect] {
        store.settle(action, at: LosingTests.time(milliseconds))
    }

    private func losses(_ effects: [Effect]) -> [Notice] {
        effects.flatMap { effect -> [Notice] in
            switch effect {
            case .notify(.lost(let notice)): [notice]
            default: []
            }
        }
    }

    @Test(arguments: [(Int64(1), true), (6, true), (8, false), (30, false)])
    func `a daemon that was off for over a week drops its claims with a notice`(
        days: Int64, isKept: Bool
    ) {
        let effects = start(after: days * LosingTests.day)
        #expect((store.state.locking.claims.lock(of: claim.article) != nil) == isKept)
        let expected = Notice(
            claim: claim.id, article: claim.article, winner: nil, reason: .expired,
            at: LosingTests.time(0).wall)
        #expect(losses(effects) == (isKept ? [] : [expected]))
        #expect(store.state.locking.claims.unseenLosses == (isKept ? [] : [expected]))
    }

    @Test func `a released claim causes no notice after a long absence`() {
        #expect(losses(start(after: 30 * LosingTests.day, released: true)).isEmpty)
    }

    @Test(arguments: [(Int64(1), true), (6, true), (8, false), (30, false)])
    func `a daemon that slept for over a week drops its claims with a notice`(
        days: Int64, isKept: Bool
    ) {
        _ = start(after: 0)
        let effects = dispatch(.tick, at: days * LosingTests.day)
        #expect((store.state.locking.claims.lock(of: claim.article) != nil) == isKept)
        #expect(losses(effects).map(\.reason) == (isKept ? [] : [.expired]))
        let released = effects.contains {
            if case .notify(.released) = $0 { true } else { false }
        }
        #expect(!released, "the notice says it all")
    }

    @Test func `claiming an article whose lock just expired announces the loss and the claim`() {
        _ = start(after: 0)
        let effects = dispatch(
            .command(RequestID(1), .claim(claim.article, ClaimDetails(), offline: false)),
            at: 8 * LosingTests.day)
        #expect(losses(effects).map(\.claim) == [claim.id])
        let claimed = effects.compactMap { effect -> StampID? in
            if case .notify(.claimed(let claim)) = effect { claim.id } else { nil }
        }
        #expect(claimed == [store.state.locking.claims.lock(of: claim.article)?.claim.id])
        #expect(claimed != [claim.id])
    }

    @Test func `marking a notice as seen is confirmed only after it is on disk`() throws {
        _ = start(after: 8 * LosingTests.day)
        let other = StampID(lamport: LamportStamp(clamping: 9), member: claim.member)
        let asked = store.dispatch(
            TimedAction(at: LosingTests.time(10), .command(RequestID(1), .see([other, claim.id]))))
        #expect(asked.records == [.noticeSeen(claim.id)] && asked.count == 1)
        let answered = store.dispatch(
            TimedAction(at: LosingTests.time(11), try #require(asked.outcome(isWritten: true))))
        #expect(
            answered == [.answer(RequestID(1), .seen([claim.id])), .notify(.seen([claim.id]))])
        #expect(store.state.locking.claims.unseenLosses.isEmpty)
        let again = dispatch(.command(RequestID(2), .see([claim.id])), at: 20)
        #expect(again == [.answer(RequestID(2), .seen([]))])
    }

    @Test func `marking a notice as seen reports a failed write, and still hides it`() throws {
        _ = start(after: 8 * LosingTests.day)
        let asked = store.dispatch(
            TimedAction(at: LosingTests.time(10), .command(RequestID(1), .see([claim.id]))))
        let refused = store.dispatch(
            TimedAction(at: LosingTests.time(20), try #require(asked.outcome(isWritten: false))))
        #expect(
            refused == [
                .answer(RequestID(1), .diskRefused(isDone: true)), .notify(.seen([claim.id])),
            ])
        #expect(store.state.locking.claims.unseenLosses.isEmpty, "a restart may show it again")
    }

    @Test func `a lost lock is listed as unseen only after it has been announced`() throws {
        _ = start(after: 0)
        let effects = store.dispatch(TimedAction(at: LosingTests.time(8 * LosingTests.day), .tick))
        #expect(store.state.locking.claims.unseenLosses.isEmpty, "or it would be told twice")
        let told = store.dispatch(
            TimedAction(
                at: LosingTests.time(8 * LosingTests.day + 1),
                try #require(effects.outcome(isWritten: true))))
        #expect(losses(told).map(\.claim) == [claim.id])
        #expect(store.state.locking.claims.unseenLosses.map(\.claim) == [claim.id])
    }

    @Test func `a claim or release counts as activity, and opening a session does not`() {
        _ = start(after: 0)
        dispatch(.command(RequestID(1), .openSession(SessionID(high: 1, low: 1))), at: 200)
        #expect(store.state.locking.sessionTable.lastActivity == Moment(milliseconds: 0))
        dispatch(
            .command(RequestID(2), .claim(claim.article, ClaimDetails(), offline: false)), at: 400)
        #expect(store.state.locking.sessionTable.lastActivity == Moment(milliseconds: 400))
        dispatch(.command(RequestID(3), .release(claim.article)), at: 600)
        dispatch(.tick, at: 800)
        #expect(store.state.locking.sessionTable.lastActivity == Moment(milliseconds: 600))
    }
}
