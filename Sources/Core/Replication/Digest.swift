/// A node's replication progress for one member: the newest instance that it holds, and the version
/// up to which it holds that instance without a gap.
public struct Progress: Hashable, Comparable, Sendable, Codable {
    /// The newest instance held.
    public let instance: Instance
    /// The version up to which all live entries are held.
    public let version: Version
    /// The sum of the held entries' marks, or 0 if unspecified, as when entries are held beyond a
    /// gap. For an honest member, nodes at the same version have the same sum.
    public let content: UInt64

    /// Creates the progress for an instance that is held without a gap up to `version`.
    public init(instance: Instance, version: Version, content: UInt64 = 0) {
        self.instance = instance
        self.version = version
        self.content = content
    }

    /// The progress of a node that holds nothing.
    public static let zero = Progress(instance: .lowest, version: .zero)

    /// Orders by instance, then by version, ignoring `content`.
    public static func < (left: Progress, right: Progress) -> Bool {
        (left.instance, left.version) < (right.instance, right.version)
    }

    /// Returns whether a node at the same instance and version holds different entries.
    func differs(from other: Progress) -> Bool {
        (instance, version) == (other.instance, other.version) && content != other.content
            && content != 0 && other.content != 0
    }

    /// Returns a hash of this progress and a member, which is the same on every machine.
    func mark(with member: MemberID) -> UInt64 {
        member.key.mixed(into: 0).mixed(with: instance.start.value).mixed(with: instance.nonce)
            .mixed(with: version.number).mixed(with: content)
    }
}

extension UInt64 {
    /// Returns this hash with `word` mixed in, using a step of SplitMix64's finalizer (Steele, Lea
    /// and Flood, "Fast Splittable Pseudorandom Number Generators", OOPSLA 2014). It is not
    /// cryptographic.
    func mixed(with word: UInt64) -> UInt64 {
        let product = (self ^ word &+ 0x9e37_79b9_7f4a_7c15) &* 0xbf58_476d_1ce4_e5b9
        return product ^ product >> 27
    }
}

/// A summary of the entries that a node holds (a Scuttlebutt digest: van Renesse, Dumitriu, Gough
/// and Thomas, "Efficient Reconciliation and Flow Control for Anti-Entropy Protocols", LADIS 2008).
public struct Digest: Hashable, Sendable, Codable {
    /// The progress for each member that the node holds entries of.
    public var members: [MemberID: Progress]

    public init(_ members: [MemberID: Progress] = [:]) {
        self.members = members
    }

    /// Merges another digest, keeping the greater progress for each member.
    public mutating func merge(_ other: Digest) {
        members.merge(other.members) { max($0, $1) }
    }
}

/// One member's entries that a digest lacks: all live entries of `instance` above `from`, up to
/// `upTo`.
///
/// The range is asserted by the sender and is not signed by the member. It saves asking the same
/// sender again, but proves nothing about what the member wrote. Only the entries' ``Census`` does.
public struct Delta<Key, Payload>: Hashable, Sendable, Codable
where Key: Hashable & Sendable & Codable, Payload: EntryPayload {
    /// The author of the entries.
    public let member: MemberID
    /// The instance that wrote the entries.
    public let instance: Instance
    /// The version that the receiver reported holding. The range starts just above it.
    public let from: Version
    /// The version up to which the sender has now sent all entries that it holds.
    public let upTo: Version
    /// The entries, in ascending version order.
    public let entries: [Entry<Key, Payload>]

    /// Creates a delta. `entries` must be in ascending version order.
    public init(
        member: MemberID, instance: Instance, from: Version, upTo: Version,
        entries: [Entry<Key, Payload>]
    ) {
        self.member = member
        self.instance = instance
        self.from = from
        self.upTo = upTo
        self.entries = entries
    }
}
