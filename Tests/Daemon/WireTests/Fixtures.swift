import Newsroom
import Replication
import Testing

@testable import Wire

/// A newsroom with three members and a sample of every statement, derived from a seed.
struct House {
    let founded: FoundedNewsroom
    let newsroom: NewsroomID
    let members: [Identity]
    let instance = Instance(start: LamportStamp(clamping: 4_096), nonce: 0xfeed_beef_0000_0001)
    let article: ArticleID

    init(seed: UInt64 = 1) throws {
        var random = SplitMix64(seed: seed)
        members = (0..<3).map { _ in Identity(using: &random) }
        founded = Founding.found(
            name: try Text("The Daily", limit: 128), policy: .advisory,
            names: try House.names("Ada"), identity: members[0], using: &random)
        newsroom = founded.newsroom
        article = try ArticleID("budget-2031")
    }

    static func names(_ editor: String) throws -> Names {
        Names(editor: try Text(editor, limit: 128), device: try Text("desk 7", limit: 128))
    }

    func signer(_ index: Int) -> Signer {
        Signer(identity: members[index], newsroom: newsroom)
    }

    func claim(_ article: ArticleID? = nil, by index: Int = 0, at stamp: UInt64 = 5_000) throws
        -> Claim
    {
        Claim(
            article: article ?? self.article,
            id: StampID(lamport: LamportStamp(clamping: stamp), member: members[index].member),
            term: Term(clamping: 3),
            supersedes: [
                StampID(lamport: LamportStamp(clamping: 7), member: members[1].member)
            ],
            metadata: ClaimMetadata(
                desk: try Text("politics", limit: 64),
                title: try Text("Le budget, vivement", limit: 256),
                note: try Text("back at noon", limit: 256)),
            since: WallTime(millisecondsSinceEpoch: 1_900_000_000_123))
    }

    func entry(_ claim: Claim, version: UInt64 = 1, by index: Int = 0) -> NewsroomEntry {
        signer(index).sign(
            .claim(claim), key: .claim(claim.article), instance: instance,
            version: Version(version), lamport: claim.id.lamport)
    }

    func presence(
        version: UInt64, by index: Int = 0, census: Census = Census(count: 3, sum: 9)
    ) -> NewsroomEntry {
        signer(index).sign(
            .presence(Presence(base: Version(version))), key: .presence, instance: instance,
            version: Version(version), lamport: LamportStamp(clamping: 9_000), census: census)
    }

    /// - Parameter payload: the size of the payload in bytes.
    func action(
        type: String = "chat/said", payload: Int = 3, by index: Int = 0, at stamp: UInt64 = 7_000
    ) throws -> ApplicationAction {
        ApplicationAction(
            id: StampID(lamport: LamportStamp(clamping: stamp), member: members[index].member),
            type: try Text(type, limit: 128), payload: Array(repeating: 0xfe, count: payload),
            emitted: WallTime(millisecondsSinceEpoch: 1_900_000_000_456))
    }

