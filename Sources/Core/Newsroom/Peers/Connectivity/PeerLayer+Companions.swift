public import Replication

/// Prevents a node from counting as connected only because it hears the user's own machines.
///
/// For example, Ada works at home on her desktop, with her laptop beside it, and her VPN fails. The
/// desktop still hears the laptop. It must not permit saves, because a colleague in the office may
/// take her locks.
///
/// The code calls such a peer a "companion": a daemon that can still be heard when the connection
/// to the colleagues fails. That is another daemon on this machine, one of the user's own machines
/// on the same LAN, or a guest account that either of them hosts. (A guest works in a browser, and
/// the hosting machine runs the guest's daemon. The code calls that a "seat".) A node that hears
/// only these daemons counts as connected only if it may assume that no colleague is working, for
/// example because all of them have said goodbye. See `reasonNotAlone`.
extension PeerLayer {
    /// Where each known host address is: on this machine, on its LAN, or further away.
    public var hostPlaces: [String: HostPlace] { whereabouts.hosts }

    package mutating func locate(_ host: String, at place: HostPlace) {
        whereabouts.locate(host, at: place, keeping: linkTable.addresses.configured)
    }

    package mutating func setLinkedMachines(_ members: [MemberID]) { linkedMachines = members }

    /// Records the address at which a member was heard directly. Call it before the member's
    /// message is counted as a sign of life. Otherwise the first message from the user's own laptop
    /// would be taken as contact with a colleague.
    mutating func sight(_ other: MemberID, at host: String, isForwarded: Bool) {
        guard let place = isForwarded ? .remote : whereabouts.hosts[host] else { return }
        if whereabouts.sight(other, at: place, now: moment, lasting: roster.goneAfter) {
            detector.setCompanions(companions)
        }
        guard place != .remote else { return }
        monitor.recordNeighbour(other, isColleague: detector.isColleague(other))
    }

    /// Returns whether a member is another machine of this user: the two machines have linked each
    /// other as one person's devices, or they have the same editor name.
    func isOwnMachine(_ other: MemberID) -> Bool {
        linkedMachines.contains(other) || namesakes.contains(other)
    }

    /// Returns whether a member is another editor's machine on this machine's LAN.
    public func isColleagueOnLAN(_ other: MemberID) -> Bool {
        whereabouts.place(of: other) == .onLink && !isOwnMachine(other) && !roster.isSeat(other)
    }

    /// Whether the newsroom has a colleague, but no colleague or always-on member hears this node.
    /// The user's own machines do not count, because they stop with this one. Nor do a machine and
    /// its guests count for each other.
    public var isUnheardByColleagues: Bool {
        let machine = roster.members[member]?.host ?? member
        let others = roster.orderedIDs.filter {
            $0 != member && roster.members[$0]?.host != machine
                && (membership.isAgent($0) || $0 != machine && !isOwnMachine($0))
        }
        let isHeard =
            connectivity.cutOffReason != .unheard && others.contains(where: detector.isHere)
        return !isHeard && !others.allSatisfy(membership.isAgent)
    }

    /// Whether this node hears no colleague but may assume that none is working. Hearing the user's
    /// own machines, or other daemons on this machine, is then enough to be connected.
    package var reliesOnCompanions: Bool { detector.reliesOnCompanions }

    /// Updates which peers are the user's own nearby machines or daemons on this machine, and
    /// whether hearing them is enough to be connected. Returns the resulting changes in presence,
    /// or nil if there are no such peers.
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
            // Only companions are heard, and they are not enough, so record that this node hears
            // nobody. This waits until the last proof that a peer hears this node has expired,
            // because contact with a colleague may be about to begin. For example, an arriving
            // colleague's first beacon shows that somebody is working, but does not yet prove that
            // the colleague hears this node.
            detector.loseContact(roster, &changes)
        }
        return changes
    }

    /// The peers that can still be heard when the connection to the colleagues fails: other daemons
    /// on this machine, the user's own machines on this LAN, and the guest accounts of both.
    ///
    /// The set is empty unless the newsroom has a colleague on some other machine, because
    /// otherwise there is nobody to lose contact with.
    ///
    /// The set is also empty if the only candidates are on this machine, and the node has no way to
    /// tell whether colleagues are working. There are three ways to tell: checking that it is on a
    /// network where it has met colleagues before (a "known network"), checking that a hub (an
    /// always-on member) on another network answers, and hearing an announcement that colleagues
    /// have moved to a new newsroom. Without any of these, the other daemons on this machine count
    /// as colleagues. Otherwise nobody could save in a trial with two daemons on one machine, or on
    /// a terminal server that has never met a laptop.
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
