public import Replication

/// A member's signed sign of life, once a second.
///
/// It never changes, and is a class because each is passed on dozens of times.
public final class Beacon: Hashable, Sendable, Codable {
    /// Whose.
    public let member: MemberID
    /// Which run of its daemon.
    public let instance: Instance
    /// Counts the beacons of that run, from 1: a replayed one is not above the highest heard.
    public let counter: UInt64
    /// The member's clock.
    public let lamport: LamportStamp
    /// The version of its newest write: whoever holds less is behind.
    public let version: Version
    /// A hash of all that it holds (facts and progress with every member): nodes whose hints are
    /// equal have nothing to tell each other. Only a hint: it starts a sync, it decides nothing.
    public let digestHint: UInt64
    /// Where it listens for TCP links.
    public let port: UInt16
    /// Its last word of this run.
    public let isGoodbye: Bool
    /// The marks of beacons that its member had just heard: it was signed after them.
    public let echoes: [BeaconMark]
    /// Another run of the same key that its member knows of.
    public let twin: TwinReport?
    /// The member's wall clock, for people to read.
    public let wall: WallTime
    /// What its member's people do; nil from a daemon that does not say.
    public let activity: Activity?
    /// The signed bytes.
    public let statement: SignedStatement

    /// A beacon by all its parts.
    public init(
        member: MemberID, instance: Instance, counter: UInt64, lamport: LamportStamp,
        version: Version, digestHint: UInt64, port: UInt16, isGoodbye: Bool, echoes: [BeaconMark],
        twin: TwinReport?, wall: WallTime, activity: Activity?, statement: SignedStatement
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
        self.twin = twin
        self.wall = wall
        self.activity = activity
        self.statement = statement
    }
}

extension Beacon {
    /// Whether both were signed as the same bytes, which all else is read from.
    public static func == (one: Beacon, other: Beacon) -> Bool { one.statement == other.statement }

    /// Feeds the statement.
    public func hash(into hasher: inout Hasher) { hasher.combine(statement) }

    /// What an echo names it by.
    public var mark: BeaconMark { BeaconMark(of: statement) }
}

/// The first 8 bytes of a beacon's signature: nobody could have named them before it was signed.
public struct BeaconMark: Hashable, Sendable, Codable {
    /// The bytes as a number, the first byte the highest.
    public let value: UInt64

    /// A mark that was read.
    public init(_ value: UInt64) { self.value = value }

    /// What dictionaries and sets ask.
    public func _rawHashValue(seed: Int) -> Int { value.quickHash(seed: seed) }

    /// The mark of a signed statement.
    public init(of statement: SignedStatement) {
        value = statement.signature.prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }
}

/// How often beacons come in a newsroom of this size, and what their absence means.
extension Roster {
    /// Grows with the newsroom, so that a LAN never carries many more beacons a second than
    /// `NewsroomLimits.unscaledMembers`.
    package var beaconPeriod: Span {
        let members = Int64(max(members.count, NewsroomLimits.unscaledMembers))
        return .milliseconds(
            NewsroomLimits.beaconPeriod.milliseconds * members
                / Int64(NewsroomLimits.unscaledMembers))
    }

    /// Whether the period is stretched.
    var isLarge: Bool { members.count > NewsroomLimits.unscaledMembers }

    var quietAfter: Span { beaconPeriod * NewsroomLimits.quietAfterBeacons }

    /// Five seconds while beacons come every second; as many periods where they come more slowly.
    var goneAfter: Span { max(NewsroomLimits.goneAfter, beaconPeriod * 5) }
}
