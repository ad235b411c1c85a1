internal import Replication

/// The instance under which this run writes its entries.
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
        guard let highest = [known, peers.duplicateWatch.duplicate?.run].compactMap(\.self).max(),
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
}
