import Newsroom
import Redux
import Replication
import TestSupport
import Testing
import Wire

/// An article's wait line and offers. The actions supply the time.
@Suite struct LineTests {
    private let store: Store<NewsroomReducer>
    private let article: ArticleID
    private let founding = Founding.shared
    private static let members = 5

    init() throws {
        let identity = founding.identities[0]
        store = founding.store(of: identity, at: LineTests.time(0))
        article = try ArticleID("front-page")
        start()
    }

    private static func time(_ milliseconds: Int64) -> Time {
        Time(monotonic: Moment(milliseconds: milliseconds), wall: .unknown)
    }

    private func start() {
        let boot = Boot(
            member: founding.identities[0].member, newsroom: founding.newsroom,
            facts: founding.facts(LineTests.members))
        for effect in dispatch(.started(boot), at: 0) {
            if case .write(let write, let records) = effect {
                dispatch(.written(write, records), at: 0)
            }
        }
    }

    @discardableResult
    private func dispatch(_ action: Action, at milliseconds: Int64) -> [Effect] {
        store.dispatch(TimedAction(at: LineTests.time(milliseconds), action))
    }

    @discardableResult
    private func ask(_ command: Newsroom.Command, at milliseconds: Int64) -> [Effect] {
        dispatch(.command(RequestID(1), command), at: milliseconds)
    }

    /// Sends a command whose answer waits for the disk.
    private func askAndWrite(_ command: Newsroom.Command, at milliseconds: Int64) -> [Effect] {
        store.settle(.command(RequestID(1), command), at: LineTests.time(milliseconds))
    }

    private func reply(_ effects: [Effect]) -> Reply? {
        effects.lazy.compactMap { effect -> Reply? in
            if case .answer(_, let reply) = effect { reply } else { nil }
        }.first
    }

    private func written(_ effects: [Effect]) -> [EntryBody] {
        effects.flatMap { effect -> [EntryBody] in
            if case .multicast(.entries(let entries)) = effect {
                entries.map(\.payload.body)
            } else {
                []
            }
        }
    }

    private func claims(_ effects: [Effect]) -> [Claim] {
        written(effects).compactMap { if case .claim(let claim) = $0 { claim } else { nil } }
    }

    private func announcements(_ effects: [Effect]) -> [Announcement] {
        effects.compactMap { if case .notify(let what) = $0 { what } else { nil } }
    }

    // MARK: Other members' entries

    private func member(_ place: Int) -> MemberID { founding.identities[place].member }

    /// Returns an entry of the member at `place`. Versions count from the start of its instance.
    private func entry(
        _ place: Int, _ body: EntryBody, _ key: EntryKey, version: UInt64, stamp: UInt64
    ) -> NewsroomEntry {
        Signer(identity: founding.identities[place], newsroom: founding.newsroom).sign(
            body, key: key, instance: Instance(start: LamportStamp(clamping: 1), nonce: 7),
            version: Version(version), lamport: LamportStamp(clamping: stamp))
    }

    private func presence(_ place: Int) -> NewsroomEntry {
        entry(place, .presence(Presence(base: Version(1))), .presence, version: 1, stamp: 2)
    }

    private func waitRequest(_ place: Int, stamp: UInt64, version: UInt64 = 2) -> NewsroomEntry {
        let waitRequest = WaitEntry(
            article: article, lamport: LamportStamp(clamping: stamp), member: member(place))
        return entry(place, .wish(waitRequest), .wish(article), version: version, stamp: stamp)
    }

    private func claim(
        _ place: Int, stamp: UInt64, term: UInt64, _ status: Claim.Status = .held,
        offer: Offer? = nil, version: UInt64 = 2, writtenAt: UInt64? = nil
    ) -> NewsroomEntry {
        let claim = Claim(
            article: article,
            id: StampID(lamport: LamportStamp(clamping: stamp), member: member(place)),
            term: Term(clamping: term), status: status, offer: offer)
        return entry(
            place, .claim(claim), .claim(article), version: version, stamp: writtenAt ?? stamp)
    }

    @discardableResult
    private func hear(_ entries: NewsroomEntry..., at milliseconds: Int64) -> [Effect] {
        hear(entries, at: milliseconds)
    }

    @discardableResult
    private func hear(_ entries: [NewsroomEntry], at milliseconds: Int64) -> [Effect] {
        let from = Endpoint(host: "10.0.0.9", port: 7947)
        return dispatch(.datagram(.entries(entries), from: from), at: milliseconds)
    }

    /// Makes another member hold the article, and all members known to be present.
    private func heldByAnother(at milliseconds: Int64) {
        hear((1..<LineTests.members).map(presence), at: milliseconds)
        hear(claim(1, stamp: 10, term: 1), at: milliseconds)
    }

    // MARK: Tests

