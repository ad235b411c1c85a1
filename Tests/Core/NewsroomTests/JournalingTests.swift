import Newsroom
import Redux
import Replication
import Testing
import Wire

/// A node journals each change of a claim once.
@Suite struct JournalingTests {
    private let founding = Founding.shared
    private let store: Store<NewsroomReducer>
    private let article: ArticleID
    private let other: Signer

    init() throws {
        let identity = founding.identities[0]
        store = founding.store(
            of: identity, at: Time(monotonic: Moment(milliseconds: 0), wall: .unknown))
        article = try ArticleID("front-page")
        other = Signer(identity: founding.identities[1], newsroom: founding.newsroom)
        var boot = Boot(
            member: identity.member, newsroom: founding.newsroom, facts: founding.facts(2))
        boot.entropy = 7
        boot.hasJournal = true
        for effect in dispatch(.started(boot)) {
            if case .write(let write, let records) = effect {
                _ = dispatch(.written(write, records))
            }
        }
    }

    private func dispatch(_ action: Action, at milliseconds: Int64 = 0) -> [Effect] {
        store.dispatch(
            TimedAction(
                at: Time(
                    monotonic: Moment(milliseconds: milliseconds),
                    wall: WallTime(millisecondsSinceEpoch: 1_000 + milliseconds)), action))
    }

    private func journaled(_ effects: [Effect]) -> [JournalEntry] {
        effects.flatMap { effect -> [JournalEntry] in
            guard case .journal(.note(let entries)) = effect else { return [] }
            return entries
        }
    }

    /// Delivers the other member's claim, as written by the instance that began at `start`.
    private func heard(
        _ status: Claim.Status, version: UInt64, run start: UInt64 = 1, at time: Int64
    ) -> [JournalEntry] {
        var claim = Claim(
            article: article,
            id: StampID(
                lamport: LamportStamp(clamping: 9), member: founding.identities[1].member),
            term: Term(clamping: 1))
        claim.status = status
        let instance = Instance(start: LamportStamp(clamping: start), nonce: 1)
        let entry = other.sign(
            .claim(claim), key: .claim(article), instance: instance, version: Version(version),
            lamport: LamportStamp(clamping: 9 + start + version))
        let presence = other.sign(
            .presence(Presence(base: Version(2))), key: .presence, instance: instance,
            version: Version(2), lamport: LamportStamp(clamping: 11 + start))
        // An instance's first batch is the claims that it keeps, followed by its presence.
        let entries = version == 1 ? [entry, presence] : [entry]
        let endpoint = Endpoint(host: "10.0.0.2", port: 7947)
        return journaled(
            dispatch(.datagram(.entries(entries), from: endpoint), at: time))
    }

    @Test func `a colleague's claim and release are each journaled once, as signed`() throws {
        let claimed = heard(.held, version: 1, at: 5)
        #expect(claimed.count == 1)
        #expect(claimed.first?.claim.isHeld == true && claimed.first?.isCertified == false)
        #expect(claimed.first?.learned == WallTime(millisecondsSinceEpoch: 1_005))
        let member = founding.identities[1].member
        #expect(claimed.first?.entry == store.state.log.replica.entry(member, .claim(article)))
        #expect(heard(.held, version: 1, at: 6).isEmpty, "the same packet again")
        #expect(heard(.held, version: 3, at: 7).isEmpty, "the same claim written again")
        #expect(heard(.held, version: 1, run: 40, at: 8).isEmpty, "by a restarted daemon")
        let released = heard(.released, version: 3, run: 40, at: 9)
        #expect(released.map(\.claim.isHeld) == [false])
        #expect(journaled(dispatch(.tick, at: 200)).isEmpty)
    }

    @Test func `a member's own claim and release are each journaled once`() {
        let claimed = dispatch(
            .command(RequestID(1), .claim(article, ClaimDetails(), offline: false)))
        #expect(journaled(claimed).map(\.claim.isHeld) == [true])
        let again = dispatch(
            .command(RequestID(2), .claim(article, ClaimDetails(), offline: false)))
        #expect(journaled(again).isEmpty)
        let released = dispatch(.command(RequestID(3), .release(article)))
        #expect(journaled(released).map(\.claim.isHeld) == [false])
    }

    @Test func `a claim counts as dropped if its author is no member or no longer lists it`() throws
    {
        let claim = try #require(heard(.held, version: 1, at: 5).first).claim.id
        #expect(store.state.locking.claims.drop(of: claim, on: article) == nil)
        _ = heard(.released, version: 3, at: 6)
        let locking = store.state.locking
        let stranger = StampID(lamport: claim.lamport, member: founding.identities[7].member)
        #expect(locking.claims.drop(of: stranger, on: article)?.way == .departed)
        let other = try ArticleID("other")
        #expect(locking.claims.drop(of: claim, on: other)?.way == .unknown)
    }

    @Test func `before a sync, only a recorded end stands`() {
        let claim = StampID(
            lamport: LamportStamp(clamping: 9), member: founding.identities[1].member)
        let locking = store.state.locking
        #expect(locking.claims.drop(of: claim, on: article) == nil)
        #expect(locking.claims.drop(of: claim, on: article, isRecorded: true)?.way == .unknown)
    }

    private let link = LinkID(1)
    private let endpoint = Endpoint(host: "10.0.0.2", port: 7_947)

    private func linkUp() {
        _ = dispatch(.linkUp(link, founding.identities[1].member, endpoint, isDialled: false))
    }

    private func greet() {
        let hello = Hello(
            tag: founding.tag(from: founding.identities[1].member, to: store.state.member),
            instance: Instance(start: LamportStamp(clamping: 1), nonce: 1), lamport: .zero,
            factsDigest: store.state.facts.digest, port: 7_947, digestHint: 0)
        _ = dispatch(.message(link, .hello(hello)))
    }

    @Test func `a history request is answered only on a link that completed its handshake`() {
        let question = HistoryMessage.changesRequest(journal: 1, places: [2])
        linkUp()
        #expect(dispatch(.message(link, .history(question))).isEmpty)
        #expect(dispatch(.datagram(.history(question), from: endpoint)).isEmpty)
        #expect(store.state.node.drops[.outOfPlace] == 2)
        greet()
        #expect(
            dispatch(.message(link, .history(question)))
                == [.journal(.answer(question, on: link))])
        let answer = HistoryMessage.changes(journal: 1, [])
        #expect(
            dispatch(.journalAnswered(.told(answer, on: link)))
                == [.send(.history(answer), to: [link])])
    }

    @Test func `journals are compared only after a link has been up for a while`() {
        let recall = Effect.journal(.recall(founding.identities[1].member))
        linkUp()
        greet()
        let settled = NewsroomLimits.historySettle.milliseconds
        #expect(!dispatch(.tick, at: settled - 1).contains(recall))
        #expect(dispatch(.tick, at: settled).contains(recall))
        #expect(
            store.state.membership.everyMember == Set(founding.identities.prefix(2).map(\.member)))
    }
}
