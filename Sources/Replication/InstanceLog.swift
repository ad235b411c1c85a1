/// The newest entry of each key that one instance of a member wrote, as far as this node holds it.
public struct InstanceLog<Key, Payload>: Hashable, Sendable
where Key: Hashable & Sendable & Codable, Payload: EntryPayload {
    /// The run that wrote these entries.
    public let instance: Instance
    /// The newest entry of each key.
    public private(set) var entries: [Key: Entry<Key, Payload>] = [:]
    /// All that still counts up to this version is held: each version came, or the member's own
    /// census of a later one shows that what did not come counts no more.
    public private(set) var contiguous = Version.zero
    /// Versions held beyond a gap: the fast path may overtake or lose.
    private var ahead: Set<Version> = []
    /// Entries at or below it are dead; the member says so itself.
    public private(set) var floor = Version.zero
    /// The version that completes the instance's first batch, once known.
    public private(set) var base: Version?
    /// What the entries held come to.
    package private(set) var held = Census()
    /// The newest write held; it always counts.
    public private(set) var newest = Version.zero
    /// Its mark.
    private var newestMark = UInt64.max
    /// What they must come to, by the newest of them.
    private var signed = Census()
    /// The sum of the marks of the entries held.
    package private(set) var marks: UInt64 = 0

    /// An empty log of one run.
    public init(instance: Instance) {
        self.instance = instance
    }

    /// Whether the run's first batch is held whole.
    public var isComplete: Bool {
        base.map { contiguous >= $0 } ?? false
    }

    /// Whether anything is held beyond a gap.
    var holdsAhead: Bool { !ahead.isEmpty }

    /// See ``Progress/content``.
    var content: UInt64 { holdsAhead ? 0 : marks }

    /// The number of entries held.
    public var count: Int { entries.count }

    /// Takes in one entry of this instance.
    ///
    /// - Returns: the keys whose value changed: none if the entry was known or is dead.
    public mutating func merge(_ entry: Entry<Key, Payload>) -> Set<Key> {
        guard entry.version > floor, hasRoom(for: entry) else { return [] }
        note(entry.version)
        if let replaced = entries[entry.key] {
            guard replaced.isReplaced(by: entry) else { return [] }
            count(out: replaced)
        }
        entries[entry.key] = entry
        held.add(entry.version)
        marks &+= entry.payload.mark
        if entry.version > newest || entry.version == newest && entry.payload.mark < newestMark {
            (newest, newestMark, signed) = (entry.version, entry.payload.mark, entry.census)
        }
        var changed: Set<Key> = [entry.key]
        if let base = entry.payload.instanceBase { self.base = base }
        if let newFloor = entry.payload.floor, newFloor > floor {
            changed.formUnion(drop(upTo: newFloor))
        }
        if held == signed { reach(newest) }
        return changed
    }

    /// What will count once the run has written this.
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

    /// Whether this very write is held, has been replaced by what is held, or is dead.
    func knows(_ entry: Entry<Key, Payload>) -> Bool {
        entry.version <= floor
            || entries[entry.key].map { !$0.isReplaced(by: entry) } ?? false
    }

    /// Whether the member signed another write of this one's version: that version was held, or
    /// shown to count no more, and it was not this write.
    func contradicts(_ entry: Entry<Key, Payload>) -> Bool {
        guard entry.version > floor, entry.version <= contiguous || ahead.contains(entry.version)
        else { return false }
        guard let held = entries[entry.key] else { return true }
        return held.version < entry.version
            || held.version == entry.version && held.payload.mark != entry.payload.mark
    }

    /// The entries above `version`, by rising version.
    public func entries(above version: Version) -> [Entry<Key, Payload>] {
        guard newest > version else { return [] }
        let found = entries.values.filter { $0.version > version }  // order-free: sorted
        // Entries are large, so their places are sorted. Only a member that signs two writes of one
        // version needs the marks.
        let places = found.indices.map {
            Place(version: found[$0].version, mark: found[$0].payload.mark, index: $0)
        }
        return places.sorted().map { found[$0.index] }
    }

    /// The version after which to show `room` entries, so that in the end all were shown.
    func start(from draw: UInt64, room: Int) -> Version {
        guard entries.count > room else { return .zero }
        let versions = entries.values.map(\.version).sorted()  // order-free: sorted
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

    private mutating func note(_ version: Version) {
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
        // order-free: a set of keys comes out
        let dead = entries.values.filter { $0.version <= newFloor }
        for entry in dead {  // order-free: each key on its own
            entries[entry.key] = nil
            count(out: entry)
        }
        reach(newFloor)
        return Set(dead.map(\.key))
    }
}

/// Where an entry stands among others, and in the array that is to be sorted.
private struct Place: Comparable {
    let version: Version
    let mark: UInt64
    let index: Int

    static func < (one: Place, other: Place) -> Bool {
        (one.version, one.mark) < (other.version, other.mark)
    }
}
