package import Replication

/// What this node's companions show about the office.
enum CompanionRole: Hashable, Sendable {
    /// There is no companion, or a colleague was heard a moment ago. They show nothing.
    case idle
    /// No colleague is heard, and nothing suggests that one works out of reach. They count like
    /// colleagues: they keep the node connected, and are witnesses of absences.
    case witnesses
    /// No colleague is heard, and one may work out of reach. Hearing them does not end the cut.
    case cutOff(CutOffReason)
}

/// Her own machines are not the office.
///
/// A *companion* is a daemon at this machine's own address, the editor's linked machine on the same
/// LAN, or a guest of either. It stays audible when the way to the colleagues fails. For example,
/// Ada works at home beside her laptop, and her VPN drops. She still hears the laptop, but must not
/// save.
extension PeerLayer {
    /// The hosts whose places this node knows.
    public var hostPlaces: [String: HostPlace] { whereabouts.hosts }

    package mutating func locate(_ host: String, at place: HostPlace) {
        whereabouts.locate(host, at: place, keeping: linkTable.addresses.configured)
    }

    package mutating func setLinkedMachines(_ members: [MemberID]) { linkedMachines = members }

    /// Records where a member is heard directly, before her sign of life counts.
    mutating func sight(_ other: MemberID, at host: String) {
        guard whereabouts.sight(other, at: host, now: moment, lasting: roster.goneAfter) else {
            return
        }
        detector.setCompanions(companions)
    }

    /// Whether the node hears no colleague, and is connected only through its companions.
    package var reliesOnCompanions: Bool { detector.companionRole == .witnesses }

    /// Decides who the companions are, and what they show. Returns nil if there are none.
    package mutating func followCompanions() -> FailureDetector.Changes? {
        detector.setCompanions(companions)
        guard !detector.companions.isEmpty else { return nil }
        return detector.follow(companionRole, roster, at: moment)
    }

    /// A node has companions only if it has a colleague elsewhere, and a way to tell whether it
    /// would hear her. That spares two daemons that try Byline on one machine, and a terminal
    /// server that has never met a laptop.
    private var companions: Set<MemberID> {
        guard !whereabouts.onThisMachine.isEmpty || !linkedMachines.isEmpty, !needsMajority,
            !roster.isSeat(member)
        else { return [] }
        let nearby = linkedMachines.filter { whereabouts.place(of: $0) == .onLink }
        let machines = whereabouts.onThisMachine.union(nearby).filter { !roster.isSeat($0) }
        let hasColleagueElsewhere = roster.orderedIDs.contains {
            $0 != member && !roster.isSeat($0) && !machines.contains($0)
                && !linkedMachines.contains($0)
        }
        let hasKnownNetwork = usesKnownNetworks && !knownNetworks.isEmpty
        guard hasColleagueElsewhere, hasKnownNetwork || isMoveAnnounced || !distantHubs.isEmpty
        else { return [] }
        return machines.union(machines.flatMap(roster.seats))
    }

    private var companionRole: CompanionRole {
        let heard = monitor.lastHeard.flatMap { $0 >= monitor.awakeSince ? $0 : nil }
        if let heard, moment - heard <= roster.quietAfter { return .idle }
        guard let reason = reasonToDoubtCompanions else { return .witnesses }
        if let heard, moment - heard <= roster.goneAfter { return .idle }
        return .cutOff(reason)
    }

    private var reasonToDoubtCompanions: CutOffReason? {
        if isListening { return .listening }
        if let sign = signOfDistantColleagues { return sign }
        if haveAllLeft(besides: detector.companions) { return nil }
        if let reason = networkCutOffReason { return reason }
        // Two laptops that vanish must not stop a whole terminal server.
        let isOnlyEditor = detector.companions.allSatisfy {
            linkedMachines.contains($0) || roster.isSeat($0) || detector.peers[$0]?.goneSince != nil
        }
        guard isOnlyEditor else { return nil }
        let colleagues = detector.peers.filter {
            !roster.isSeat($0.key) && !detector.companions.contains($0.key)
        }
        return monitor.fellSilentTogether(colleagues) ? .suspectedPartition : nil
    }

    // MARK: Signs

    /// What shows that colleagues may work out of this node's reach, even if all seem to have left.
    var signOfDistantColleagues: CutOffReason? {
        if isMoveAnnounced { return .colleaguesMoved }
        return silentHub == nil ? nil : .hubSilent
    }

    /// A hub on another network that is not heard, and has not said goodbye in this run.
    public var silentHub: ConfiguredAddress? {
        distantHubs.first {
            let peer = $0.member.flatMap { detector.peers[$0] }
            return peer?.status != .here && peer?.hasSaidGoodbye != true
        }
    }

    /// The always-on members that were reached at a configured address on another network. Other
    /// configured peers do not count, because a colleague's home machine is often off.
    private var distantHubs: [ConfiguredAddress] {
        configuredPeers.filter {
            guard let hub = $0.member, hub != member, membership.isAgent(hub) else { return false }
            return whereabouts.hosts[$0.endpoint.host] ?? .remote == .remote
        }
    }
}
