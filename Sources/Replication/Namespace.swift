/// What one member wrote, as far as this node holds it: the instance that counts, and a newer one
/// that is still coming in.
///
/// A newer instance replaces the older one whole, but only once its first batch is held: a
/// restarted daemon writes the claims that it keeps into that batch, so no lock flickers.
public struct Namespace<Key, Payload>: Hashable, Sendable
where Key: Hashable & Sendable & Codable, Payload: EntryPayload {
    /// The instance whose entries count.
    public private(set) var current: InstanceLog<Key, Payload>?
    /// A newer instance whose first batch is not whole yet.
    public private(set) var incoming: InstanceLog<Key, Payload>?

    /// Nothing held yet.
    public init() {}

    /// The newest instance of which anything is held.
    public var newest: InstanceLog<Key, Payload>? { incoming ?? current }

    /// How far this node has got with the newest instance.
    public var progress: Progress? {
        // Field by field: a log is large, and this is asked of every member at every greeting.
        guard let instance = incoming?.instance ?? current?.instance,
            let version = incoming?.contiguous ?? current?.contiguous,
            let content = incoming?.content ?? current?.content
        else { return nil }
        return Progress(instance: instance, version: version, content: content)
    }

    /// Whether anything is held that a node with this progress may lack.
    func exceeds(_ progress: Progress?) -> Bool {
        guard let own = self.progress else { return false }
        guard let progress, progress.instance >= own.instance else { return true }
        return progress.instance == own.instance
            && (own.version > progress.version
                || incoming?.holdsAhead ?? current?.holdsAhead ?? false)
    }

    /// Takes in one entry.
    ///
    /// - Returns: the keys whose counting value changed.
    public mutating func merge(_ entry: Entry<Key, Payload>) -> Set<Key> {
        if entry.instance == current?.instance {
            return current?.merge(entry) ?? []
        }
        guard expects(entry.instance) else { return [] }
        _ = incoming?.merge(entry)
        return promote()
    }

    /// Whether this very write is held, has been replaced by what is held, or is dead.
    func knows(_ entry: Entry<Key, Payload>) -> Bool {
        if entry.instance == current?.instance { return current?.knows(entry) ?? false }
        if entry.instance == incoming?.instance { return incoming?.knows(entry) ?? false }
        // An older run than one that is held, or still coming in, says nothing any more.
        return (incoming?.instance ?? current?.instance).map { entry.instance < $0 } ?? false
    }

    /// Whether the member signed another write of this one's version, too.
    func contradicts(_ entry: Entry<Key, Payload>) -> Bool {
        if entry.instance == current?.instance { return current?.contradicts(entry) ?? false }
        return entry.instance == incoming?.instance && incoming?.contradicts(entry) ?? false
    }

    /// Makes sure that `incoming` is the log of `instance`; false if that instance is outdated.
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
