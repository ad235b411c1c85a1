/// The results of earlier probes, used to find the newest proof that a gateway is reachable.
struct ProbeHistory {
    /// An instant on the clock that stops while the machine sleeps, as the ages in the neighbour
    /// table do.
    typealias Instant = SuspendingClock.Instant

    /// A gateway that has answered a probe by ICMP.
    private struct Responsive {
        var answered: Instant
        var misses = 0
        /// When the gateway's consecutive misses reached `TransportLimits.missedProbes`.
        var failed: Instant?
    }

    private var responsive: [LocalNetwork: Responsive] = [:]
    private var slept: Duration?
    /// When the last wake was detected. Earlier proofs may be hours old, regardless of their
    /// reported age.
    private var woke: Instant?

    /// Records the total time that the machine has slept since boot, to detect a wake.
    mutating func recordSleep(slept total: Duration, at now: Instant) {
        if let slept, total - slept > TransportLimits.shortestSleep { woke = now }
        slept = total
    }

    /// Records a probe's result, and returns the time of the newest valid proof.
    ///
    /// - Parameter confirmed: When the kernel last confirmed the gateway's neighbour entry.
    mutating func record(
        _ network: LocalNetwork, probedAt sent: Instant, isAnswered: Bool, confirmed: Instant?
    ) -> Instant? {
        if isAnswered {
            if responsive[network] == nil, responsive.count >= TransportLimits.probedNetworks {
                responsive = [:]
            }
            responsive[network] = Responsive(answered: sent)
        } else if var gateway = responsive[network] {
            gateway.misses += 1
            if gateway.misses == TransportLimits.missedProbes { gateway.failed = sent }
            responsive[network] = gateway
        }
        if let failed = responsive[network]?.failed {
            // If the gateway still answers ARP, it has only stopped sending ICMP.
            guard let confirmed, confirmed > failed else { return nil }
            responsive[network] = nil
        }
        let newest = [responsive[network]?.answered, confirmed].compactMap(\.self).max()
        if let newest, let woke, newest < woke { return nil }
        return newest
    }
}
