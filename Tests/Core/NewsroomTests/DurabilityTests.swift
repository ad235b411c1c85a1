import Newsroom
import Redux
import Replication
import Testing
import Wire

/// How the store handles failed disk writes.
@Suite struct DurabilityTests {
    private let store: Store<NewsroomReducer>
    private let article: ArticleID
    private let started: [Effect]
    private let claim: Command

    init() throws {
        let founding = Founding.shared
        let identity = founding.identities[0]
        store = founding.store(of: identity, at: DurabilityTests.time(0))
        article = try ArticleID("front-page")
        claim = .claim(article, ClaimDetails(), offline: false)
        let boot = Boot(
            member: identity.member, newsroom: founding.newsroom, facts: founding.facts(2))
        started = store.dispatch(TimedAction(at: DurabilityTests.time(0), .started(boot)))
    }

    private static func time(_ milliseconds: Int64) -> Time {
        Time(monotonic: Moment(milliseconds: milliseconds), wall: .unknown)
    }

    private func dispatch(_ action: Action, at milliseconds: Int64) -> [Effect] {
        store.dispatch(TimedAction(at: DurabilityTests.time(milliseconds), action))
    }

    private func told(_ effects: [Effect], isWritten: Bool, at milliseconds: Int64) throws
        -> [Effect]
    {
        dispatch(try #require(effects.outcome(isWritten: isWritten)), at: milliseconds)
    }

    @Test func `a starting daemon sends nothing until it has reserved Lamport stamps on disk`()
        throws
    {
        #expect(started.dropLast() == [.surveyNetwork] && !started.records.isEmpty)
        let released = try told(started, isWritten: true, at: 5)
        #expect(released.contains { if case .multicast = $0 { true } else { false } })
    }

    @Test
    func `a claim fails and is not retried if no Lamport stamps can be reserved on disk`() throws {
        let request = RequestID(1)
        #expect(dispatch(.command(request, claim), at: 10).isEmpty, "it waits for its stamps")
        let refused = try told(started, isWritten: false, at: 20)
        #expect(refused.contains(.answer(request, .diskRefused(isDone: false))))
        #expect(!refused.contains { if case .multicast = $0 { true } else { false } })
        #expect(
            store.state.locking.claims.lockTable.contests.isEmpty && store.state.log.isDiskRefusing)
        #expect(dispatch(.tick, at: 500).records.isEmpty, "the disk is given a pause")
        // The disk has space again, but the refused command is not repeated.
        let again = dispatch(.tick, at: 1_100)
        guard case .write(let write, let records)? = again.last else {
            Issue.record("the disk is not asked again")
            return
        }
        _ = dispatch(.written(write, started.records + records), at: 1_110)
        #expect(
            store.state.locking.claims.lockTable.contests.isEmpty && !store.state.log.isDiskRefusing
        )
        let held = dispatch(.command(request, claim), at: 1_120)
        let lock = try #require(store.state.locking.claims.lock(of: article))
        #expect(held.contains(.answer(request, .held(lock.claim))))
    }

    @Test
    func `commands that wait for Lamport stamps to be reserved on disk keep their order`() throws {
        #expect(dispatch(.command(RequestID(1), claim), at: 10).isEmpty)
        #expect(dispatch(.command(RequestID(2), .release(article)), at: 10).isEmpty)
        let replies = try told(started, isWritten: true, at: 20).compactMap { effect in
            if case .answer(let request, _) = effect { request } else { nil }
        }
        #expect(replies == [RequestID(1), RequestID(2)])
        #expect(store.state.locking.claims.lock(of: article) == nil)
    }

    @Test func `a claim whose write failed permits no save until it is on disk`() throws {
        _ = try told(started, isWritten: true, at: 5)
        store.connect(to: Founding.shared.identities[1].member, at: DurabilityTests.time(6))
        let claimed = dispatch(.command(RequestID(1), claim), at: 10)
        let claim = try #require(store.state.locking.claims.lock(of: article)?.claim)
        #expect(claimed.records.contains(.ownClaim(claim, written: .unknown)))
        #expect(try told(claimed, isWritten: false, at: 20) == [.notify(.unverified(claim))])
        #expect(store.state.node.drops[.diskFailure] == 1)
        #expect(
            store.state.locking.claims.promises[article]?[claim.term] == claim.id,
            "it may be on disk")
        guard case .unverified = store.state.locking.claims.check(article, claim.id) else {
            Issue.record("a restart would forget it")
            return
        }
        let again = dispatch(.tick, at: 1_100)
        let trusted = try told(again, isWritten: true, at: 1_110)
        #expect(trusted.contains(.notify(.verified(claim))))
        guard case .current = store.state.locking.claims.check(article, claim.id) else {
            Issue.record("it is on disk")
            return
        }
    }
}

/// Which writes are submitted to the disk, and when.
@Suite struct WriteQueueTests {
    private func alive(_ second: Int64) -> Record {
        .alive(WallTime(millisecondsSinceEpoch: second))
    }

    @Test func `records that arrive during a write form one transaction`() {
        var queue = WriteQueue()
        #expect(queue.begin() == nil)
        queue.add(1, [alive(1)])
        #expect(queue.begin() == [alive(1)])
        queue.add(2, [alive(2)])
        queue.add(3, [alive(3)])
        #expect(queue.begin() == nil, "one at a time")
        #expect(queue.end(isWritten: true) == .written(1, [alive(1)]))
        #expect(queue.begin() == [alive(2), alive(3)])
        #expect(queue.end(isWritten: true) == .written(3, [alive(2), alive(3)]))
        #expect(queue.pending.isEmpty)
    }

    @Test func `the records of a failed write are retried in order with the next one`() {
        var queue = WriteQueue()
        let first = Record.forgotten(LamportStamp(clamping: 1))
        let second = Record.ownDevices([])
        queue.add(1, [first, alive(1), second])
        _ = queue.begin()
        #expect(queue.end(isWritten: false) == .refused(1, [first, alive(1), second]))
        queue.add(2, [alive(2)])
        #expect(queue.begin() == [first, second, alive(2)], "an older sign of life says nothing")
        #expect(queue.end(isWritten: true) == .written(2, [first, second, alive(2)]))
    }
}
