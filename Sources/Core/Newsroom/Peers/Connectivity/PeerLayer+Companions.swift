public import Replication

/// Keeps the user's own machines from standing in for the office.
///
/// A *companion* is a daemon that stays audible when the connection to the colleagues fails: one at
/// this machine's own address, one of the user's own machines on the same LAN, or a guest of
/// either. For example, Ada works at home beside her laptop, and her VPN fails. Her desktop still
/// hears the laptop, but must not permit saves.
///
/// Companions therefore keep a node connected only while it could count as alone without them.
extension PeerLayer {
    /// The hosts whose places this node knows.
    public var hostPlaces: [String: HostPlace] { whereabouts.hosts }

    package mutating func locate(_ host: String, at place: HostPlace) {
        whereabouts.locate(host, at: place, keeping: linkTable.addresses.configured)
    }

    package mutating func setLinkedMachines(_ members: [MemberID]) { linkedMachines = members }

    /// Records where a member is heard directly. Call it before the member's message counts as a
    /// sign of life, so that a companion is never taken for a colleague.
    mutating func sight(_ other: MemberID, at host: String, isForwarded: Bool) {
        guard let place = isForwarded ? .remote : whereabouts.hosts[host],
            whereabouts.sight(other, at: place, now: moment, lasting: roster.goneAfter)
        else { return }
        detector.setCompanions(companions)
    }

    /// Returns whether a member is linked to this one, or has the same editor name.
    func isOwnMachine(_ other: MemberID) -> Bool {
        linkedMachines.contains(other) || namesakes.contains(other)
    }

    /// Returns whether a member is another editor's machine on this machine's LAN.
    public func isColleagueOnLAN(_ other: MemberID) -> Bool {
        whereabouts.place(of: other) == .onLink && !isOwnMachine(other) && !roster.isSeat(other)
    }

    /// Whether the node hears no colleague, and its companions count like colleagues.
    package var reliesOnCompanions: Bool { detector.reliesOnCompanions }

    /// Decides who the companions are, and whether they count. Returns nil if there are none.
    package mutating func followCompanions() -> FailureDetector.Changes? {
        detector.setCompanions(companions)
        guard !detector.companions.isEmpty else { return nil }
        let hearsColleague = monitor.hasHeardColleague(since: moment - roster.quietAfter)
        let mayRely = !hearsColleague && reasonNotAlone == nil
        var changes = detector.relyOnCompanions(mayRely, at: moment)
        if mayRely {
            monitor.acknowledgements.countCompanions(since: moment - roster.goneAfter)
        } else if !hearsColleague, !monitor.acknowledgements.isHeard,
            detector.companions.contains(where: detector.isHere)
        {
            // Not before the evidence has expired, because a reason may be brief. For example, the
            // first beacon of an arriving colleague does not prove that it hears this node.
            detector.loseContact(roster, &changes)
        }
        return changes
    }

    /// A node has companions only if it has a colleague elsewhere. Daemons at its own address also
    /// need a way to tell whether that colleague would be heard. Otherwise two daemons that try
    /// Byline on one machine, or a terminal server that has never met a laptop, could not save.
    private var companions: Set<MemberID> {
        let nearby = (linkedMachines + namesakes).filter { whereabouts.place(of: $0) == .onLink }
        guard !whereabouts.onThisMachine.isEmpty || !nearby.isEmpty, !needsMajority,
            !roster.isSeat(member)
        else { return [] }
        let machines = whereabouts.onThisMachine.union(nearby).filter { !roster.isSeat($0) }
        let hasColleagueElsewhere = roster.orderedIDs.contains {
            $0 != member && !roster.isSeat($0) && !machines.contains($0) && !isOwnMachine($0)
        }
        let hasKnownNetwork = usesKnownNetworks && !knownNetworks.isEmpty
        guard hasColleagueElsewhere,
            !nearby.isEmpty || hasKnownNetwork || isMoveAnnounced || !distantHubs.isEmpty
        else { return [] }
        return machines.union(machines.flatMap(roster.seats))
    }
}
