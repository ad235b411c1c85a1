internal import Replication

extension NewsroomState {
    var isAtStake: Bool { !waitQueue.waits.isEmpty || ownClaims.contains(where: \.isHeld) }

    /// Starts a new instance above every known stamp, and writes its first batch.
    mutating func beginInstance(keeping claims: [Claim], _ out: inout Outbox) {
        instance = freshInstance()
        cloneWatch.begin(instance)
        version = .zero
        detector.beginInstance()
        guard !isOutsider else { return }
        var batch: [NewsroomEntry] = []
        for claim in claims {
            batch.append(write(.claim(claim), .claim(claim.article), &out))
            if !claim.isHeld { lockTable.release(claim.article, at: moment) }
        }
        batch += rewriteDevices(&out) + rewriteStatus(&out)
        batch += rewriteLines(&out)
        let presence = Presence(
            base: version.next, forgotten: lockTable.forgotten, software: software)
        batch.append(write(.presence(presence), .presence, &out))
        publish(batch, &out)
        // Written above the base version, so that no lock waits for these actions to arrive.
        rewriteActions(&out)
    }

    /// Returns an instance above every known instance of this member. Once stamps reach their
    /// maximum, a random nonce alone could be below that of an earlier instance, which would then
    /// win permanently.
    private mutating func freshInstance() -> Instance {
        let start = clock.tick()
        let nonce = random.next()
        let known = replica.namespaces[member]?.newest?.instance
        guard let highest = [known, cloneWatch.twin?.run].compactMap(\.self).max(),
            highest >= Instance(start: start, nonce: nonce), highest.nonce < .max
        else { return Instance(start: start, nonce: nonce) }
        return Instance(
            start: highest.start, nonce: highest.nonce + 1 + nonce % (.max - highest.nonce))
    }

    /// Whether this instance's writes are in effect. If a higher instance of this member is known,
    /// its entries apply until this daemon starts an instance above it.
    var isCurrentInstance: Bool { replica.namespaces[member]?.current?.instance == instance }

    /// Signs and stores one of this member's entries. The caller sends it.
    mutating func write(
        _ body: EntryBody, _ key: EntryKey, stamp: LamportStamp? = nil, _ out: inout Outbox
    ) -> NewsroomEntry {
        let entry = out.signing.sign(
            body, key: key, instance: instance, version: version.next,
            lamport: stamp ?? clock.tick(),
            census: replica.census(
                of: member, at: instance, writing: key, at: version.next,
                floor: body.presence?.floor))
        precondition(
            entry.member == member && entry.instance == instance && entry.version > version,
            "a new entry must have this member's instance and a higher version")
        version = entry.version
        index(replica.append(entry), of: member, &out)
        return entry
    }

    /// Multicasts this member's new entries, and relays those of other members.
    ///
    /// This member's entries also go over links if they are too large for a datagram, or if
    /// multicast does not reach the peer. A peer that misses a datagram finds out from the next
    /// beacon.
    mutating func push(_ entries: [NewsroomEntry], except source: LinkID?, _ out: inout Outbox) {
        guard !entries.isEmpty else { return }
        guard entries.contains(where: { $0.member != member }) else {
            out.add(.multicast(.entries(entries)))
            detector.hastenBeacon(at: moment)
            let isLarge = entries.contains { !$0.payload.statement.fitsDatagram }
            return out.send(
                .entries(entries),
                to: isLarge ? linkTable.greeted() : relayLinks(of: member, from: nil))
        }
        // order-free: sorted
        for author in Set(entries.map(\.member)).sorted() {
            let news = entries.filter { $0.member == author }
            let path =
                source == nil || news.allSatisfy(detector.hasOvertakenDatagram) ? nil : source
            out.send(.entries(news), to: relayLinks(of: author, from: path).filter { $0 != source })
        }
    }

    /// This member's newest claim on each article, held or released.
    var ownClaims: [Claim] {
        replica.namespaces[member]?.current?.entries(above: .zero).compactMap { entry in
            guard case .claim(let claim) = entry.payload.body else { return nil }
            return claim
        } ?? []
    }
}

extension FailureDetector {
    /// Returns whether an entry that arrived over a link is probably just ahead of its multicast
    /// copy, or of the beacon that announces it. Such an entry does not show that any node is
    /// behind, and relaying it would only add load to a busy newsroom.
    func hasOvertakenDatagram(_ entry: NewsroomEntry) -> Bool {
        guard peers[entry.member]?.feed.isHeardByMulticast == true,
            let beacon = currentBeacon(of: entry.member)
        else { return false }
        return beacon.instance == entry.instance && beacon.version < entry.version
            && entry.payload.statement.fitsDatagram
    }
}
