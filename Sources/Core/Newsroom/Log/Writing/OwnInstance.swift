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

    /// Sends this member's new entries by multicast and then on its links, and persists `records`.
    ///
    /// An access point holds multicast for up to a third of a second, while links are prompt. A
    /// peer that misses both copies finds out from the next beacon.
    ///
    /// - Parameter isUrgent: false if nobody waits for the entries. They then take only the links
    ///   of subscribers, unless they are too large for a datagram.
    package mutating func publish(
        _ entries: [NewsroomEntry], recording records: [Record] = [], isUrgent: Bool = true,
        _ out: inout Outbox
    ) {
        out.write(records)
        guard !entries.isEmpty else { return }
        out.add(.multicast(.entries(entries)))
        peers.hastenBeacon()
        let takesAllLinks = isUrgent || entries.contains { !$0.payload.statement.fitsDatagram }
        out.send(
            .entries(entries),
            to: takesAllLinks ? peers.linkTable.greeted() : peers.relayLinks(of: member, from: nil))
    }

    /// Passes on other members' new entries.
    package func relay(_ entries: [NewsroomEntry], from source: LinkID?, _ out: inout Outbox) {
        guard !entries.isEmpty else { return }
        for author in Set(entries.map(\.member)).sorted() {
            let news = entries.filter { $0.member == author }
            if let source, news.allSatisfy(peers.detector.hasOvertakenDatagram) {
                out.send(.entries(news), to: peers.linksAwaitingDatagram(of: author, from: source))
            } else {
                out.send(.entries(news), to: peers.relayLinks(of: author, from: source))
            }
        }
    }
}
