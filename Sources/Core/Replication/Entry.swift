/// The sequence number of a write within one instance of a member, starting at 1. Zero means no
/// write yet.
public struct Version: Hashable, Comparable, Sendable, Codable {
    public let number: UInt64

    /// The version before the first write.
    public static let zero = Version(0)

    public init(_ number: UInt64) {
        self.number = number
    }

    /// Orders by number.
    public static func < (left: Version, right: Version) -> Bool {
        left.number < right.number
    }

    /// The version of the next write. It saturates, so that no input from a peer can trap.
    public var next: Version {
        number == .max ? self : Version(number + 1)
    }

    public init(from decoder: any Decoder) throws {
        self.init(try decoder.singleValueContainer().decode(UInt64.self))
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(number)
    }
}

/// The properties of an entry's content that replication needs.
public protocol EntryPayload: Hashable, Sendable, Codable {
    /// Set on the entry that completes an instance's first batch. Once all versions up to this one
    /// are held, the instance replaces the member's older instances.
    var instanceBase: Version? { get }
    /// Set by the member when it collects tombstones. Every entry at or below this version is dead.
    var floor: Version? { get }
    /// The size on the wire, in bytes.
    var size: Int { get }
    /// A number that differs between statements, and so distinguishes two writes with the same
    /// version.
    var mark: UInt64 { get }
}

/// One write by one member, which sets a key's value from one version on.
public struct Entry<Key, Payload>: Hashable, Sendable, Codable
where Key: Hashable & Sendable & Codable, Payload: EntryPayload {
    /// The author. A member writes only to its own namespace.
    public let member: MemberID
    /// The run of the member's daemon that wrote it.
    public let instance: Instance
    /// The sequence number of the write within the instance.
    public let version: Version
    /// The author's Lamport stamp for the write.
    public let lamport: LamportStamp
    /// The key. A later version of a key replaces the earlier one.
    public let key: Key
    public let payload: Payload
    /// The census of the instance's live entries after this write.
    public let census: Census

    public init(
        member: MemberID, instance: Instance, version: Version, lamport: LamportStamp, key: Key,
        payload: Payload, census: Census
    ) {
        self.member = member
        self.instance = instance
        self.version = version
        self.lamport = lamport
        self.key = key
        self.payload = payload
        self.census = census
    }

    /// Returns whether another write of the same key replaces this one. The later version wins. If
    /// the member signed two entries with the same version, the lower mark wins, so all nodes agree
    /// whatever a member signs.
    func isReplaced(by other: Self) -> Bool {
        version < other.version || version == other.version && other.payload.mark < payload.mark
    }
}
