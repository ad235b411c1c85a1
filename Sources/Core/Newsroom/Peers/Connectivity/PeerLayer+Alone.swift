internal import Replication

/// Decides whether a node that hears no colleague may assume that none is working.
extension PeerLayer {
    /// Why a node that hears no colleague must not permit saves; nil if it may assume that it is
    /// alone. The same checks apply if it still hears the user's own machines or other daemons on
    /// this machine, because hearing those says nothing about the colleagues.
    var reasonNotAlone: CutOffReason? {
        if isListening { return .listening }
        if detector.hasUnprovenColleague(since: moment - roster.goneAfter) { return .unheard }
        if isMoveAnnounced { return .colleaguesMoved }
        if silentHub != nil { return .hubSilent }
        if haveAllColleaguesLeft { return nil }
        let reason = monitor.networks.cutOffReason(
            lastHeard: monitor.lastHeard, companions: detector.companions, at: moment)
        return reason != .hearsNobody && suspectsPartition ? .suspectedPartition : reason
    }

    /// Whether this node has only just started, woken or got its network.
    package var isListening: Bool { monitor.isListening(for: roster.goneAfter, at: moment) }

    // MARK: Departures

    /// Whether every peer is known to have left.
    package var haveAllLeft: Bool { haveAllLeft(besides: []) }

    /// Whether every colleague is known to have left. The user's own nearby machines and other
    /// daemons on this machine (`companions`) are ignored while they are still heard.
    var haveAllColleaguesLeft: Bool {
        haveAllLeft(besides: detector.companions.filter(detector.isHere))
    }

    /// Returns whether every peer outside `ignored` is known to have left. A peer has left if it
    /// has stopped, that is, said goodbye or was seen to crash. It has also left if it fell silent
    /// while other peers were still heard.
    ///
    /// Departures count only where this node would hear a colleague who returns: on a known
    /// network, or on one where it has met a colleague. Anywhere else it depends on a tunnel, and
    /// would not notice if that failed.
    ///
    /// On a network that may be a phone's hotspot, a peer that merely fell silent may be working in
    /// the office by now. There, every machine must be known to have stopped.
    private func haveAllLeft(besides ignored: Set<MemberID>) -> Bool {
        guard detector.accountsForAll(roster, besides: ignored),
            !monitor.neighbours.isEmpty || monitor.networks.isOnKnownNetwork
        else { return false }
        return !monitor.networks.isOnProbation
            || detector.peers.allSatisfy { $1.isDown || roster.isSeat($0) || ignored.contains($0) }
    }

    /// Whether several colleagues fell silent at about the same time, which suggests a network
    /// failure.
    ///
    /// It is always false while another person's daemon runs on this machine. On a terminal server,
    /// for example, two laptops that leave the office together would otherwise look like a network
    /// failure, and nobody on the server could save.
    private var suspectsPartition: Bool {
        let isShared = detector.companions.contains {
            detector.isHere($0) && !isOwnMachine($0) && !roster.isSeat($0)
                && !membership.isAgent($0)
        }
        guard !isShared else { return false }
        let colleagues = detector.peers.filter {
            !roster.isSeat($0.key) && !detector.companions.contains($0.key)
        }
        return monitor.fellSilentTogether(colleagues)
    }

    // MARK: Hubs

    /// A hub on another network that this node does not hear, if there is one. It counts even if it
    /// said goodbye, because the colleagues who were reached through it may still be working.
    public var silentHub: ConfiguredAddress? {
        distantHubs.first { $0.member.flatMap { detector.peers[$0] }?.status != .here }
    }

    /// The hubs on other networks: members without a human user that were reached at a configured
    /// remote address. Other configured peers are left out, because a colleague's home machine is
    /// often switched off, and its silence should not block saves.
    var distantHubs: [ConfiguredAddress] {
        configuredPeers.filter {
            guard let hub = $0.member, hub != member, membership.isAgent(hub) else { return false }
            if linkTable.addresses.addresses[$0.endpoint]?.isForwarded == true { return true }
            let place = whereabouts.hosts[$0.endpoint.host] ?? .remote
            guard place == .own else { return place == .remote }
            // The configured address is on this machine, but it may still be a tunnel to a remote
            // hub. `isForwarded` misses a tunnel that is not up yet, and a tunnel whose local port
            // has the same number as the hub's port. So treat the hub as remote unless its
            // multicast comes from this machine.
            let source = pathTable.receptions[hub]?.source
            return source.flatMap { whereabouts.hosts[$0.host] } != .own
        }
    }
}
