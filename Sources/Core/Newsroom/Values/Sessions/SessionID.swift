internal import Replication

/// Identifies a session for as long as its claims last, even across daemon restarts.
public struct SessionID: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    /// The first 64 of 128 random bits, which are generated outside the core.
    public let high: UInt64
    /// The last 64 bits.
    public let low: UInt64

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
