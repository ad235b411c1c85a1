import Newsroom
import Redux
import Replication
import Testing
import Wire

/// A node's membership states, and the events that it handles in each.
@Suite struct StandingTests {
    private let founding = Founding.shared
    private let store: Store<NewsroomReducer>

    init() {
        store = founding.store(of: founding.identities[1], at: StandingTests.time(0))
    }

    private static func time(_ milliseconds: Int64) -> Time {
        Time(monotonic: Moment(milliseconds: milliseconds), wall: .unknown)
    }

    private func start(knowing facts: [Fact] = [], key: NewsroomKey?) {
        var boot = Boot(
            member: founding.identities[1].member, newsroom: founding.newsroom,
            facts: founding.facts(3) + facts)
        boot.newsroomKey = key
        store.settle(.started(boot), at: StandingTests.time(0))
    }

    @Test func `a node without the newsroom key is still joining`() {
        start(key: nil)
        #expect(store.state.membershipState == .joining)
    }

    @Test func `a member that hears no colleague is cut off`() {
        start(key: founding.newsroomKey)
        #expect(store.state.membershipState == .cutOff, "it has not heard anybody yet")
        store.connect(to: founding.identities[0].member, at: StandingTests.time(0))
        #expect(store.state.membershipState == .member)
        for second in 1...7 as ClosedRange<Int64> {
            store.settle(.tick, at: StandingTests.time(second * 1_000))
        }
        #expect(store.state.membershipState == .cutOff)
    }

    @Test func `a stopping node starts no new work, but still answers commands`() throws {
        start(key: founding.newsroomKey)
        store.settle(.stopping, at: StandingTests.time(10))
        #expect(store.state.membershipState == .stopping)
        for action in [Action.tick, .networkChanged, .stopping] {
            #expect(store.settle(action, at: StandingTests.time(60_000)).isEmpty)
        }
        let release = Command.release(try ArticleID("a"))
        #expect(
            store.settle(.command(RequestID(1), release), at: StandingTests.time(60_000)) == [
                .answer(RequestID(1), .free)
            ])
    }

    @Test func `a removed node's claim is forbidden`() throws {
        let removal = Removal(member: founding.identities[1].member, remains: [])
        let admin = Signer(identity: founding.identities[0], newsroom: founding.newsroom)
        start(
            knowing: [admin.sign(.removal(removal), lamport: LamportStamp(clamping: 100))],
            key: founding.newsroomKey)
        #expect(store.state.membershipState == .outsider)
        let claim = Command.claim(try ArticleID("a"), ClaimDetails(), offline: false)
        #expect(
            store.settle(.command(RequestID(1), claim), at: StandingTests.time(10)) == [
                .answer(RequestID(1), .forbidden)
            ])
    }
}
