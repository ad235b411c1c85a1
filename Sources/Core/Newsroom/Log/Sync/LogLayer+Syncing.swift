package import Replication

/// Anti-entropy: compares digests with peers, and sends or requests what one side lacks.
extension LogLayer {
    /// Sends the entries that a digest lacks. If the replicas differ, this node's digest follows.
    /// It requests the entries missing here, and lets the peer see when it is up to date.
    package mutating func reply(
        to digest: Digest, of peer: MemberID, on id: LinkID, _ out: inout Outbox
    ) {
        let different = replica.differences(from: digest)
        let isShown = !different.isEmpty && syncTable.startsComparison(on: id, at: moment)
        let deltas =
            isShown
            ? replica.deltas(for: digest, showing: different, from: node.random.next())
            : replica.deltas(for: digest)
        if !deltas.isEmpty { out.send(.deltas(deltas), to: [id]) }
        syncTable.recordPeerStalls(deltas, by: peer, on: id, at: moment)
        syncTable.expect(digest, on: id)
        let isLacking = replica.lacks(
            digest, besides: syncTable[id].deliveredProgress)
        finishSync(with: id, &out)
        if isLacking || !deltas.isEmpty { requestSync(on: id, &out) }
    }

    /// Marks the node as synced once it has everything in the peer's digest. Its claims that are
    /// still deciding are then verified.
    mutating func finishSync(with id: LinkID, _ out: inout Outbox) {
        guard let link = peers.linkTable.links[id], let awaited = syncTable[id].awaited else {
            return
        }
        var others = awaited
        others.members[member] = nil
        // Entries that a flooding member wrote beyond its quota affect only that member's locks.
        let period = NewsroomLimits.entriesPeriod
        others.members = others.members.filter { other, _ in
            !quotas.isExceeded(.entries, by: other, within: period, at: moment)
        }
        if replica.lacks(others, besides: syncTable[id].deliveredProgress) {
            requestSync(on: id, &out)
        } else {
            syncTable.expect(nil, on: id)
            // An empty digest proves nothing, because every member has written at least one entry.
            if !link.isEnding && !awaited.members.isEmpty { peers.recordSync(with: link.member) }
        }
    }

    /// Requests missing entries by sending a digest over one link. Requests are rate-limited.
    package mutating func requestSync(on id: LinkID, _ out: inout Outbox) {
        guard peers.linkTable.links[id]?.isGreeted == true,
            syncTable.sendsDigest(on: id, at: moment)
        else {
            return
        }
        var digest = replica.digest
        digest.merge(syncTable[id].deliveredProgress)
        // Report rate-limited members as up to date, or peers would keep resending their entries.
        for (other, progress) in syncTable[id].awaited?.members ?? [:]
        where quotas.areEntriesPaused(from: other, at: moment)
            && replica.lacks(Digest([other: progress]))
        {
            digest.members[other] = progress
        }
        if peers.duplicateWatch.isSilent, let duplicate = peers.duplicateWatch.duplicate {
            digest.members[member] = Progress(instance: duplicate.run, version: duplicate.version)
        }
        out.send(.digest(digest, factsDigest: facts.digest), to: [id])
    }

    /// Starts a sync if a beacon shows that its member has data that this node lacks. It uses the
    /// link to that member, or else a random link.
    ///
    /// - Parameter isNew: whether the beacon is known to be recent, rather than left in a socket
    ///   while this machine slept.
    package mutating func syncIfBehind(_ beacon: Beacon, isNew: Bool, _ out: inout Outbox) {
        let isBehind =
            !(replica.namespaces[beacon.member]?.progress.map {
                $0.instance == beacon.instance && $0.version >= beacon.version
            } ?? false)
        recordAnnouncement(in: beacon, isBehind: isBehind)
        let isAlike = beacon.digestHint == digestHint
        // Equal hints imply equal state, just like a digest that shows nothing new.
        if isNew && !isBehind && isAlike { peers.recordSync(with: beacon.member) }
        if let link = peers.setBehind(isBehind, with: beacon.member, &out) {
            let progress = replica.namespaces[beacon.member]?.progress ?? .zero
            syncTable.recordOwnStall(
                at: isBehind ? progress : nil, of: beacon.member, on: link, now: moment)
            if isBehind { syncTable.oweDigest(on: link) }
            if isBehind || !isAlike { requestSync(on: link, &out) }
        } else if isBehind, let link = peers.linkTable.greeted().randomElement(using: &node.random)
        {
            syncTable.oweDigest(on: link)
            requestSync(on: link, &out)
        }
    }

    /// A hash of the facts and the replica's progress. It may collide, as it only triggers syncs.
    package var digestHint: UInt64 { facts.digest.mixed(into: replica.mark) }

    package mutating func sendOwedDigests(_ out: inout Outbox) {
        guard !syncTable.digestsOwed.isEmpty else { return }
        for link in syncTable.digestsOwed.sorted() { requestSync(on: link, &out) }
    }

    /// Requests all missing entries again over every link.
    package mutating func syncAgain(_ out: inout Outbox) {
        syncTable.resetDeliveredProgress()
        for link in peers.linkTable.greeted() { requestSync(on: link, &out) }
    }

    package mutating func endSync(on id: LinkID) { syncTable.close(id) }

    /// Returns the stamp up to which this node has all of a member's writes.
    ///
    /// A new run counts from its first batch, which lists the claims kept from earlier runs. A
    /// beacon proves that no write beyond its version has a stamp at or below the beacon's. A
    /// member restored from an old disk therefore implicitly ends the claims that it no longer
    /// knows.
    package func syncedStamp(_ other: MemberID) -> LamportStamp {
        // All claims of a former member are void.
        guard roster.includes(other) else { return .max }
        guard let log = replica.namespaces[other]?.current else { return .zero }
        let newest = log.entries.values.lazy.filter { $0.version <= log.contiguous }
            .map(\.lamport).max()
        var heard = max(log.instance.start, newest ?? .zero)
        if let beacon = peers.detector.newestBeacons[other], beacon.instance == log.instance,
            beacon.version <= log.contiguous
        {
            heard = max(heard, beacon.lamport)
        }
        return heard
    }

    package var syncedStamps: [MemberID: LamportStamp] {
        var heard: [MemberID: LamportStamp] = [:]
        for other in replica.namespaces.keys.sorted() { heard[other] = syncedStamp(other) }
        return heard
    }

    /// Returns whether this node has every write that a member's latest beacon announces. When an
    /// asker wakes up, its beacon arrives before the withdrawal of its expired ask.
    package func hasAllWrites(of asker: MemberID) -> Bool {
        guard let beacon = peers.detector.currentBeacon(of: asker),
            let log = replica.namespaces[asker]?.current
        else { return true }
        return (log.instance, log.contiguous) >= (beacon.instance, beacon.version)
    }
}
