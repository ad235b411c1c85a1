/// This node's copy of one member's entries: the current instance, and possibly a newer one that is
/// still arriving.
///
/// A newer instance replaces the older one entirely, but only once its first batch is complete. A
/// restarted daemon writes the claims that it keeps into that batch, so no lock briefly disappears.
public struct Namespace<Key, Payload>: Hashable, Sendable
where Key: Hashable & Sendable & Codable, Payload: EntryPayload {
    /// The instance whose entries are in effect.
    public private(set) var current: InstanceLog<Key, Payload>?
    /// A newer instance whose first batch is not complete yet.
    public private(set) var incoming: InstanceLog<Key, Payload>?

    public init() {}

    /// The newest instance that this node holds any entries of.
    public var newest: InstanceLog<Key, Payload>? { incoming ?? current }

    /// This node's progress in the newest instance.
    public var progress: Progress? {
        // Read field by field to avoid copying a large log. This runs for every member at every
        // greeting.
        guard let instance = incoming?.instance ?? current?.instance,
            let version = incoming?.contiguous ?? current?.contiguous,
            let content = incoming?.content ?? current?.content
        else { return nil }
        return Progress(instance: instance, version: version, content: content)
    }

    /// Returns whether this node holds entries that a node with this progress may lack.
    func exceeds(_ progress: Progress?) -> Bool {
        guard let own = self.progress else { return false }
        guard let progress, progress.instance >= own.instance else { return true }
        return progress.instance == own.instance
            && (own.version > progress.version
                || incoming?.holdsAhead ?? current?.holdsAhead ?? false)
    }

    /// Merges one entry.
    ///
    /// - Returns: the keys whose current value changed.
    public mutating func merge(_ entry: Entry<Key, Payload>) -> Set<Key> {
        if entry.instance == current?.instance {
            return current?.merge(entry) ?? []
        }
        guard expects(entry.instance) else { return [] }
        _ = incoming?.merge(entry)
        return promote()
    }

    /// Returns whether this exact write is held, was replaced by a held entry, or is dead.
    func knows(_ entry: Entry<Key, Payload>) -> Bool {
        if entry.instance == current?.instance { return current?.knows(entry) ?? false }
        if entry.instance == incoming?.instance { return incoming?.knows(entry) ?? false }
        // Entries of an instance older than the current or incoming one are obsolete.
        return (incoming?.instance ?? current?.instance).map { entry.instance < $0 } ?? false
    }

    /// Returns whether the member also signed a different entry with the same version.
    func contradicts(_ entry: Entry<Key, Payload>) -> Bool {
        if entry.instance == current?.instance { return current?.contradicts(entry) ?? false }
        return entry.instance == incoming?.instance && incoming?.contradicts(entry) ?? false
    }

    /// Ensures that `incoming` is the log of `instance`. Returns false if that instance is
    /// outdated.
    private mutating func expects(_ instance: Instance) -> Bool {
        if let current, instance <= current.instance { return false }
        if let held = incoming?.instance {
            guard instance >= held else { return false }
            if instance > held { incoming = InstanceLog(instance: instance) }
        } else {
            incoming = InstanceLog(instance: instance)
        }
        return true
    }

    private mutating func promote() -> Set<Key> {
        guard let next = incoming, next.isComplete else { return [] }
        let keys = Set(next.entries.keys).union(current?.entries.keys.map { $0 } ?? [])
        current = next
        incoming = nil
        return keys
    }
}
