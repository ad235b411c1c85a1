public import Replication

/// A member's signed heartbeat, sent once a second.
///
/// It is immutable, and is a class because each beacon is passed around dozens of times.
public final class Beacon: Hashable, Sendable, Codable {
    public let member: MemberID
    /// The instance of the sender's daemon.
    public let instance: Instance
    /// The beacon's sequence number in that instance, from 1. A replay is not above the highest
    /// seen.
    public let counter: UInt64
    /// The sender's logical clock.
    public let lamport: LamportStamp
    /// The version of the sender's newest write. A node with a lower version is behind.
    public let version: Version
    /// A hash of the sender's facts and its progress with every member. Nodes with equal hints have
    /// nothing to exchange. It only triggers syncs and decides nothing.
    public let digestHint: UInt64
    /// The port on which the sender listens for TCP links.
    public let port: UInt16
    /// Whether the sender is stopping or going to sleep.
    public let isGoodbye: Bool
    /// The marks of beacons that the sender had just received. They prove that it signed after
    /// them.
    public let echoes: [BeaconMark]
    /// Another instance of the same key that the sender knows of.
    public let duplicate: DuplicateIdentityReport?
    /// The sender's wall clock, for display.
    public let wall: WallTime
    /// The activity of the sender's users; nil from a daemon that does not report it.
    public let activity: Activity?
    /// How the sender hears the other members; nil if it does not report that.
    public let paths: PathReport?
    /// The signed bytes.
    public let statement: SignedStatement

    /// Recorded runs contain these keys.
    private enum CodingKeys: String, CodingKey {
        case member, instance, counter, lamport, version, digestHint, port, isGoodbye, echoes
        case wall, activity, paths, statement
        case duplicate = "twin"
    }

    public init(
        member: MemberID, instance: Instance, counter: UInt64, lamport: LamportStamp,
        version: Version, digestHint: UInt64, port: UInt16, isGoodbye: Bool, echoes: [BeaconMark],
        duplicate: DuplicateIdentityReport?, wall: WallTime, activity: Activity?,
        paths: PathReport? = nil, statement: SignedStatement
    ) {
        self.member = member
        self.instance = instance
        self.counter = counter
        self.lamport = lamport
        self.version = version
        self.digestHint = digestHint
        self.port = port
        self.isGoodbye = isGoodbye
        self.echoes = echoes
        self.duplicate = duplicate
        self.wall = wall
        self.activity = activity
        self.paths = paths
        self.statement = statement
    }
}

extension Beacon {
    /// Compares the signed bytes, from which all other fields are decoded.
    public static func == (one: Beacon, other: Beacon) -> Bool { one.statement == other.statement }

    /// Hashes the statement.
    public func hash(into hasher: inout Hasher) { hasher.combine(statement) }

    /// The mark by which an echo refers to this beacon.
    public var mark: BeaconMark { BeaconMark(of: statement) }
}

/// The first 8 bytes of a beacon's signature, which nobody can predict before it is signed.
public struct BeaconMark: Hashable, Sendable, Codable {
    /// The bytes as a big-endian number.
    public let value: UInt64

    public init(_ value: UInt64) { self.value = value }

    public init(of statement: SignedStatement) {
        value = statement.signature.prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }
}
