internal import Replication

/// Tracks which of the peers' entries and last-heard times are persisted.
///
/// Whole namespaces are stored, so that they load into the replica as in a sync, and locks remain a
/// function of the replica alone. Changes are written about once a second, and no outgoing message
/// waits for them.
struct PeerCache: Hashable, Sendable {
    /// The keys that changed since the last write.
    private(set) var changed: [MemberID: Set<EntryKey>] = [:]
    /// The instance of each member whose entries are persisted.
    private var stored: [MemberID: Instance] = [:]
    /// Whether each peer is persisted as having left.
    private var storedAsLeft: [MemberID: Bool] = [:]
    /// Members whose entries come only from the disk, because no sync has happened yet.
    private(set) var lastKnown: Set<MemberID> = []
    private var hasPresenceChanged = false
    private var lastWrite = Moment.distantPast

    mutating func restore(_ member: MemberID, at instance: Instance) {
        stored[member] = instance
        changed[member] = nil
        lastKnown.insert(member)
    }

    mutating func noteRefreshed() { if !lastKnown.isEmpty { lastKnown = [] } }

    mutating func note(_ keys: Set<EntryKey>, of member: MemberID) {
        guard !keys.isEmpty else { return }
        changed[member, default: []].formUnion(keys)
        // Bounds the set while the disk is full. The next write stores the whole namespace.
        if changed[member]?.count ?? 0 > ReplicationLimits.entriesPerMember {
            (changed[member], stored[member]) = ([], nil)
        }
    }

    mutating func notePresenceChange() { hasPresenceChanged = true }

    func isDue(every period: Span, at now: Moment) -> Bool {
        (hasPresenceChanged || !changed.isEmpty) && now >= lastWrite + period
    }

    /// Returns the records that bring the disk up to date with the replica.
    mutating func takeEntries(of replica: NewsroomReplica, at now: Moment) -> [MemoryRecord] {
        lastWrite = now
        var records: [MemoryRecord] = []
        for member in changed.keys.sorted() {
            guard let log = replica.namespaces[member]?.current else {
                (changed[member], stored[member]) = (nil, nil)
                records.append(.forgetPeerEntries(member))
                continue
            }
            // A log with a gap would not load. The disk keeps the last complete state until it
            // closes.
            guard log.contiguous == log.newest, let keys = changed.removeValue(forKey: member)
            else { continue }
            // order-free: sorted
            let entries = keys.compactMap { log.entries[$0] }.sorted { $0.version < $1.version }
            // Keys disappear only when their member collects tombstones, which rewrites all other
            // keys.
            if stored.updateValue(log.instance, forKey: member) != log.instance
                || entries.count < keys.count
            {
                records += [
                    .forgetPeerEntries(member), .peerEntries(log.entries(above: .zero)),
                ]
            } else {
                records.append(.peerEntries(entries))
            }
        }
        return records
    }

    /// Returns the records of peers that arrived or left, and with `refreshing` of all present
    /// peers.
    mutating func takeLastSeen(of peers: [MemberID: Peer], refreshing: Bool) -> [MemoryRecord] {
        guard hasPresenceChanged || refreshing else { return [] }
        hasPresenceChanged = false
        return peers.keys.sorted().compactMap { member in
            guard let peer = peers[member], let heard = peer.heardWall else { return nil }
            let hasLeft = peer.goneSince != nil
            let isNews = storedAsLeft.updateValue(hasLeft, forKey: member) != hasLeft
            guard isNews || !hasLeft && peer.heard != nil && (refreshing || peer.status != .here)
            else { return nil }
            return .lastSeen(LastSeen(member: member, at: heard, hasLeft: hasLeft))
        }
    }
}

extension NewsroomState {
    /// Persists the changed entries, and when the present peers were last heard.
    mutating func savePeerCache(refreshing: Bool = true, _ out: inout Outbox) {
        guard !isDiskRefusing else { return }
        let records =
            peerCache.takeEntries(of: replica, at: moment)
            + peerCache.takeLastSeen(of: detector.peers, refreshing: refreshing)
        out.write(records.map { .memory($0) })
    }

    /// Loads the peers' last known entries. Entries of a member that has been silent beyond the
    /// horizon are dropped, because that member drops them too.
    mutating func restorePeerCache(_ memory: Memory, _ out: inout Outbox) {
        var recent: Set<MemberID> = []
        for seen in memory.lastSeen where seen.member != member && roster.includes(seen.member) {
            detector.restore(seen, at: moment)
            if now.wall.isWithin(NewsroomLimits.horizon, after: seen.at) {
                recent.insert(seen.member)
            }
        }
        let namespaces = Dictionary(grouping: memory.peerEntries, by: \.member)
        for author in namespaces.keys.sorted() {
            let entries = namespaces[author] ?? []
            var trial = Namespace<EntryKey, NewsroomPayload>()
            for entry in entries { _ = trial.merge(entry) }
            guard recent.contains(author), !isOutsider, let log = trial.current else {
                out.write([.memory(.forgetPeerEntries(author))])
                continue
            }
            var keys: Set<EntryKey> = []
            for entry in entries {
                clock.merge(entry.lamport)
                keys.formUnion(replica.merge(entry))
            }
            index(keys, of: author, &out)
            peerCache.restore(author, at: log.instance)
        }
    }

    /// Marks the last known locks as announced, because hooks and the log got them in the last run.
    mutating func markLastKnownLocksAnnounced() {
        for article in lockTable.contests.keys.sorted() {
            guard let lock = lockTable.lock(of: article), lock.member != member else { continue }
            lastAnnounced.note(AnnouncedLock(claim: lock, isOrphaned: false), of: article)
        }
    }
}
