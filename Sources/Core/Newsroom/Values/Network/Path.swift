package import Replication

/// How one member hears another. It is used for diagnosis and routing, and decides no lock.
public struct Path: Hashable, Sendable {
    /// The best way in which the other member's beacons arrive.
    public enum Kind: UInt8, Hashable, Sendable {
        case unheard, relay, link, multicast
    }

    /// The best way in which the other member's beacons arrive.
    public let kind: Kind
    /// Whether the two have a link.
    public let isLinked: Bool
    /// Whether a recent dial failed although the other member was heard.
    public let isDialFailing: Bool
    /// The percentage of its recent multicast beacons that were lost; nil if it is unknown.
    public let multicastLoss: Int?

    package init(kind: Kind, isLinked: Bool, isDialFailing: Bool, multicastLoss: Int?) {
        self.kind = kind
        self.isLinked = isLinked
        self.isDialFailing = isDialFailing
        self.multicastLoss = multicastLoss
    }
}

/// A path as one byte. byline.proto has the layout.
extension Path {
    private static let lossSteps = 14

    fileprivate init(code: UInt8) {
        let step = Int(code >> 4) - 1
        self.init(
            kind: Kind(rawValue: code & 3) ?? .unheard, isLinked: code & 4 != 0,
            isDialFailing: code & 8 != 0,
            multicastLoss: step < 0 ? nil : step * 100 / Self.lossSteps)
    }

    fileprivate var code: UInt8 {
        let step = multicastLoss.map { 1 + ($0 * Self.lossSteps + 50) / 100 } ?? 0
        return kind.rawValue | (isLinked ? 4 : 0) | (isDialFailing ? 8 : 0) | UInt8(step) << 4
    }
}

/// The part of a beacon that says how its sender hears every member.
public struct PathReport: Hashable, Sendable, Codable {
    /// The number of beacons that the sender's instance has multicast. The beacon counter cannot
    /// measure loss, because it also counts beacons that were sent only over links.
    public let multicasts: UInt64
    /// The first four bytes of the digest of the sender's roster.
    public let roster: UInt32
    /// One byte for each member of that roster, in the order of their ids. It is empty in a
    /// newsroom whose beacon period is scaled up.
    public let codes: [UInt8]

    /// Creates a report from its encoded fields.
    public init(multicasts: UInt64, roster: UInt32, codes: [UInt8]) {
        self.multicasts = multicasts
        self.roster = roster
        self.codes = codes
    }

    package init(multicasts: UInt64, roster: Bytes32, paths: [Path]) {
        self.init(multicasts: multicasts, roster: Self.mark(roster), codes: paths.map(\.code))
    }

    /// Returns the path to the member at `index` of a roster; nil if the sender has another roster.
    package func path(at index: Int, ofRoster digest: Bytes32) -> Path? {
        roster == Self.mark(digest) && index < codes.count ? Path(code: codes[index]) : nil
    }

    private static func mark(_ digest: Bytes32) -> UInt32 { UInt32(digest.words.0 >> 32) }
}
