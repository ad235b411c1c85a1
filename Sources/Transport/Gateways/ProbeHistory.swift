/// What earlier probes showed, from which follows the newest proof that a gateway answers.
struct ProbeHistory {
    /// The neighbour table's ages stand still while the machine sleeps, as this clock does.
    typealias Instant = SuspendingClock.Instant

    /// A gateway that has answered a probe by ICMP.
    private struct Responsive {
        var answered: Instant
        var misses = 0
        /// When it missed one probe too many.
        var failed: Instant?
    }

    private var responsive: [LocalNetwork: Responsive] = [:]
    private var slept: Duration?
    /// Proofs from before the last sleep may be hours old, whatever their age says.
    private var woke: Instant?

    /// Notes the total time that the machine has slept since it booted.
    mutating func note(slept total: Duration, at now: Instant) {
        if let slept, total - slept > TransportLimits.shortestSleep { woke = now }
        slept = total
    }

    /// Records one probe, and returns the time of the newest proof that counts.
    ///
    /// - Parameter confirmed: when the kernel last confirmed the gateway's neighbour entry.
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
            // It still answers ARP, so it has only stopped sending ICMP.
            guard let confirmed, confirmed > failed else { return nil }
            responsive[network] = nil
        }
        let newest = [responsive[network]?.answered, confirmed].compactMap(\.self).max()
        return newest.flatMap { $0 >= woke ?? $0 ? $0 : nil }
    }
}