    @Test(.long)
    func `the line is the same in whatever order its entries arrive`() throws {
        let entries = [
            waitRequest(1, stamp: 30), waitRequest(2, stamp: 20), waitRequest(3, stamp: 20),
            waitRequest(4, stamp: 5),
            entry(4, .withdrawnWish, .wish(article), version: 3, stamp: 40),
        ]
        let tied = [member(2), member(3)].sorted()
        for order in permutations(of: entries) {
            let other = try LineTests()
            other.hear((1..<LineTests.members).map(presence), at: 10)
            for entry in order { other.hear(entry, at: 20) }
            let line = other.store.state.locking.line(of: article)
            #expect(line.map(\.member) == tied + [member(1)])
            #expect(
                other.store.state.locking.waitQueue.lines
                    == other.store.state.locking.waitQueue.lines.filter { !$0.value.isEmpty })
        }
    }

    private func permutations<Value>(of values: [Value]) -> [[Value]] {
        guard !values.isEmpty else { return [[]] }
        return values.indices.flatMap { index in
            var rest = values
            let first = rest.remove(at: index)
            return permutations(of: rest).map { [first] + $0 }
        }
    }

    @Test func `a release reserves the article for the first in line, but allows a take-over`() {
        hear((1..<LineTests.members).map(presence), at: 10)
        ask(.claim(article, ClaimDetails(), offline: false), at: 20)
        hear(waitRequest(1, stamp: 30), waitRequest(2, stamp: 25), at: 30)
        let released = ask(.release(article), at: 40)
        let offer = Offer(to: member(2), waitID: LamportStamp(clamping: 25))
        #expect(claims(released).map(\.offer) == [offer])
        #expect(claims(released).allSatisfy { !$0.isHeld })
        #expect(
            announcements(released).contains {
                if case .offered(_, member(2)) = $0 { true } else { false }
            })
        #expect(store.state.locking.recipient(of: article) == member(2))
        #expect(
            reply(ask(.claim(article, ClaimDetails(), offline: false), at: 50))
                == .kept(for: member(2)))
        guard case .held? = reply(ask(.take(article, ClaimDetails(), offline: false), at: 60))
        else {
            Issue.record("a take-over is everybody's right")
            return
        }
    }

    @Test
    func `if its recipient does not claim an article, each in line gets a turn, then anybody`() {
        heldByAnother(at: 10)
        hear(waitRequest(2, stamp: 20), waitRequest(3, stamp: 30), at: 20)
        let offer = Offer(to: member(4), waitID: nil)
        hear(
            claim(1, stamp: 10, term: 1, .released, offer: offer, version: 3, writtenAt: 40),
            at: 1_000)
        let turn = NewsroomLimits.offerTurn.milliseconds
        var recipients: [MemberID?] = []
        for milliseconds in stride(from: 1_000, through: 1_000 + 3 * turn, by: 200) {
            dispatch(.tick, at: milliseconds)
            let recipient = store.state.locking.recipient(of: article)
            if recipients.last != recipient { recipients.append(recipient) }
        }
        #expect(recipients == [member(4), member(2), member(3), nil])
        guard
            case .held? = reply(
                ask(.claim(article, ClaimDetails(), offline: false), at: 1_100 + 3 * turn))
        else {
            Issue.record("it is nobody's turn, so it is anybody's")
            return
        }
    }

    @Test func `an offer to a member who has left the line passes to the next`() {
        heldByAnother(at: 10)
        hear(waitRequest(2, stamp: 20), waitRequest(3, stamp: 30), at: 20)
        hear(entry(2, .withdrawnWish, .wish(article), version: 3, stamp: 35), at: 30)
        let offer = Offer(to: member(2), waitID: LamportStamp(clamping: 20))
        hear(
            claim(1, stamp: 10, term: 1, .released, offer: offer, version: 3, writtenAt: 40),
            at: 40)
        #expect(store.state.locking.recipient(of: article) == member(3))
    }

    @Test func `an offer reserves the article even if the recipient's wait has not arrived`() {
        heldByAnother(at: 10)
        let offer = Offer(to: member(2), waitID: LamportStamp(clamping: 20))
        hear(
            claim(1, stamp: 10, term: 1, .released, offer: offer, version: 3, writtenAt: 40),
            at: 40)
        #expect(store.state.locking.recipient(of: article) == member(2))
        #expect(
            reply(ask(.claim(article, ClaimDetails(), offline: false), at: 50))
                == .kept(for: member(2)))
    }

    @Test func `a waiting member claims automatically in its turn, and leaves the line`() throws {
        store.connect(to: member(4), at: LineTests.time(1))
        heldByAnother(at: 10)
        let details = ClaimDetails(
            metadata: ClaimMetadata(note: try Text("my turn", limit: NewsroomLimits.noteBytes)))
        let waiting = askAndWrite(.wait(article, details, isLasting: false), at: 20)
        #expect(reply(waiting) == .waiting(article, place: 1))
        let stamp = try #require(store.state.locking.waitQueue.waits[article]?.entry.lamport)
        let again = askAndWrite(.wait(article, details, isLasting: false), at: 30)
        #expect(reply(again) == .waiting(article, place: 1))
        #expect(
            store.state.locking.waitQueue.waits[article]?.entry.lamport == stamp,
            "its place stays its own")
        #expect(again.count == 2, "only the answer, and its preparation")

        let offer = Offer(to: member(0), waitID: stamp)
        let taken = hear(
            claim(1, stamp: 10, term: 1, .released, offer: offer, version: 3, writtenAt: 40),
            at: 1_000)
        let mine = try #require(claims(taken).last)
        #expect(mine.isHeld && mine.term == Term(clamping: 2) && mine.note == details.note)
        #expect(mine.supersedes.map(\.lamport.value) == [10])
        #expect(!written(taken).contains(.withdrawnWish), "the claim says it")
        #expect(
            announcements(taken) == [.claimed(mine), .given(mine, by: member(1)), .line(article)])
        #expect(
            store.state.locking.waitQueue.waits.isEmpty
                && store.state.locking.line(of: article).isEmpty)
    }

    @Test func `a lock from the line is announced as given, and a direct claim is not`() throws {
        store.connect(to: member(4), at: LineTests.time(1))
        heldByAnother(at: 10)
        ask(.wait(article, ClaimDetails(), isLasting: false), at: 20)
        let taken = hear(
            claim(1, stamp: 10, term: 1, .released, version: 3, writtenAt: 40), at: 1_000)
        let mine = try #require(claims(taken).last)
        #expect(announcements(taken) == [.claimed(mine), .given(mine, by: nil), .line(article)])
        ask(.release(article), at: 2_000)
        let again = ask(.claim(article, ClaimDetails(), offline: false), at: 3_000)
        let next = try #require(claims(again).last)
        #expect(announcements(again) == [.claimed(next)])
    }

    @Test func `a gift is claimed automatically, and an unclaimed gift is withdrawn`() throws {
        store.connect(to: member(4), at: LineTests.time(1))
        heldByAnother(at: 10)
        let offer = Offer(to: member(0), waitID: nil)
        let taken = hear(
            claim(1, stamp: 10, term: 1, .released, offer: offer, version: 3, writtenAt: 40),
            at: 1_000)
        #expect(claims(taken).last?.isHeld == true)

        // Member 1 is no longer heard when this member gives the article back.
        let from = Endpoint(host: "10.0.0.9", port: 7947)
        dispatch(.linkUp(LinkID(1), member(1), from, isDialled: true), at: 1_010)
        let hello = Hello(
            tag: founding.tag(from: member(1), to: store.state.member),
            instance: Instance(start: .zero.advanced(), nonce: 7),
            lamport: LamportStamp(clamping: 50), factsDigest: store.state.facts.digest, port: 7947,
            digestHint: 0)
        dispatch(.message(LinkID(1), .hello(hello)), at: 1_020)
        let given = ask(.give(article, member(1)), at: 1_030)
        #expect(claims(given).map(\.offer) == [Offer(to: member(1), waitID: nil)])
        #expect(store.state.locking.recipient(of: article) == member(1))
        var last: [Claim] = []
        for milliseconds in stride(from: Int64(1_200), through: 21_200, by: 200) {
            last += claims(dispatch(.tick, at: milliseconds))
        }
        #expect(last.map(\.offer) == [nil] && last.allSatisfy { !$0.isHeld })
        #expect(store.state.locking.recipient(of: article) == nil)
    }

    @Test func `waiting for more articles than allowed is refused, and nothing is sent`() throws {
        for number in 0..<NewsroomLimits.waitEntries {
            let other = try ArticleID("story-\(number)")
            hear(
                entry(
                    1,
                    .claim(
                        Claim(
                            article: other,
                            id: StampID(
                                lamport: LamportStamp(clamping: 10), member: member(1)),
                            term: Term(clamping: 1))), .claim(other), version: UInt64(10 + number),
                    stamp: 10), at: 10)
            if number == 0 { hear(presence(1), at: 10) }
            _ = askAndWrite(.wait(other, ClaimDetails(), isLasting: false), at: 20)
        }
        heldByAnother(at: 30)
        let refused = ask(.wait(article, ClaimDetails(), isLasting: false), at: 40)
        #expect(reply(refused) == .full(limit: NewsroomLimits.waitEntries))
        #expect(refused.count == 1)
        let first = try ArticleID("story-0")
        #expect(reply(askAndWrite(.unwait(first), at: 50)) == .leftLine)
        #expect(
            reply(ask(.wait(article, ClaimDetails(), isLasting: false), at: 60))
                == .full(limit: NewsroomLimits.waitEntries), "a withdrawn one is remembered, too")
        #expect(
            reply(askAndWrite(.wait(first, ClaimDetails(), isLasting: false), at: 70))
                == .waiting(first, place: 1), "in the same place of its namespace")
    }
}
