public import Replication

/// Support for daemons of different versions in one newsroom.
extension LogLayer {
    /// Returns the version of a member's daemon, or nil if this run has no information about it.
    public func software(of other: MemberID) -> String? {
        if peers.isTooOld(other) { return Self.unannouncedVersion }
        guard let presence = replica.entry(other, .presence)?.payload.presence else { return nil }
        return presence.software?.description ?? Self.unannouncedVersion
    }

    /// Returns whether a member runs a release that is no longer supported. Other text than a
    /// release's number, which another implementation may report, does not count.
    public func isUnsupported(_ other: MemberID) -> Bool {
        guard let parts = software(of: other)?.split(separator: ".") else { return false }
        let numbers = parts.compactMap { Int($0) }
        return numbers.count == parts.count
            && numbers.lexicographicallyPrecedes(NewsroomLimits.oldestSupportedRelease)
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
