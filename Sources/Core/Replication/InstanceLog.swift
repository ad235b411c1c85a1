/// This node's copy of one instance's entries: the newest entry for each key.
public struct InstanceLog<Key, Payload>: Hashable, Sendable
where Key: Hashable & Sendable & Codable, Payload: EntryPayload {
    /// The run that wrote these entries.
    public let instance: Instance
    /// The newest entry of each key.
    public private(set) var entries: [Key: Entry<Key, Payload>] = [:]
    /// The version up to which all live entries are held. Each version either arrived, or is shown
    /// to be dead by the member's census in a later entry.
    public private(set) var contiguous = Version.zero
    /// The versions held beyond a gap. The fast path may reorder or lose entries.
    private var ahead: Set<Version> = []
    /// The version at or below which the member has declared all entries dead.
    public private(set) var floor = Version.zero
    /// The version that completes the instance's first batch, once known.
    public private(set) var base: Version?
    /// The census of the held entries.
    package private(set) var held = Census()
    /// The version of the newest held write, which is always live.
    public private(set) var newest = Version.zero
    /// The mark of the newest held write.
    private var newestMark = UInt64.max
    /// The census signed in the newest held write. `held` equals it when no entry is missing.
    private var signed = Census()
    /// The sum of the marks of the entries held.
    package private(set) var marks: UInt64 = 0

    public init(instance: Instance) {
        self.instance = instance
    }

    /// Whether the instance's first batch is held completely.
    public var isComplete: Bool {
        base.map { contiguous >= $0 } ?? false
    }

    /// Whether any entry is held beyond a gap.
    var holdsAhead: Bool { !ahead.isEmpty }

    /// See ``Progress/content``.
    var content: UInt64 { holdsAhead ? 0 : marks }

    public var count: Int { entries.count }

    /// Merges one entry of this instance.
    ///
    /// - Returns: the keys whose value changed, which is empty if the entry is known or dead.
    public mutating func merge(_ entry: Entry<Key, Payload>) -> Set<Key> {
        guard entry.version > floor, hasRoom(for: entry) else { return [] }
        markReceived(entry.version)
        if let replaced = entries[entry.key] {
            guard replaced.isReplaced(by: entry) else { return [] }
            count(out: replaced)
        }
        entries[entry.key] = entry
        held.add(entry.version)
        marks &+= entry.payload.mark
        if entry.version > newest || entry.version == newest && entry.payload.mark < newestMark {
            newest = entry.version
            newestMark = entry.payload.mark
            signed = entry.census
        }
        var changed: Set<Key> = [entry.key]
        if let base = entry.payload.instanceBase { self.base = base }
        if let newFloor = entry.payload.floor, newFloor > floor {
            changed.formUnion(drop(upTo: newFloor))
        }
        if held == signed { reach(newest) }
        return changed
    }

    /// Returns the instance's census after the given write.
    func census(writing key: Key, at version: Version, floor newFloor: Version?) -> Census {
        var census = held
        if let replaced = entries[key]?.version { census.remove(replaced) }
        census.add(version)
        guard let newFloor, newFloor > floor else { return census }
        // order-free: a sum
        for entry in entries.values where entry.version <= newFloor && entry.key != key {
            census.remove(entry.version)
        }
        return census
    }

    /// Returns whether this exact write is held, was replaced by a held entry, or is dead.
    func knows(_ entry: Entry<Key, Payload>) -> Bool {
        entry.version <= floor
            || entries[entry.key].map { !$0.isReplaced(by: entry) } ?? false
    }

    /// Returns whether the member signed a different entry with the same version: that version was
    /// already received or shown to be dead, and was not this entry.
    func contradicts(_ entry: Entry<Key, Payload>) -> Bool {
        guard entry.version > floor, entry.version <= contiguous || ahead.contains(entry.version)
        else { return false }
        guard let held = entries[entry.key] else { return true }
        return held.version < entry.version
            || held.version == entry.version && held.payload.mark != entry.payload.mark
    }

    /// Returns the entries above `version`, in ascending version order.
    public func entries(above version: Version) -> [Entry<Key, Payload>] {
        guard newest > version else { return [] }
        let found = entries.values.filter { $0.version > version }  // order-free: sorted
        // Entries are large, so sort their indices. Marks matter only if a member signed two
        // entries with the same version.
        let places = found.indices.map {
            Place(version: found[$0].version, mark: found[$0].payload.mark, index: $0)
        }
        return places.sorted().map { found[$0.index] }
    }

    /// Returns the version after which to send `room` entries. It varies with `draw`, so that
    /// repeated replies eventually cover all entries.
    func start(from draw: UInt64, room: Int) -> Version {
        guard entries.count > room else { return .zero }
        let versions = entries.values.map(\.version).sorted()
        let place = Int(draw % UInt64(versions.count))
        return place == 0 ? .zero : versions[place - 1]
    }

    private func hasRoom(for entry: Entry<Key, Payload>) -> Bool {
        guard entry.version > contiguous.next, !ahead.contains(entry.version) else {
            return entries[entry.key] != nil || entries.count < ReplicationLimits.entriesPerMember
        }
        return ahead.count < ReplicationLimits.versionsAhead
            && (entries[entry.key] != nil || entries.count < ReplicationLimits.entriesPerMember)
    }

    private mutating func markReceived(_ version: Version) {
        guard version > contiguous else { return }
        ahead.insert(version)
        closeGap()
    }

    private mutating func reach(_ version: Version) {
        guard version > contiguous else { return }
        contiguous = version
        ahead = ahead.filter { $0 > version }
        closeGap()
    }

    private mutating func closeGap() {
        while ahead.remove(contiguous.next) != nil {
            contiguous = contiguous.next
        }
    }

    private mutating func count(out entry: Entry<Key, Payload>) {
        held.remove(entry.version)
        marks &-= entry.payload.mark
    }

    private mutating func drop(upTo newFloor: Version) -> Set<Key> {
        floor = newFloor
        // order-free: builds a set of keys
        let dead = entries.values.filter { $0.version <= newFloor }
        for entry in dead {
            entries[entry.key] = nil
            count(out: entry)
        }
        reach(newFloor)
        return Set(dead.map(\.key))
    }
}

/// An entry's sort key, and its index in the array that is being sorted.
private struct Place: Comparable {
    let version: Version
    let mark: UInt64
    let index: Int

    static func < (one: Place, other: Place) -> Bool {
        (one.version, one.mark) < (other.version, other.mark)
    }
}
