package import Replication

/// What a received beacon shows about its member.
package enum BeaconEvidence {
    /// It proves nothing here. If it is news, other nodes may still need it.
    case nothing(isNews: Bool)
    /// The member was alive at `heard`.
    ///
    /// - Parameters:
    ///   - echoed: when this node sent the newest beacon that the member has heard.
    ///   - newRun: when the beacon was signed, if it proves a new instance.
    ///   - isRecent: false if the beacon may have waited in a socket while this machine slept.
    case alive(heard: Moment, echoed: Moment?, newRun: Moment?, isRecent: Bool)
}

/// Takes the signs that a member is alive or down.
extension PeerLayer {
    /// Notes the path of a beacon, and judges whether it is fresh.
    package mutating func examine(
        _ beacon: Beacon, from endpoint: Endpoint?, on source: LinkID?, ago: Span,
        _ out: inout Outbox
    ) -> BeaconEvidence {
        if let endpoint {
            let address = Endpoint(host: endpoint.host, port: beacon.port)
            linkTable.addresses.learn(address, member: beacon.member, at: moment)
        }
        pathTable.record(beacon, from: endpoint, gap: roster.goneAfter, at: moment)
        let link = source.flatMap { linkTable.links[$0] }
        let isDirect = link?.member == beacon.member
        if let sender = isDirect ? link?.endpoint : endpoint {
            sight(beacon.member, at: sender.host, isForwarded: link?.isForwarded ?? false)
        }
        let heard = moment - ago
        let echoed = detector.echoes.newestOwnBeacon(
            echoedBy: beacon.echoes, since: moment - roster.goneAfter * 2)
        switch detector.classify(beacon, isDirect: isDirect, echoed: echoed, roster, at: moment) {
        case .outdated(let isNews):
            node.drop(.staleBeacon)
            return .nothing(isNews: isNews)
        case .unproven:
            // The beacon may be a replay, so dial the member: a link can prove it alive.
            node.drop(.unprovenBeacon)
            if !beacon.isGoodbye {
                detector.recordUnprovenBeacon(of: beacon.member, at: heard, roster)
            }
            redial(beacon.member, &out)
            return .nothing(isNews: false)
        case .newRun(let signed):
            return .alive(heard: min(heard, signed), echoed: echoed, newRun: signed, isRecent: true)
        case .newestRun(let isRecent):
            return .alive(heard: heard, echoed: echoed, newRun: nil, isRecent: isRecent)
        }
    }

    /// Stores a beacon as its member's newest. Returns false if it is not.
    package mutating func accept(
        _ beacon: Beacon, from endpoint: Endpoint?, on source: LinkID?, ago: Span, isRecent: Bool
    ) -> Bool {
        let host = beacon.duplicate == nil ? nil : endpoint?.reportedHost
        let lead =
            beaconMeasuresClock(on: source, isRecent: isRecent)
            ? beacon.clockLead(over: now.wall, ago: ago) : measuredClockLead(of: beacon.member)
        guard detector.take(beacon, lead: lead, host: host, over: source, at: moment) else {
            node.drop(.staleBeacon)
            return false
        }
        node.advanceClock(beacon.lamport, from: beacon.member)
        takeRank()
        return true
    }

    /// Stores where a recent beacon came from, if the member's stored addresses need that.
    package mutating func keepSource(of beacon: Beacon, _ sender: Endpoint, _ out: inout Outbox) {
        let source = Endpoint(host: sender.host, port: beacon.port)
        out.write(linkTable.addresses.keep(beaconSource: source, of: beacon.member))
    }

    /// An old beacon would show its age as a skew. One that is not known to be recent may have
    /// waited in a socket during a sleep, or a colleague may have relayed it from yesterday.
    package func beaconMeasuresClock(on source: LinkID?, isRecent: Bool) -> Bool {
        let mayHaveWaited = moment - detector.listeningSince < NewsroomLimits.beaconPeriod
        return isRecent || source == nil && !mayHaveWaited
    }

    /// Returns whether a beacon is already known or stale, and so need not be verified.
    package func knows(_ beacon: Beacon) -> Bool {
        detector.isStale(beacon)
            && pathTable.receptions[beacon.member]?.awaitsDatagram(of: beacon) != true
    }

    /// Records that an instance of a member is running. Returns false if a newer one is known.
    package mutating func proveAlive(
        _ other: MemberID, _ instance: Instance, _ out: inout Outbox
    ) -> Bool {
        switch detector.proveAlive(other, instance) {
        case .counts: return true
        case .isOutdated(let newer):
            node.drop(.staleBeacon)
            // This is a duplicate or a restored disk. Its own newer beacon makes it start a higher
            // instance.
            guard let newer else { return false }
            out.send(
                .beacons([newer]),
                to: linkTable.greeted().filter { linkTable.links[$0]?.member == other })
            return false
        }
    }

    /// Marks a member as known not to be running.
    package mutating func markDown(of other: MemberID, saysGoodbye: Bool) -> FailureDetector.Changes
    {
        monitor.acknowledgements.forget(other)
        if saysGoodbye { recentCrashes[other] = nil }
        return detector.markDown(of: other, roster, saysGoodbye: saysGoodbye, at: moment)
    }

    /// Returns whether a member has just given a sign of life. After a start or a wake, one who
    /// was here before still counts as here for a while.
    package func hears(_ other: MemberID) -> Bool {
        guard other != member else { return true }
        guard detector.isHere(other), let heard = detector.peers[other]?.heard else { return false }
        return moment - heard < roster.goneAfter
    }

    /// Records a member's sign of life.
    package mutating func hear(_ other: MemberID, at heard: Moment, isAtStake: Bool)
        -> FailureDetector.Changes
    {
        let changes = detector.hear(other, at: heard, roster, isAtStake: isAtStake, now: now)
        let isArrival = changes.members.contains(other)
        if detector.isColleague(other) { monitor.recordContact(at: heard) }
        if isArrival { format1Peers.remove(other) }
        return changes
    }
}
