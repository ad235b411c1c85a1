internal import Replication

/// Decides whether a node that hears no colleague may assume that none is working.
extension PeerLayer {
    /// Why a node that hears no colleague must not permit saves; nil if it may. The same list
    /// applies with and without companions.
    var reasonNotAlone: CutOffReason? {
        if isListening { return .listening }
        if monitor.hasUnprovenBeacon(since: moment - roster.goneAfter) { return .unheard }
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

    /// Whether every peer is known to have left, except for the companions that are heard.
    var haveAllColleaguesLeft: Bool {
        haveAllLeft(besides: detector.companions.filter(detector.isHere))
    }

    /// Silence on a hotspot does not show that peers have left, because the silent ones may be
    /// working in the office.
    private func haveAllLeft(besides ignored: Set<MemberID>) -> Bool {
        guard detector.accountsForAll(roster, besides: ignored) else { return false }
        return !monitor.networks.isOnProbation
            || detector.peers.allSatisfy { $1.isDown || roster.isSeat($0) || ignored.contains($0) }
    }

    /// Whether several colleagues fell silent together. That is no reason while another editor's
    /// daemon runs on this machine, or else two laptops could stop a whole terminal server.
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

    /// A hub on another network that is not heard. Its goodbye makes no difference, because
    /// colleagues may go on working behind it.
    public var silentHub: ConfiguredAddress? {
        distantHubs.first { $0.member.flatMap { detector.peers[$0] }?.status != .here }
    }

    /// The always-on members that were reached at a configured address on another network. Other
    /// configured peers do not count, because a colleague's home machine is often off.
    var distantHubs: [ConfiguredAddress] {
        configuredPeers.filter {
            guard let hub = $0.member, hub != member, membership.isAgent(hub) else { return false }
            if linkTable.addresses.addresses[$0.endpoint]?.isForwarded == true { return true }
            let place = whereabouts.hosts[$0.endpoint.host] ?? .remote
            guard place == .own else { return place == .remote }
            // A port of this machine may be a tunnel that is not up yet, or that has the hub's own
            // port number. Only multicast shows that the hub really runs here.
            let source = pathTable.receptions[hub]?.source
            return source.flatMap { whereabouts.hosts[$0.host] } != .own
        }
    }
}
