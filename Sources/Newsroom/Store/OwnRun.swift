internal import Replication

extension NewsroomState {
    var isAtStake: Bool { !waitQueue.waits.isEmpty || ownClaims.contains(where: \.isHeld) }

    /// Starts a new instance above every stamp known, and writes its first batch.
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
        batch += writtenDevices(&out) + writtenStatus(&out)
        batch += rewriteLines(&out)
        let presence = Presence(
            base: version.next, forgotten: lockTable.forgotten, software: software)
        batch.append(write(.presence(presence), .presence, &out))
        publish(batch, &out)
        // Above the base, so that no lock waits for them.
        rewriteActions(&out)
    }

    /// A run above every one of this member's that is known. At their end stamps rise no more, and
    /// random bits alone may fall below those of an earlier run, which would then count for good.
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

    /// Whether what this run writes counts: until it has gone on above a run that came to its
    /// knowledge, that one's entries do.
    var isHeeded: Bool { replica.namespaces[member]?.current?.instance == instance }

    /// Signs and keeps one own write. The caller sends it.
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
            "an own entry is the next one of the own run")
        version = entry.version
        index(replica.append(entry), of: member, &out)
        return entry
    }

    /// Sends own new entries to all, and passes on those of others.
    ///
    /// Over links go those that fit no datagram, and all to whom multicast does not reach; whoever
    /// missed a datagram learns so from the next beacon.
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
            let path = source == nil || news.allSatisfy(hasOvertakenDatagram) ? nil : source
            out.send(.entries(news), to: relayLinks(of: author, from: path).filter { $0 != source })
        }
    }

    /// Whether multicast is about to bring what a link has brought, or the beacon that tells all of
    /// it. That shows nobody behind; passed on, it would make a busy newsroom busier.
    func hasOvertakenDatagram(_ entry: NewsroomEntry) -> Bool {
        guard detector.peers[entry.member]?.feed.isHeardByMulticast == true,
            let beacon = detector.currentBeacon(of: entry.member)
        else { return false }
        return beacon.instance == entry.instance && beacon.version < entry.version
            && entry.payload.statement.fitsDatagram
    }

    /// This member's newest claims, held and released, by article.
    var ownClaims: [Claim] {
        replica.namespaces[member]?.current?.entries(above: .zero).compactMap { entry in
            guard case .claim(let claim) = entry.payload.body else { return nil }
            return claim
        } ?? []
    }
}
