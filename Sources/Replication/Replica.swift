/// All namespaces that a node holds. Merging commutes, associates and is idempotent: nodes that
/// took in the same entries hold the same replica, whatever the order.
public struct Replica<Key, Payload>: Hashable, Sendable
where Key: Hashable & Sendable & Codable, Payload: EntryPayload {
    /// What each member wrote.
    public private(set) var namespaces: [MemberID: Namespace<Key, Payload>] = [:]
    /// A hash of the digest, kept up to date with every write: the sum of a hash of each member's
    /// progress. Equal digests have equal marks, and others hardly ever by chance.
    public private(set) var mark: UInt64 = 0

    /// Nothing held yet.
    public init() {}

    /// Takes in one entry.
    ///
    /// - Returns: the keys of its member whose counting value changed.
    public mutating func merge(_ entry: Entry<Key, Payload>) -> Set<Key> {
        change(entry.member) { $0.merge(entry) }
    }

    /// Takes in the next write of this node itself. What a peer sends goes to ``merge(_:)``, which
    /// traps on nothing.
    ///
    /// - Returns: the keys whose counting value changed.
    /// - Precondition: within a run versions rise, and the floor never falls.
    public mutating func append(_ entry: Entry<Key, Payload>) -> Set<Key> {
        if let log = namespaces[entry.member]?.newest, log.instance == entry.instance {
            precondition(entry.version > log.contiguous, "an own version was used twice")
            precondition(entry.payload.floor ?? log.floor >= log.floor, "an own floor fell")
        }
        return merge(entry)
    }

    private mutating func change(
        _ member: MemberID, _ merge: (inout Namespace<Key, Payload>) -> Set<Key>
    ) -> Set<Key> {
        var (before, after) = (UInt64.zero, UInt64.zero)
        func changing(_ namespace: inout Namespace<Key, Payload>) -> Set<Key> {
            before = namespace.progress?.mark(with: member) ?? 0
            defer { after = namespace.progress?.mark(with: member) ?? 0 }
            return merge(&namespace)
        }
        let changed = changing(&namespaces[member, default: Namespace()])
        mark = mark &- before &+ after
        return changed
    }

    /// Takes in a reply to a digest: its entries. What its sender says beside them shows nothing.
    ///
    /// - Returns: the keys of its member whose counting value changed.
    public mutating func merge(_ delta: Delta<Key, Payload>) -> Set<Key> {
        var changed: Set<Key> = []
        for entry in delta.entries
        where entry.member == delta.member && entry.instance == delta.instance {
            changed.formUnion(merge(entry))
        }
        return changed
    }

    /// What will count of a run of this node itself once it has written this: what the entry is to
    /// say.
    public func census(
        of member: MemberID, at instance: Instance, writing key: Key, at version: Version,
        floor: Version?
    ) -> Census {
        let log = namespaces[member]?.newest.flatMap { $0.instance == instance ? $0 : nil }
        return (log ?? InstanceLog(instance: instance))
            .census(writing: key, at: version, floor: floor)
    }

    /// The counting value of a member's key.
    public func entry(_ member: MemberID, _ key: Key) -> Entry<Key, Payload>? {
        namespaces[member]?.current?.entries[key]
    }

    /// Whether this very write is held, has been replaced by what is held, or is dead.
    public func knows(_ entry: Entry<Key, Payload>) -> Bool {
        namespaces[entry.member]?.knows(entry) ?? false
    }

    /// Whether its member signed another write of this one's version, too, as far as is known here.
    public func contradicts(_ entry: Entry<Key, Payload>) -> Bool {
        namespaces[entry.member]?.contradicts(entry) ?? false
    }

    /// Forgets a member's entries: its key was never of the newsroom, or is no more.
    ///
    /// - Returns: the keys whose counting value is gone.
    public mutating func forget(_ member: MemberID) -> Set<Key> {
        guard let gone = namespaces.removeValue(forKey: member) else { return [] }
        mark &-= gone.progress?.mark(with: member) ?? 0
        return Set(gone.current?.entries.keys.map { $0 } ?? [])
    }

    /// What this node holds, in brief.
    public var digest: Digest {
        // A key path in a generic type would be made anew at each call.
        Digest(namespaces.compactMapValues { $0.progress })
    }

    /// The members of whom a node with this digest is as far and holds something else, in order:
    /// each signed two writes of one version.
    public func differences(from digest: Digest) -> [MemberID] {
        // order-free: sorted
        digest.members.filter { member, theirs in
            namespaces[member]?.progress?.differs(from: theirs) ?? false
        }.keys.sorted()
    }

    /// What a node with this digest lacks, by member; at most as much as
    /// `ReplicationLimits.entriesPerReply` and `bytesPerReply` say, the rest when it asks again.
    ///
    /// - Parameters:
    ///   - shown: members of whom all is shown, whatever it has.
    ///   - draw: where to begin with those of whom that is too much at once.
    public func deltas(
        for digest: Digest, showing shown: [MemberID] = [], from draw: UInt64 = 0
    ) -> [Delta<Key, Payload>] {
        var (room, bytes) = (ReplicationLimits.entriesPerReply, ReplicationLimits.bytesPerReply)
        var lacking = shown
        // order-free: sorted
        for (member, namespace) in namespaces
        where namespace.exceeds(digest.members[member]) && !shown.contains(member) {
            lacking.append(member)
        }
        return lacking.sorted().compactMap { member in
            guard room > 0, bytes > 0, let log = namespaces[member]?.newest else { return nil }
            let held = digest.members[member]
            var from = held?.instance == log.instance ? held?.version ?? .zero : .zero
            if shown.contains(member) { from = log.start(from: draw, room: room) }
            let all = log.entries(above: from)
            guard !all.isEmpty else { return nil }
            let entries = all.prefix(room).prefix { entry in
                defer { bytes -= entry.payload.size }
                return bytes > 0
            }
            room -= entries.count
            let isCut = entries.count < all.count
            let reached = isCut ? entries.last?.version ?? from : log.contiguous
            return Delta<Key, Payload>(
                member: member, instance: log.instance, from: from,
                upTo: max(from, min(reached, log.contiguous)),
                entries: Array(entries))
        }
    }

    /// Whether a node with this digest holds something that this node lacks, and that is not among
    /// what it `brought`.
    public func lacks(_ digest: Digest, besides brought: Digest = Digest()) -> Bool {
        // order-free: any of them
        digest.members.contains { member, theirs in
            max(
                namespaces[member]?.progress ?? .zero, brought.members[member] ?? .zero) < theirs
        }
    }

    /// Every entry held, in an order that depends on nothing but the entries.
    public var orderedEntries: [Entry<Key, Payload>] {
        namespaces.keys.sorted().flatMap { member in
            namespaces[member]?.current?.entries(above: .zero) ?? []
        }
    }
}
