internal import Replication

extension NewsroomState {
    /// Handles a datagram. The fast path carries only updates; all other messages need a link.
    mutating func receive(_ message: Message, from endpoint: Endpoint, _ out: inout Outbox) {
        switch message {
        case .entries(let entries): receive(entries, on: nil, &out)
        case .beacons(let beacons): receive(beacons, from: endpoint, on: nil, &out)
        case .plainAcks(let acks, let voter): receive(acks, by: voter, on: nil, &out)
        case .acks(let acks): receive(acks, on: nil, &out)
        case .ackRefusal(let refusal): receive(refusal, on: nil, &out)
        case .downReport(let other, let instance): probeReported(other, instance, &out)
        default: drop(.outOfPlace)
        }
    }

    mutating func receive(_ message: Message, on id: LinkID, _ out: inout Outbox) {
        guard let link = linkTable.links[id], !(link.isEnding && !roster.includes(link.member))
        else { return drop(.outOfPlace) }
        switch message {
        case .hello(let hello): return greet(hello, on: id, &out)
        case .facts(let facts): return adopt(facts, from: id, &out)
        case .refused(let refusal): return refused(refusal, on: id, &out)
        case .newsroomKey(let key): return receive(key, on: id, &out)
        default: break
        }
        guard link.isGreeted else { return drop(.outOfPlace) }
        // Data from a closing link may be old, for example after a sleep, so it proves nobody
        // alive. A goodbye is valid at any age.
        switch message {
        case .entries(let entries): receive(entries, on: id, &out)
        case .beacons(let beacons):
            let counting = link.isEnding ? beacons.filter(\.isGoodbye) : beacons
            receive(counting, from: nil, on: id, &out)
        case .heardBeacons(let beacons, let ago):
            receive(link.isEnding ? [] : beacons, from: nil, on: id, ago: ago, &out)
        case .plainAcks(let acks, let voter): receive(acks, by: voter, on: id, &out)
        case .relayedAcks(let acks, let voter, let hops):
            receive(relayed: acks, by: voter, hops: hops, on: id, &out)
        case .downReport(let other, let instance): probeReported(other, instance, &out)
        case .acks(let acks): receive(acks, on: id, &out)
        case .ackRefusal(let refusal): receive(refusal, on: id, &out)
        case .digest(let digest, let factsDigest):
            if factsDigest != facts.digest { out.send(.facts(facts.ordered), to: [id]) }
            reply(to: digest, on: id, &out)
        case .deltas(let deltas): receive(deltas, on: id, &out)
        case .beaconRequest(let members, let follows):
            answer(members, follows: follows, on: id, &out)
        case .history(let message):
            let now = moment
            history?.receive(message, from: link.member, on: id, at: now).forEach { out.add($0) }
        case .hello, .facts, .refused, .newsroomKey: break
        }
    }

    /// Sends the entries that a digest lacks. If the replicas differ, this node's digest follows.
    /// It requests the entries missing here, and lets the peer see when it is up to date.
    private mutating func reply(to digest: Digest, on id: LinkID, _ out: inout Outbox) {
        let different = replica.differences(from: digest)
        let isShown = !different.isEmpty && linkTable.startsComparison(on: id, at: moment)
        let deltas =
            isShown
            ? replica.deltas(for: digest, showing: different, from: random.next())
            : replica.deltas(for: digest)
        if !deltas.isEmpty { out.send(.deltas(deltas), to: [id]) }
        linkTable.noteLacking(deltas, on: id, at: moment)
        linkTable.expect(digest, on: id)
        let isLacking = replica.lacks(
            digest, besides: linkTable.links[id]?.deliveredProgress ?? Digest())
        noteSynced(with: id, &out)
        if isLacking || !deltas.isEmpty { requestSync(on: id, &out) }
    }

    /// Marks the node as synced once it has everything in the peer's digest. Its claims that are
    /// still deciding are then verified.
    mutating func noteSynced(with id: LinkID, _ out: inout Outbox) {
        guard let link = linkTable.links[id], let awaited = link.awaited else { return }
        var others = awaited
        others.members[member] = nil
        // Entries that a flooding member wrote beyond its quota affect only that member's locks.
        let period = NewsroomLimits.entriesPeriod
        others.members = others.members.filter { other, _ in
            !quotas.isExceeded(.entries, by: other, within: period, at: moment)
        }
        if replica.lacks(others, besides: link.deliveredProgress) {
            requestSync(on: id, &out)
        } else {
            linkTable.expect(nil, on: id)
            // An empty digest proves nothing, because every member has written at least one entry.
            if !link.isEnding && !awaited.members.isEmpty { detector.noteSync() }
        }
    }

    /// Requests missing entries by sending a digest over one link. Requests are rate-limited.
    mutating func requestSync(on id: LinkID, _ out: inout Outbox) {
        guard linkTable.sendsDigest(on: id, at: moment), let link = linkTable.links[id] else {
            return
        }
        var digest = replica.digest
        digest.merge(link.deliveredProgress)
        // Report rate-limited members as up to date, or peers would keep resending their entries.
        // order-free: each on its own
        for (other, progress) in link.awaited?.members ?? [:]
        where quotas.areEntriesPaused(from: other, at: moment)
            && replica.lacks(Digest([other: progress]))
        {
            digest.members[other] = progress
        }
        if cloneWatch.isYielding, let twin = cloneWatch.twin {
            digest.members[member] = Progress(instance: twin.run, version: twin.version)
        }
        out.send(.digest(digest, factsDigest: facts.digest), to: [id])
    }

    /// Starts a sync if a beacon shows that its member has data that this node lacks. It uses the
    /// link to that member, or else a random link.
    ///
    /// - Parameter isNew: whether the beacon is known to be recent, rather than left in a socket
    ///   while this machine slept.
    mutating func syncIfBehind(_ beacon: Beacon, isNew: Bool, _ out: inout Outbox) {
        let isBehind =
            !(replica.namespaces[beacon.member]?.progress.map {
                $0.instance == beacon.instance && $0.version >= beacon.version
            } ?? false)
        let isAlike = beacon.digestHint == digestHint
        // Equal hints imply equal state, just like a digest that shows nothing new.
        if isNew && !isBehind && isAlike { detector.noteSync() }
        let direct = linkTable.direct(to: beacon.member)
        detector.note(beacon.member, isMissed: isBehind && direct == nil, at: moment)
        if let link = direct {
            let progress = replica.namespaces[beacon.member]?.progress ?? .zero
            linkTable.noteBehind(at: isBehind ? progress : nil, on: link, now: moment)
            if !isBehind, linkTable.links[link]?.isCatchingUp == true {
                let covered = linkedMembersOnMulticast
                let surplus = linkTable.caughtUp(
                    on: link, using: &random, isCovered: covered.contains)
                if let surplus { end(surplus, &out) }
            }
            if isBehind { linkTable.oweDigest(on: link) }
            if isBehind || !isAlike { requestSync(on: link, &out) }
        } else if isBehind, let link = linkTable.greeted().randomElement(using: &random) {
            linkTable.oweDigest(on: link)
            requestSync(on: link, &out)
        }
    }

    /// A hash of the facts and the replica's progress. It may collide, as it only triggers syncs.
    package var digestHint: UInt64 { facts.digest.mixed(into: replica.mark) }
}
