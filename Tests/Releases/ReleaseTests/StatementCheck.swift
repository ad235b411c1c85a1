import Newsroom
import Replication
import Testing
import Wire

/// Signs decoded statements again with their authors' keys, and expects the recorded bytes.
///
/// A message carries its statements as they were signed, so encoding the message again does not
/// show whether today's code reads and writes their fields as the release did.
struct StatementCheck {
    private let signers: [MemberID: Signer]
    private var checked: Set<SignedStatement> = []
    /// The kinds of statement seen so far: `beacon`, `ack`, and the cases of entries and facts.
    private(set) var kinds: Set<String> = []

    init(_ traffic: RecordedTraffic) {
        signers = Dictionary(
            uniqueKeysWithValues: traffic.identities.values.map {
                ($0.member, Signer(identity: $0, newsroom: traffic.boot.newsroom))
            })
    }

    mutating func check(_ message: Message) throws {
        switch message {
        case .entries(let entries):
            for entry in entries { try check(entry) }
        case .deltas(let deltas):
            for entry in deltas.flatMap(\.entries) { try check(entry) }
        case .beacons(let beacons), .heardBeacons(let beacons, _):
            for beacon in beacons { try check(beacon) }
        case .acks(let acks):
            for ack in acks { try check(ack) }
        case .facts(let facts):
            for fact in facts { try check(fact) }
        default: break
        }
    }

    private mutating func check(_ entry: NewsroomEntry) throws {
        kinds.insert(Self.caseName(of: entry.payload.body))
        try expect(entry.payload.statement, by: entry.member) {
            $0.sign(
                entry.payload.body, key: entry.key, instance: entry.instance,
                version: entry.version, lamport: entry.lamport, census: entry.census
            ).payload.statement
        }
    }

    private mutating func check(_ beacon: Beacon) throws {
        kinds.insert("beacon")
        let activity = try #require(beacon.activity)
        try expect(beacon.statement, by: beacon.member) {
            $0.signBeacon(
                instance: beacon.instance, counter: beacon.counter, lamport: beacon.lamport,
                version: beacon.version, digestHint: beacon.digestHint, port: beacon.port,
                isGoodbye: beacon.isGoodbye, echoes: beacon.echoes, duplicate: beacon.duplicate,
                wall: beacon.wall, activity: activity, paths: beacon.paths
            ).statement
        }
    }

    private mutating func check(_ ack: Ack) throws {
        kinds.insert("ack")
        try expect(ack.statement, by: ack.member) {
            $0.signAck(
                article: ack.article, term: ack.term, claim: ack.claim,
                rosterDigest: ack.rosterDigest, rosterSize: ack.rosterSize
            ).statement
        }
    }

    private mutating func check(_ fact: Fact) throws {
        kinds.insert(Self.caseName(of: fact.body))
        switch fact.body {
        // Their values omit a part of the statement: a random nonce, and a signature by the invite.
        case .genesis, .member: break
        default:
            try expect(fact.statement, by: fact.author) {
                $0.sign(fact.body, lamport: fact.lamport).statement
            }
        }
    }

    private mutating func expect(
        _ recorded: SignedStatement, by author: MemberID, _ sign: (Signer) -> SignedStatement
    ) throws {
        guard checked.insert(recorded).inserted else { return }
        #expect(sign(try #require(signers[author])) == recorded)
    }

    private static func caseName(of value: Any) -> String {
        Mirror(reflecting: value).children.first?.label ?? "\(value)"
    }
}
