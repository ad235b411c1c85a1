import Newsroom
import Redux
import Replication
import Testing
import Wire

/// How a member catches up with a peer that has many more entries.
@Suite struct CatchingUpTests {
    private let founding = Founding.shared
    private let link = LinkID(1)
    private let time = Time(monotonic: Moment(milliseconds: 0), wall: .unknown)

    private func presence(_ version: UInt64, in run: Instance) -> NewsroomEntry {
        let presence = Presence(base: Version(1))
        let statement = SignedStatement(content: [UInt8(version)], signature: [])
        return NewsroomEntry(
            member: founding.identities[2].member, instance: run, version: Version(version),
            lamport: run.start, key: .presence,
            payload: NewsroomPayload(body: .presence(presence), statement: statement),
            census: Census(count: 1, sum: version))
    }

    /// No time passes, so a request that waited for a pause would never be sent.
    @Test func `a node that lacks entries requests more after each reply that brings new ones`() {
        let store = founding.startedStore(of: founding.identities[0], at: time)
        let other = founding.identities[1].member
        let author = founding.identities[2].member
        func asks(on action: Action) -> Bool {
            store.dispatch(TimedAction(at: time, action)).contains { effect in
                if case .send(.digest, to: [link]) = effect { true } else { false }
            }
        }
        let endpoint = Endpoint(host: "10.0.0.2", port: 7_947)
        store.settle(.linkUp(link, other, endpoint, isDialled: true), at: time)
        let run = Instance(start: LamportStamp(clamping: 1), nonce: 1)
        let hello = Hello(
            tag: founding.tag(from: other, to: store.state.member), instance: run, lamport: .zero,
            factsDigest: store.state.facts.digest, port: 7_947, digestHint: 0)
        store.settle(.message(link, .hello(hello)), at: time)
        let shown = Digest([author: Progress(instance: run, version: Version(9))])
        store.settle(
            .message(link, .digest(shown, factsDigest: store.state.facts.digest)), at: time)
        for version: UInt64 in 1...3 {
            let delta = NewsroomDelta(
                member: author, instance: run, from: Version(version - 1), upTo: Version(version),
                entries: [presence(version, in: run)])
            #expect(asks(on: .message(link, .deltas([delta]))))
            #expect(!asks(on: .message(link, .deltas([delta]))), "it brings nothing new")
        }
    }
}
