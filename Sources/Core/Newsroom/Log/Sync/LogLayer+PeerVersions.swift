public import Replication

/// Support for daemons of different versions in one newsroom.
///
/// The oldest daemons drop a whole message that has an unknown enum value in an answer, an unknown
/// body under a known key, or an unknown field in an ack, a withdrawn wait request or an expired
/// action. They accept other unknown fields, and new kinds of keys and facts. Prefer those, or
/// first check each member's version with `software(of:)`.
extension LogLayer {
    /// Returns the version of a member's daemon, or nil if this run has no information about it.
    public func software(of other: MemberID) -> String? {
        if peers.isTooOld(other) { return Self.unannouncedVersion }
        guard let presence = replica.entry(other, .presence)?.payload.presence else { return nil }
        return presence.software?.description ?? Self.unannouncedVersion
    }

    /// Returns whether a member's daemon releases its claims that a removal lists as ended.
    package func obeysEndedLists(_ other: MemberID) -> Bool {
        guard other != member else { return true }
        let numbers = (software(of: other) ?? "").split(separator: ".").compactMap { Int($0) }
        return !numbers.lexicographicallyPrecedes([0, 14])
    }

    /// The only version whose daemons do not announce it.
    private static let unannouncedVersion = "0.1.0"

    /// Counts the entries that a later version wrote and this one cannot read.
    package mutating func countUnknown(_ entries: [NewsroomEntry]) {
        for entry in entries {
            if case .unknown = entry.payload.body { unknownStatements += 1 }
        }
    }

    package mutating func countUnknown(_ added: [Fact]) {
        unknownStatements += UInt64(added.count { $0.body == .unknown })
    }
}
