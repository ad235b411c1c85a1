internal import Replication

/// Identifies a TCP link. Numbers are never reused within a run.
public struct LinkID: Hashable, Comparable, Sendable, Codable {
    /// The link's sequence number in this run, from 1.
    public let number: UInt64

    public init(_ number: UInt64) { self.number = number }

    /// Orders older links first.
    public static func < (left: LinkID, right: LinkID) -> Bool { left.number < right.number }
}
