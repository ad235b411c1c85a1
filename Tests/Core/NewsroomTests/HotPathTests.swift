import Newsroom
import Redux
import Replication
import Synchronization
import Testing
import Wire

/// A signer that counts its signatures.
private final class CountingSigner: Signing {
    private let signer: Signer
    private let count = Mutex(0)

    init(_ signer: Signer) { self.signer = signer }

    var signatures: Int { count.withLock { $0 } }

    func sign(
        _ body: EntryBody, key: EntryKey, instance: Instance, version: Version,
        lamport: LamportStamp, census: Census
    ) -> NewsroomEntry {
        count.withLock { $0 += 1 }
        return signer.sign(
            body, key: key, instance: instance, version: version, lamport: lamport, census: census)
    }

    func signBeacon(
        instance: Instance, counter: UInt64, lamport: LamportStamp, version: Version,
        digestHint: UInt64, port: UInt16, isGoodbye: Bool, echoes: [BeaconMark],
        duplicate: DuplicateIdentityReport?, wall: WallTime, activity: Activity?, paths: PathReport?
    ) -> Beacon {
        count.withLock { $0 += 1 }
        return signer.signBeacon(
            instance: instance, counter: counter, lamport: lamport, version: version,
            digestHint: digestHint, port: port, isGoodbye: isGoodbye, echoes: echoes,
            duplicate: duplicate, wall: wall, activity: activity, paths: paths)
    }

    func signAck(
        article: ArticleID, term: Term, claim: StampID, rosterDigest: Bytes32, rosterSize: Int
    ) -> Ack {
        count.withLock { $0 += 1 }
        return signer.signAck(
            article: article, term: term, claim: claim, rosterDigest: rosterDigest,
            rosterSize: rosterSize)
    }

    func sign(_ body: FactBody, lamport: LamportStamp) -> Fact {
        count.withLock { $0 += 1 }
        return signer.sign(body, lamport: lamport)
    }

    func proveInvite(over tag: Bytes32) -> InviteProof? { signer.proveInvite(over: tag) }

    func openKey(_ box: KeyBox, generation: UInt32, by author: MemberID) -> NewsroomKey? {
        signer.openKey(box, generation: generation, by: author)
    }

    func hash(_ bytes: [UInt8]) -> Bytes32 { signer.hash(bytes) }
}

@Suite struct HotPathTests {
    /// Returns a started node in a newsroom of three, whose stamp ceiling is durable.
    private func startedNode() -> (Store<NewsroomReducer>, CountingSigner, (Action) -> [Effect]) {
        let founding = Founding.shared
        let identity = founding.identities[0]
        let signer = CountingSigner(Signer(identity: identity, newsroom: founding.newsroom))
        let time = Time(monotonic: Moment(milliseconds: 0), wall: .unknown)
        let store = Store(
            NewsroomState(member: identity.member, newsroom: founding.newsroom, at: time),
            reducer: NewsroomReducer(signing: signer))
        let dispatch = { store.dispatch(TimedAction(at: time, $0)) }
        var boot = Boot(
            member: identity.member, newsroom: founding.newsroom, facts: founding.facts(3))
        boot.entropy = 7
        for effect in dispatch(.started(boot)) {
            if case .write(let write, let records) = effect {
                _ = dispatch(.written(write, records))
            }
        }
        return (store, signer, dispatch)
    }

    @Test
    func `a claim is signed once, then multicast and answered before the disk write`() throws {
        let (store, signer, dispatch) = startedNode()
        let article = try ArticleID("front-page")
        let before = signer.signatures
        let effects = dispatch(
            .command(RequestID(1), .claim(article, ClaimDetails(), offline: false)))
        #expect(signer.signatures == before + 1)
        let claim = try #require(
            store.state.locking.claims.lockTable.contests[article]?.lock?.claim)
        let entry = try #require(store.state.log.replica.entry(claim.member, .claim(article)))
        #expect(
            effects.records == [
                .ownClaim(claim, written: .unknown), .promise(article, claim.term, claim.id),
            ])
        #expect(
            effects.dropLast() == [
                .multicast(.entries([entry])),
                .answer(RequestID(1), .held(claim)),
                .notify(.claimed(claim)),
                .journal(
                    .note([
                        try #require(JournalEntry(entry, isCertified: false, learned: .unknown))
                    ])),
            ])
    }

    @Test func `a release is multicast and answered before the disk write`() throws {
        let (store, signer, dispatch) = startedNode()
        let article = try ArticleID("front-page")
        _ = dispatch(.command(RequestID(1), .claim(article, ClaimDetails(), offline: false)))
        let before = signer.signatures
        let effects = dispatch(.command(RequestID(2), .release(article)))
        #expect(signer.signatures == before + 1)
        let kinds = effects.map { effect in
            switch effect {
            case .answer: "answer"
            case .multicast: "multicast"
            case .write: "write"
            case .notify: "notify"
            case .journal: "journal"
            default: "other"
            }
        }
        #expect(kinds == ["multicast", "answer", "notify", "journal", "write"])
        #expect(store.state.locking.claims.lock(of: article) == nil)
    }

    @Test func `a receiver sends an unsigned ack only after its promise is on disk`() throws {
        let (_, signer, dispatch) = startedNode()
        let before = signer.signatures
        let founding = Founding.shared
        let article = try ArticleID("front-page")
        let other = Signer(identity: founding.identities[1], newsroom: founding.newsroom)
        let instance = Instance(start: LamportStamp(clamping: 1), nonce: 1)
        let claim = Claim(
            article: article,
            id: StampID(
                lamport: LamportStamp(clamping: 9), member: founding.identities[1].member),
            term: Term(clamping: 1))
        let presence = other.sign(
            .presence(Presence(base: Version(1))), key: .presence, instance: instance,
            version: Version(1), lamport: LamportStamp(clamping: 2))
        let entry = other.sign(
            .claim(claim), key: .claim(article), instance: instance, version: Version(2),
            lamport: claim.id.lamport)
        let heard = dispatch(
            .datagram(.entries([presence, entry]), from: Endpoint(host: "10.0.0.2", port: 7947)))
        #expect(heard.records.isEmpty)
        #expect(heard.contains(.gather))
        let gathered = dispatch(.gathered)
        #expect(gathered.records.first == .promise(article, claim.term, claim.id))
        #expect(gathered.records.contains(.memory(.peerEntries([presence, entry]))))
        #expect(gathered.count == 1, "the disk first")
        let ack = PlainAck(article: article, claim: claim.id)
        #expect(
            dispatch(try #require(gathered.outcome(isWritten: true)))
                == [.multicast(.plainAcks([ack], by: founding.identities[0].member))])
        #expect(signer.signatures == before)
    }
}
