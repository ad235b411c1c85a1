package import Replication

extension LogLayer {
    package mutating func renewInstance() {
        peers.begin(instance: freshInstance())
        version = .zero
    }

    /// Returns an instance above every known instance of this member. Once stamps reach their
    /// maximum, a random nonce alone could be below that of an earlier instance, which would then
    /// win permanently.
    private mutating func freshInstance() -> Instance {
        let start = node.clock.tick()
        let nonce = node.random.next()
        let known = replica.namespaces[member]?.newest?.instance
        guard let highest = [known, peers.cloneWatch.twin?.run].compactMap(\.self).max(),
            highest >= Instance(start: start, nonce: nonce), highest.nonce < .max
        else { return Instance(start: start, nonce: nonce) }
        return Instance(
            start: highest.start, nonce: highest.nonce + 1 + nonce % (.max - highest.nonce))
    }

    /// Whether this instance's writes are in effect. If a higher instance of this member is known,
    /// its entries apply until this daemon starts an instance above it.
    package var isCurrentInstance: Bool {
        replica.namespaces[member]?.current?.instance == node.instance
    }

    /// Signs and stores one of this member's entries. The caller sends it.
    package mutating func write(
        _ body: EntryBody, _ key: EntryKey, stamp: LamportStamp? = nil, _ out: inout Outbox
    ) -> (entry: NewsroomEntry, changed: Set<EntryKey>) {
        let entry = out.signing.sign(
            body, key: key, instance: node.instance, version: version.next,
            lamport: stamp ?? node.clock.tick(),
            census: replica.census(
                of: member, at: node.instance, writing: key, at: version.next,
                floor: body.presence?.floor))
        precondition(
            entry.member == member && entry.instance == node.instance && entry.version > version,
            "a new entry must have this member's instance and a higher version")
        version = entry.version
        return (entry, noting(replica.append(entry), of: member, &out))
    }

    /// Multicasts this member's new entries, and relays those of other members.
    ///
    /// This member's entries also go over links if they are too large for a datagram, or if
    /// multicast does not reach the peer. A peer that misses a datagram finds out from the next
    /// beacon.
    package mutating func push(
        _ entries: [NewsroomEntry], except source: LinkID?, _ out: inout Outbox
    ) {
        guard !entries.isEmpty else { return }
        guard entries.contains(where: { $0.member != member }) else {
            out.add(.multicast(.entries(entries)))
            peers.hastenBeacon()
            let isLarge = entries.contains { !$0.payload.statement.fitsDatagram }
            return out.send(
                .entries(entries),
                to: isLarge ? peers.linkTable.greeted() : peers.relayLinks(of: member, from: nil))
        }
        // order-free: sorted
        for author in Set(entries.map(\.member)).sorted() {
            let news = entries.filter { $0.member == author }
            let path =
                source == nil || news.allSatisfy(peers.detector.hasOvertakenDatagram) ? nil : source
            out.send(
                .entries(news), to: peers.relayLinks(of: author, from: path).filter { $0 != source }
            )
        }
    }

    package mutating func publish(
        _ entries: [NewsroomEntry], recording records: [Record] = [], _ out: inout Outbox
    ) {
        push(entries, except: nil, &out)
        out.write(records)
    }
}
