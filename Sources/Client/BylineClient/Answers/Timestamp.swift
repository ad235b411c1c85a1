public import FoundationEssentials

/// A wall-clock time in milliseconds, for display only: no lock decision depends on it. In JSON it
/// is RFC 3339 in UTC, such as `2025-11-23T14:03:07.250Z`.
public struct Timestamp: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    /// Milliseconds since 1970-01-01T00:00:00Z. The value is clamped to the years 1970 to 9999,
    /// because RFC 3339 has four digits for the year and a peer may send any number.
    public let milliseconds: Int64

    private static let range: ClosedRange<Int64> = 0...253_402_300_799_999

    /// Creates a timestamp from milliseconds since 1970, clamped to the years 1970 to 9999.
    public init(milliseconds: Int64) {
        self.milliseconds = min(max(milliseconds, Self.range.lowerBound), Self.range.upperBound)
    }

    /// Creates a timestamp from `date`, rounded to the millisecond.
    public init(_ date: Date) {
        let milliseconds = (date.timeIntervalSince1970 * 1_000).rounded()
        self.init(milliseconds: Int64(exactly: milliseconds) ?? (milliseconds < 0 ? 0 : .max))
    }

    /// The time as a Foundation `Date`.
    public var date: Date { Date(timeIntervalSince1970: Double(milliseconds) / 1_000) }

    /// The time in RFC 3339 format, in UTC with milliseconds.
    public var description: String {
        // The formatter rounds down, so half of all times would come out a millisecond early.
        Date.ISO8601FormatStyle(includingFractionalSeconds: true).format(date + 0.0005)
    }

    /// Returns whether `left` is earlier than `right`.
    public static func < (left: Timestamp, right: Timestamp) -> Bool {
        left.milliseconds < right.milliseconds
    }

    /// Decodes an RFC 3339 string.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        let text = try container.decode(String.self)
        guard let timestamp = Timestamp(text) else {
            throw DecodingError.dataCorruptedError(
                in: container, debugDescription: "\"\(text)\" is not an RFC 3339 time")
        }
        self = timestamp
    }

    /// Encodes the time as an RFC 3339 string.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(description)
    }
}
