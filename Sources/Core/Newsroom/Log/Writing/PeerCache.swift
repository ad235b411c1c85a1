package import Replication

/// Tracks which of the peers' entries and last-heard times are persisted.
///
/// Whole namespaces are stored, so that they load into the replica as in a sync, and locks remain a
/// function of the replica alone. Changes are written about once a second, and with every write
/// that is synced anyway. No outgoing message waits for them alone.
struct PeerCache: Hashable, Sendable {
    /// The keys that changed since the last write.
    private(set) var changed: [MemberID: Set<EntryKey>] = [:]
    /// The instance of each member whose entries are persisted.
    private var stored: [MemberID: Instance] = [:]
    /// Whether each peer is persisted as having left.
    private var storedAsLeft: [MemberID: Bool] = [:]
    /// Members whose entries come only from the disk, because no sync has happened yet.
    private(set) var lastKnown: Set<MemberID> = []
    /// The held claims of members that had been silent beyond the horizon at a start or a wake.
    /// They are not in the replica, but a colleague who has not restarted may bring them back.
    var dormant: [ArticleID: [Claim]] = [:]
    private var hasPresenceChanged = false
    private var lastWrite = Moment.distantPast

    mutating func restore(_ member: MemberID, at instance: Instance) {
        stored[member] = instance
        changed[member] = nil
        lastKnown.insert(member)
    }

    /// Leaves a member's entries on disk as they are, until new ones arrive.
    mutating func stopTracking(_ member: MemberID) {
        changed[member] = nil
        stored[member] = nil
        lastKnown.remove(member)
    }

    mutating func clearLastKnown() { if !lastKnown.isEmpty { lastKnown = [] } }

    mutating func markChanged(_ keys: Set<EntryKey>, of member: MemberID) {
        guard !keys.isEmpty else { return }
        changed[member, default: []].formUnion(keys)
        // Bounds the set while the disk is full. The next write stores the whole namespace.
        if changed[member]?.count ?? 0 > ReplicationLimits.entriesPerMember {
            changed[member] = []
            stored[member] = nil
        }
    }

    mutating func recordPresenceChange() { hasPresenceChanged = true }

    var hasChanges: Bool { hasPresenceChanged || !changed.isEmpty }

    func isDue(every period: Span, at now: Moment) -> Bool {
        hasChanges && now >= lastWrite + period
    }

    /// Returns the records that bring the disk up to date with the replica.
    mutating func takeEntries(of replica: NewsroomReplica, at now: Moment) -> [MemoryRecord] {
        lastWrite = now
        var records: [MemoryRecord] = []
        for member in changed.keys.sorted() {
            guard let log = replica.namespaces[member]?.current else {
                changed[member] = nil
                stored[member] = nil
                records.append(.forgetPeerEntries(member))
                continue
            }
            // A log with a gap would not load. The disk keeps the last complete state until it
            // closes.
            guard log.contiguous == log.newest, let keys = changed.removeValue(forKey: member)
            else { continue }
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

extension LogLayer {
    /// Persists the changed entries, and when the present peers were last heard.
    package mutating func savePeerCache(refreshing: Bool = true, _ out: inout Outbox) {
        guard !isDiskRefusing else { return }
        let records =
            peerCache.takeEntries(of: replica, at: moment)
            + peerCache.takeLastSeen(of: peers.detector.peers, refreshing: refreshing)
        out.write(records.map { .memory($0) })
    }

    /// Loads a peer's last known entries. Those of a member that has been silent beyond the horizon
    /// are left out, because that member releases its claims when it returns.
    package mutating func restore(
        _ entries: [NewsroomEntry], of author: MemberID, isRecent: Bool, _ out: inout Outbox
    ) -> Set<EntryKey> {
        var trial = Namespace<EntryKey, NewsroomPayload>()
        for entry in entries { _ = trial.merge(entry) }
        guard isRecent, !membership.isOutsider, let log = trial.current else {
            keepDormantClaims(among: entries, of: author, &out)
            return []
        }
        var keys: Set<EntryKey> = []
        for entry in entries {
            node.clock.merge(entry.lamport)
            keys.formUnion(replica.merge(entry))
        }
        defer { peerCache.restore(author, at: log.instance) }
        return noting(keys, of: author, &out)
    }

    /// Forgets a peer's entries, as a start after the horizon would. Returns their keys.
    package mutating func makeDormant(_ other: MemberID, _ out: inout Outbox) -> Set<EntryKey> {
        let entries = replica.namespaces[other]?.current?.entries(above: .zero) ?? []
        let keys = forgetEntries(of: other, &out)
        peerCache.stopTracking(other)
        // These entries are newer than the claims of an earlier absence.
        peerCache.dormant = peerCache.dormant.mapValues { $0.filter { $0.member != other } }
        keepDormantClaims(among: entries, of: other, &out)
        return keys
    }

    /// Remembers the held claims. If there is none, it deletes the member's entries from the disk.
    private mutating func keepDormantClaims(
        among entries: [NewsroomEntry], of author: MemberID, _ out: inout Outbox
    ) {
        var holdsAny = false
        for case .claim(let claim) in entries.map(\.payload.body)
        where claim.isHeld && roster.includes(author) && !membership.isOutsider {
            holdsAny = true
            peerCache.dormant[claim.article, default: []].append(claim)
        }
        if !holdsAny { out.write([.memory(.forgetPeerEntries(author))]) }
    }

    /// Deletes the dormant claims of removed members, which are not in the replica.
    package mutating func forgetDormantClaimsOfNonMembers() {
        // order-free: changes a dictionary and a set
        for claim in peerCache.dormant.values.joined() where !roster.includes(claim.member) {
            peerCache.dormant[claim.article]?.removeAll { $0.member == claim.member }
            peerCache.markChanged([.claim(claim.article)], of: claim.member)
        }
    }

    /// Returns the held claims of an article that were left out at the start, and may still exist.
    package func dormantClaims(of article: ArticleID) -> [Claim] {
        (peerCache.dormant[article] ?? []).filter { replica.namespaces[$0.member]?.current == nil }
    }

    /// The articles that may have dormant claims.
    package var dormantArticles: some Collection<ArticleID> { peerCache.dormant.keys }

    package mutating func savePeerCacheIfDue(_ out: inout Outbox) {
        guard peerCache.isDue(every: roster.beaconPeriod, at: moment) else { return }
        savePeerCache(refreshing: false, &out)
    }

    /// Returns whether a member's entries come only from the disk, because no sync has happened.
    /// A seat writes nothing while its host is off.
    package func isLastKnown(_ other: MemberID) -> Bool {
        peerCache.lastKnown.contains(other) && !peers.detector.ownSeats.contains(other)
    }

    package mutating func clearLastKnown() { peerCache.clearLastKnown() }

    package mutating func recordPresenceChange() { peerCache.recordPresenceChange() }
}
