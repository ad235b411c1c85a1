import Newsroom
import Redux
import Replication
import Testing
import Wire

/// Statements that need no second verification, because they would change nothing.
@Suite struct KnownStatementsTests {
    private let founding = Founding.quorum
    private let store: Store<NewsroomReducer>
    private let link = LinkID(1)
    private let instance = Instance(start: LamportStamp(clamping: 1), nonce: 1)
    private let time = Time(monotonic: Moment(milliseconds: 0), wall: .unknown)

    /// Creates a node in a newsroom of three that is linked to the second member.
    init() {
        store = founding.store(of: founding.identities[0], at: time)
        var boot = Boot(
            member: founding.identities[0].member, newsroom: founding.newsroom,
            facts: founding.facts(3))
        boot.entropy = 7
        store.settle(.started(boot), at: time)
        let endpoint = Endpoint(host: "10.0.0.2", port: 7_947)
        _ = dispatch(.linkUp(link, founding.identities[1].member, endpoint, isDialled: false))
        let hello = Hello(
            tag: founding.tag(from: founding.identities[1].member, to: store.state.member),
            instance: instance, lamport: .zero,
            factsDigest: store.state.facts.digest, port: 7_947, digestHint: 0)
        _ = dispatch(.message(link, .hello(hello)))
    }

    private func dispatch(_ action: Action) -> [Effect] {
        store.dispatch(TimedAction(at: time, action))
    }

    private func signer(_ index: Int) -> Signer {
        Signer(identity: founding.identities[index], newsroom: founding.newsroom)
    }

    private func entry(_ claim: Claim) -> NewsroomEntry {
        signer(1).sign(
            .claim(claim), key: .claim(claim.article), instance: instance, version: Version(1),
            lamport: claim.id.lamport)
    }

    /// Returns whether the statement is unknown until `message` delivers it, and changes nothing
    /// afterwards.
    private func isNewsOnce(_ statement: UnverifiedStatement, in message: Message) -> Bool {
        let wasKnown = store.state.knows(statement)
        _ = dispatch(.message(link, message))
        return !wasKnown && store.state.knows(statement)
            && dispatch(.message(link, message)).isEmpty
    }

    @Test
    func `an entry, ack or fact is verified once, and an ack of an unknown claim never`() throws {
        let claim = Claim(
            article: try ArticleID("front-page"),
            id: StampID(
                lamport: LamportStamp(clamping: 9), member: founding.identities[1].member),
            term: Term(clamping: 1))
        let ack = signer(2).signAck(
            article: claim.article, term: claim.term, claim: claim.id,
            rosterDigest: store.state.facts.rosterDigest, rosterSize: 3)
        #expect(store.state.knows(.ack(ack)), "nobody has heard of its claim")
        let entry = entry(claim)
        let presence = signer(1).sign(
            .presence(Presence(base: Version(2))), key: .presence, instance: instance,
            version: Version(2), lamport: LamportStamp(clamping: 10))
        // An instance's first batch is the claims that it keeps, followed by its presence.
        #expect(
            isNewsOnce(.entry(entry), in: .entries([entry, presence])))
        #expect(isNewsOnce(.ack(ack), in: .acks([ack])))
        // Omit the facts about voters: of two configurations with the same predecessor, either may
        // be kept.
        let facts = Array(founding.facts(4).prefix(10))
        #expect(isNewsOnce(.fact(facts[9].id), in: .facts(facts)))
    }

    @Test func `a beacon is a duplicate if it already came by multicast, or a newer one did`() {
        let beacons = (1...2).map { (counter: UInt64) in
            signer(1).signBeacon(
                instance: instance, counter: counter, lamport: LamportStamp(clamping: 9),
                version: .zero, digestHint: 0, port: 7_947, isGoodbye: false, echoes: [],
                duplicate: nil, wall: .unknown,
                activity: Activity(isIdle: false, ago: .zero, viewing: []))
        }
        #expect(!store.state.knows(.beacon(beacons[1])))
        _ = dispatch(.message(link, .beacons([beacons[1]])))
        // Its multicast copy still shows that multicast works.
        #expect(!store.state.knows(.beacon(beacons[1])))
        _ = dispatch(.datagram(.beacons([beacons[1]]), from: Endpoint(host: "10.0.0.2", port: 1)))
        #expect(store.state.knows(.beacon(beacons[1])))
        #expect(store.state.knows(.beacon(beacons[0])))
    }

    @Test func `a member's own entry is always verified, as it may come from a duplicate`() throws {
        let article = try ArticleID("front-page")
        _ = dispatch(.command(RequestID(1), .claim(article, ClaimDetails(), offline: false)))
        let own = try #require(store.state.log.replica.entry(store.state.member, .claim(article)))
        #expect(!store.state.knows(.entry(own)))
    }
}
