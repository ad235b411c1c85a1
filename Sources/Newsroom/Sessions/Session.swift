internal import Replication

/// Identifies a session for as long as its claims last, even across daemon restarts.
public struct SessionID: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    /// The first 64 of 128 random bits, which are generated outside the core.
    public let high: UInt64
    /// The last 64 bits.
    public let low: UInt64

    /// Creates an id from its bits.
    public init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }

    /// Parses `description`. Returns nil unless it is 32 lower-case hexadecimal digits.
    public init?(_ description: String) {
        guard let high = UInt64(description.prefix(16), radix: 16),
            let low = UInt64(description.dropFirst(16), radix: 16)
        else { return nil }
        self.init(high: high, low: low)
        // Reject signs and upper-case digits.
        guard self.description == description else { return nil }
    }

    /// 32 lower-case hexadecimal digits.
    public var description: String { high.hex + low.hex }

    /// Orders ids by their bits. The order has no meaning.
    public static func < (left: SessionID, right: SessionID) -> Bool {
        (left.high, left.low) < (right.high, right.low)
    }
}

/// A program running on this machine, such as a browser tab or `byline edit`. Its claims are
/// released `NewsroomLimits.sessionGrace` after its last connection closes.
/// See Architecture.md, Sessions.
public struct Session: Hashable, Sendable {
    /// The number of open connections.
    public internal(set) var connections = 0
    /// When the last connection closed, or this run started without one; nil while connected.
    public internal(set) var disconnectedAt: Moment?
    /// The session's lost claims whose notices have not been seen.
    var losses: Set<StampID> = []
    /// The agent that owns the session; nil if a person uses it.
    public internal(set) var agent: Text?
    /// Whether it shares no claim with another program. Nil from a restart until it reconnects.
    public internal(set) var isExclusive: Bool?
    /// When its claims with a lease end. Until then they last even without a connection.
    var leases: [ArticleID: Moment] = [:]
    /// The articles that the user has open.
    public internal(set) var viewing: [ArticleID] = []
    /// When the session last reported user activity; nil if it has since reported being idle.
    var lastActive: Moment?

    /// Whether the session has an open connection.
    public var isOpen: Bool { connections > 0 }

    func isActive(at moment: Moment) -> Bool {
        lastActive.map { moment - $0 < NewsroomLimits.activeFor } ?? false
    }
}
