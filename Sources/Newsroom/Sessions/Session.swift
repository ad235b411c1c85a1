internal import Replication

/// Names a session for as long as its claims last, restarts of the daemon included.
public struct SessionID: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    /// The first 64 of its 128 bits, which the shell draws at random.
    public let high: UInt64
    /// The other 64.
    public let low: UInt64

    /// A session by its bits.
    public init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }

    /// Reads `description`; nil unless it is 32 lower-case hexadecimal digits.
    public init?(_ description: String) {
        guard let high = UInt64(description.prefix(16), radix: 16),
            let low = UInt64(description.dropFirst(16), radix: 16)
        else { return nil }
        self.init(high: high, low: low)
        // Neither signs nor capitals.
        guard self.description == description else { return nil }
    }

    /// 32 lower-case hexadecimal digits.
    public var description: String { high.hex + low.hex }

    /// By their bits; the order has no meaning.
    public static func < (left: SessionID, right: SessionID) -> Bool {
        (left.high, left.low) < (right.high, right.low)
    }
}

/// A program running on this machine, such as a browser tab or `byline edit`. Its claims are
/// released `NewsroomLimits.sessionGrace` after its last connection closes.
/// See Architecture.md, Sessions.
public struct Session: Hashable, Sendable {
    /// How many connections keep it open.
    public internal(set) var connections = 0
    /// When the last of them closed, or this run started without it; nil while there is one.
    public internal(set) var left: Moment?
    /// The claims that it lost and whose notices nobody has seen.
    var losses: Set<StampID> = []
    /// The program that it belongs to; nil where a person uses it.
    public internal(set) var agent: Text?
    /// The articles that its person has open.
    public internal(set) var viewing: [ArticleID] = []
    /// When it last said that its person is at work, unless it has said since that nobody is.
    var lastActive: Moment?

    /// Whether a connection keeps it.
    public var isOpen: Bool { connections > 0 }

    func isAtWork(at moment: Moment) -> Bool {
        lastActive.map { moment - $0 < NewsroomLimits.activeFor } ?? false
    }
}
