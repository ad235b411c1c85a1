public import Replication

/// The secret from which the keys of sealed multicast are derived. A new generation follows a
/// removal; it never appears in a recorded log.
public struct NewsroomKey: Hashable, Sendable, Codable {
    /// Counts the newsroom's keys, from 1.
    public let generation: UInt32
    /// The SHA-256 digest of the secret: what facts and recorded runs know of the key.
    public let commitment: Bytes32
    /// 32 random bytes; zeros in the replay of a recorded run, which holds no secrets.
    public private(set) var secret = Bytes32.zero

    private enum CodingKeys: CodingKey { case generation, commitment }

    /// A key by its parts.
    public init(generation: UInt32, commitment: Bytes32, secret: Bytes32) {
        self.generation = generation
        self.commitment = commitment
        self.secret = secret
    }
}

/// The first message on a link, each way.
public struct Hello: Hashable, Sendable, Codable {
    /// Shows the receiver that the sender knows the newsroom, and nothing to anybody else.
    public let tag: Bytes32
    /// The sender's run, which the link proves to be alive.
    public let instance: Instance
    /// The sender's clock.
    public let lamport: LamportStamp
    /// The digest of the facts that the sender holds.
    public let factsDigest: Bytes32
    /// Where the sender listens for TCP links.
    public let port: UInt16
    /// A hash of all that the sender holds, as in its beacons; 0 for a stranger, who need not know.
    public let digestHint: UInt64
    /// The sender's wall clock, if it says so: an invite's expiry is judged by it.
    public let wall: WallTime?
    /// That the sender, who knows no facts yet, holds an invite.
    public let proof: InviteProof?
    /// True if the sender understands facts of format 1; nil from a daemon of 0.1.0.
    public var readsFormat1: Bool?

    /// A greeting by all its parts.
    public init(
        tag: Bytes32, instance: Instance, lamport: LamportStamp, factsDigest: Bytes32,
        port: UInt16, digestHint: UInt64, wall: WallTime? = nil, proof: InviteProof? = nil
    ) {
        self.tag = tag
        self.instance = instance
        self.lamport = lamport
        self.factsDigest = factsDigest
        self.port = port
        self.digestHint = digestHint
        self.wall = wall
        self.proof = proof
    }

    /// The digest of the newsroom's id and both keys. The id never travels in clear, so only
    /// members and whoever has a code can say it, each for itself alone.
    public static func tag(
        of newsroom: NewsroomID, from sender: MemberID, to receiver: MemberID,
        hash: ([UInt8]) -> Bytes32
    ) -> Bytes32 {
        hash(
            Array("byline greeting".utf8) + newsroom.bytes + sender.key.bytes
                + receiver.key.bytes)
    }
}

/// Why a link is refused; travels as its number.
public enum Refusal: UInt32, Hashable, Sendable, Codable {
    /// The other side belongs to another newsroom.
    case otherNewsroom = 1
    /// The other side's key is not in the roster, and it brought no invite.
    case notAMember = 2
    /// The other side's invite has expired.
    case inviteExpired = 3
    /// The other side's invite was used up by others.
    case inviteUsed = 4
    /// This side has as many links as it may, or has one to this member already.
    case enoughLinks = 5
    /// The other side's key was removed from the newsroom, or the key that invited it.
    case removed = 6
    /// The other side's invite was taken back, or its author is no admin any more.
    case inviteWithdrawn = 7
    /// This side has not heard of the other's invite.
    case inviteUnknown = 8
    /// The other side lacks facts that this side's invite rests on.
    case factsMissing = 9
}

/// What nodes say to each other. Datagrams carry `entries`, `beacons`, `plainAcks`,
/// `acks` and `ackRefusal`; links carry all.
public enum Message: Hashable, Sendable, Codable {
    /// New writes, as they happen.
    case entries([NewsroomEntry])
    /// Signs of life, own or relayed.
    case beacons([Beacon])
    /// Others' signs of life that the sender heard this long ago: they tell of no later time.
    case heardBeacons([Beacon], ago: Span)
    /// A member's acks of claims that decide (policy `advisory`).
    case plainAcks([PlainAck], by: MemberID)
    /// Acks of pending claims, own or relayed (policy `quorum`).
    case acks([Ack])
    /// Why a pending claim gets no ack, own or relayed.
    case ackRefusal(AckRefusal)
    /// A link's first message.
    case hello(Hello)
    /// All facts of the sender: sent when the digests of facts differ.
    case facts([Fact])
    /// What the sender holds: asks for what it lacks.
    case digest(Digest, factsDigest: Bytes32)
    /// What a digest lacked.
    case deltas([NewsroomDelta])
    /// Asks for the newest beacon of these members, and perhaps for those that follow for a while:
    /// a direct probe when the receiver is named, an indirect one otherwise.
    case beaconRequest([MemberID], follows: Bool)
    /// The newsroom's key, for a member.
    case newsroomKey(NewsroomKey)
    /// The link's end, and why.
    case refused(Refusal)
    /// Of the daemons' journals, for whoever was away.
    case history(HistoryMessage)
}

extension Message {
    /// Whether nothing of it is news: what is known was left out as it was read. Most of what a
    /// member sends comes several times, so no store need hear of such a message.
    public var isEmpty: Bool {
        switch self {
        case .entries(let entries): entries.isEmpty
        case .beacons(let beacons), .heardBeacons(let beacons, _): beacons.isEmpty
        case .plainAcks(let acks, _): acks.isEmpty
        case .acks(let acks): acks.isEmpty
        case .deltas(let deltas): deltas.isEmpty
        default: false
        }
    }
}
