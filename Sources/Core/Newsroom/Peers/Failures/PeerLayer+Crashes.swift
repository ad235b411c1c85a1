internal import Replication

/// The complete evidence that a member's daemon has crashed.
struct Crash: Hashable, Sendable {
    /// The machine that refused the dial. It may run several daemons.
    let host: String
    let at: Moment
}

/// Tells a crash from a firewall that rejects packets. See Architecture.md, Failure detection.
///
/// Any firewall on the way can reset a link and refuse a dial, this machine's own included. A crash
/// therefore needs a link that the other side closed, a refused dial, and then a probe that leaves
/// this machine.
extension PeerLayer {
    /// Returns whether a refused dial at this address is evidence of the member's crash.
    func mayHaveCrashed(_ other: MemberID, at endpoint: Endpoint) -> Bool {
        guard let peer = detector.peers[other], !peer.isDown, !linkTable.isLinked(to: other),
            !detector.hasNetworkChanged || reliesOnCompanions
        else { return false }
        return isWitness(to: other, at: endpoint) || downProbes.isProbing(other, peer, at: endpoint)
    }

    /// Returns whether the member closed its link to this node, and listened at this address.
    private func isWitness(to other: MemberID, at endpoint: Endpoint) -> Bool {
        guard detector.peers[other]?.hasClosedLink == true else { return false }
        if linkTable.addresses.configured.contains(endpoint) { return true }
        // Anyone can send a hint, and another device may have one of her earlier addresses now.
        guard let latest = linkTable.addresses.latestLinks[other], latest.host == endpoint.host
        else { return false }
        // A refusal at the port of an earlier run, such as that of `byline join`, proves nothing.
        return endpoint.port == detector.currentBeacon(of: other)?.port ?? latest.port
    }

    /// Handles the probe that followed a refused dial. Returns nil if nobody has come or gone.
    package mutating func handleProbe(of endpoint: Endpoint, isSent: Bool, _ out: inout Outbox)
        -> FailureDetector.Changes?
    {
        guard let other = linkTable.addresses.addresses[endpoint]?.member,
            mayHaveCrashed(other, at: endpoint)
        else { return nil }
        let isWitness = isWitness(to: other, at: endpoint)
        downProbes.conclude(other)
        guard isSent else {
            node.mark(.crashProbeBlocked)
            detector.doubtCrash(of: other)
            return nil
        }
        recentCrashes = recentCrashes.filter { moment - $0.value.at <= NewsroomLimits.jointSilence }
        recentCrashes[other] = Crash(host: endpoint.host, at: moment)
        guard recentCrashes.values.allSatisfy({ $0.host == endpoint.host }) else {
            // One firewall is likelier than two crashes.
            node.mark(.crashesCoincide)
            for member in recentCrashes.keys.sorted() { detector.doubtCrash(of: member) }
            return FailureDetector.Changes()
        }
        if needsGoodbye(from: other) {
            detector.doubtCrash(of: other)
            return nil
        }
        if !isWitness { node.mark(.reportedCrashConfirmed) }
        let isNews = detector.peers[other]?.status != .gone
        let changes = markDown(of: other, saysGoodbye: false)
        if isNews { reportCrash(of: other, isWitness: isWitness, &out) }
        return changes
    }

    /// Under `alone = false`, only a goodbye accounts for the last peer.
    private func needsGoodbye(from other: MemberID) -> Bool {
        if monitor.networks.isEnabled || needsMajority { return false }
        return !hasPeer(besides: other)
    }

    private func hasPeer(besides other: MemberID) -> Bool {
        detector.peers.contains { $0.key != other && $0.value.status != .gone }
    }
}