    func entry(
        _ body: EntryBody, slot: UInt16, version: UInt64 = 1, by index: Int = 0
    ) throws -> NewsroomEntry {
        signer(index).sign(
            body, key: .action(try #require(ActionSlot(slot))), instance: instance,
            version: Version(version), lamport: LamportStamp(clamping: 9_001))
    }

    func waitRequest(_ article: ArticleID? = nil, by index: Int = 0, at stamp: UInt64 = 8_000)
        throws
        -> WaitEntry
    {
        WaitEntry(
            article: article ?? self.article, lamport: LamportStamp(clamping: stamp),
            member: members[index].member,
            metadata: ClaimMetadata(
                desk: try Text("politics", limit: 64), title: try Text("Le budget", limit: 256),
                note: try Text("after you", limit: 256)),
            ask: Ask(
                lamport: LamportStamp(clamping: stamp + 1),
                message: try Text("only five minutes", limit: 256), within: .seconds(120)))
    }

    func entry(_ answer: Answer, version: UInt64 = 1, by index: Int = 0) -> NewsroomEntry {
        signer(index).sign(
            .answer(answer), key: .answer(answer.article, answer.asker), instance: instance,
            version: Version(version), lamport: LamportStamp(clamping: 9_003))
    }

    func answer(_ word: Answer.AnswerKind, message: Text? = nil) -> Answer {
        Answer(
            article: article, asker: members[1].member, ask: LamportStamp(clamping: 8_001),
            word: word, message: message)
    }

    func entry(
        _ body: EntryBody, requesting article: ArticleID, version: UInt64 = 1, by index: Int = 0
    ) -> NewsroomEntry {
        signer(index).sign(
            body, key: .wish(article), instance: instance, version: Version(version),
            lamport: LamportStamp(clamping: 9_002))
    }

    func ack(_ claim: Claim, by index: Int) -> Ack {
        signer(index).signAck(
            article: claim.article, term: claim.term, claim: claim.id,
            rosterDigest: Bytes32(sha256: [1, 2, 3]), rosterSize: 3)
    }

    func beacon(by index: Int = 0, counter: UInt64 = 9) -> Beacon {
        signer(index).signBeacon(
            instance: instance, counter: counter, lamport: LamportStamp(clamping: 77),
            version: Version(12), digestHint: 0xdead_beef_dead_beef, port: 7_947,
            isGoodbye: counter == 10, echoes: [BeaconMark(1), BeaconMark(.max)],
            duplicate: DuplicateIdentityReport(
                run: instance, rank: instance, isAlive: counter == 10,
                host: try? Text("10.77.0.1", limit: NewsroomLimits.hostBytes)),
            wall: WallTime(millisecondsSinceEpoch: 1_763_899_200_250),
            activity: Activity(isIdle: true, ago: .seconds(3_600), viewing: [article]),
            paths: counter == 10
                ? PathReport(multicasts: 8, roster: .max, codes: [0, 0x17, 0xfe]) : nil)
    }

    func joinCode(seed: UInt64 = 5) -> JoinCode {
        var random = SplitMix64(seed: seed)
        return JoinCode(newsroom: newsroom, secret: InviteSecret(using: &random))
    }

    /// The invite of `joinCode`.
    func invite(seed: UInt64 = 5) -> Fact {
        let invite = joinCode(seed: seed).invite(
            by: members[0].member, until: WallTime(millisecondsSinceEpoch: 2_000),
            after: [FactID(Bytes32(sha256: [1])), FactID(Bytes32(sha256: [2]))].sorted())
        return signer(0).sign(.invite(invite), lamport: LamportStamp(clamping: 40))
    }

    /// The second member's redemption of the invite.
    func redemption(as names: Names) -> Fact {
        let code = joinCode()
        let redemption = Redemption(
            invite: invite().id, inviteKey: code.secret.key(in: newsroom), names: names,
            redeemed: WallTime(millisecondsSinceEpoch: 1_000), sealingKey: members[1].sealingKey)
        return Signer(identity: members[1], newsroom: newsroom, redeeming: code.secret)
            .sign(.member(redemption), lamport: LamportStamp(clamping: 41))
    }

    func facts() throws -> [Fact] {
        [founded.genesis, invite(), redemption(as: try House.names("Grace"))]
    }

    func hello() -> Hello {
        let tag = Bytes32(sha256: [3])
        return Hello(
            tag: tag, instance: instance, lamport: .max, factsDigest: Bytes32(sha256: [4]),
            port: 65_535, digestHint: .max, wall: WallTime(millisecondsSinceEpoch: 7),
            proof: Signer(
                identity: members[1], newsroom: newsroom, redeeming: joinCode().secret
            ).proveInvite(over: tag))
    }

    /// One message of every kind.
    func messages() throws -> [Message] {
        var certified = try claim()
        certified.certificate = Certificate([ack(certified, by: 0), ack(certified, by: 1)])
        var released = try claim(at: 6_000)
        released.status = .released
        var established = try claim(at: 6_001)
        established.isEstablished = true
        var again = try claim()
        let past = PastClaim(lamport: LamportStamp(clamping: 7), term: Term(clamping: 1))
        again.past = past
        again.certificate = Certificate([ack(again.certified, by: 0)])
        let digest = Digest([
            members[0].member: Progress(instance: instance, version: Version(3), content: .max),
            members[2].member: Progress(instance: instance, version: Version(.max)),
        ])
        let entries = [
            entry(certified, version: 2), entry(released, version: 3), presence(version: 4),
        ]
        return [
            .entries(entries), .beacons([beacon(), beacon(by: 1, counter: 10)]),
            .heardBeacons([beacon(by: 2)], ago: .milliseconds(1_234)),
            .acks([ack(certified, by: 0), ack(certified, by: 2)]), .facts(try facts()),
            .entries([entry(established, version: 2)]),
            .plainAcks(
                [certified, established].map { PlainAck(article: $0.article, claim: $0.id) },
                by: members[1].member),
            .deltas([
                NewsroomDelta(
                    member: members[0].member, instance: instance, from: Version(1),
                    upTo: Version(4), entries: entries),
                NewsroomDelta(
                    member: members[1].member, instance: instance, from: .zero, upTo: Version(8),
                    entries: []),
            ]),
            .hello(hello()), .downReport(members[2].member, instance),
            .relayedAcks(
                [PlainAck(article: certified.article, claim: certified.id)], by: members[1].member,
                hops: NewsroomLimits.ackHops),
            .digest(digest, factsDigest: Bytes32(sha256: [5])),
            .beaconRequest([members[2].member, members[0].member], follows: true),
            .newsroomKey(founded.newsroomKey), .refused(.inviteUsed), .entries([]), .facts([]),
            .ackRefusal(refusal(of: certified, entries)), .entries([entry(again, version: 5)]),
            .entries([
                try entry(.action(action()), slot: 999, version: 5),
                try entry(.expiredAction, slot: 258, version: 6),
                entry(.wish(try waitRequest()), requesting: article, version: 7),
                entry(.withdrawnWish, requesting: article, version: 8),
                entry(
                    answer(.later(.seconds(600)), message: try Text("soon", limit: 9)), version: 9),
            ]),
        ]
    }

    /// A refusal of a claim by the third member.
    func refusal(of claim: Claim, _ entries: [NewsroomEntry]) -> AckRefusal {
        AckRefusal(
            member: members[2].member, article: claim.article, claim: claim.id,
            conflicts: VoteConflicts(
                claims: [StampID(lamport: .max, member: members[1].member)], isOutranked: true),
            term: .zero, lamport: .max, entries: entries)
    }

    /// Signs any statement as a member, including ones that an honest signer would reject.
    func forged(
        _ kind: Byline_V1_Statement.OneOf_Kind, by index: Int = 0, appending extra: [UInt8] = []
    ) -> SignedStatement {
        let content =
            statementContent(newsroom: newsroom, member: members[index].member, kind: kind) + extra
        return SignedStatement(content: content, signature: members[index].signature(over: content))
    }

    func decode(
        _ bytes: [UInt8], from sender: Sender = .member, isKnown: Bool = false
    ) throws(WireError) -> Message {
        var codec = MessageCodec(newsroom: newsroom)
        return try codec.decode(bytes, from: sender) { _ in isKnown }
    }

    func decode(entries statements: [SignedStatement]) throws(WireError) -> [NewsroomEntry] {
        let envelope = Byline_V1_Envelope.filled {
            $0.entries.entries = statements.map(\.field)
        }
        guard case .entries(let entries) = try decode(envelope.wireBytes) else { return [] }
        return entries
    }
}

extension MessageCodec {
    /// Decodes a member's envelope, with no statements known in advance.
    mutating func decode(_ bytes: [UInt8]) throws(WireError) -> Newsroom.Message {
        try decode(bytes, from: .member) { _ in false }
    }
}

extension Newsroom.Message {
    /// Every signed statement that a message carries, at its first level.
    var statements: [SignedStatement] {
        switch self {
        case .entries(let entries): entries.map(\.payload.statement)
        case .beacons(let beacons), .heardBeacons(let beacons, _): beacons.map(\.statement)
        case .acks(let acks): acks.map(\.statement)
        case .facts(let facts): facts.map(\.statement)
        case .deltas(let deltas): deltas.flatMap(\.entries).map(\.payload.statement)
        case .ackRefusal(let refusal): refusal.entries.map(\.payload.statement)
        case .plainAcks, .relayedAcks, .downReport, .hello, .digest, .beaconRequest, .newsroomKey,
            .refused:
            []
        // History is verified before it enters a journal, not when it is decoded.
        case .history: []
        }
    }
}

extension SignedStatement {
    /// The same content under a signature with one bit changed.
    var withBadSignature: SignedStatement {
        var altered = signature
        altered[10] ^= 4
        return SignedStatement(content: content, signature: altered)
    }
}
