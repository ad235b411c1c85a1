package import Replication

/// Follows the start and sleep of this node, its roster and its syncs.
extension PeerLayer {
    package mutating func restore(_ boot: Boot, _ out: inout Outbox) {
        monitor.networks.restore(boot.memory, isEnabled: boot.trustsKnownNetworks)
        installRotatedKey(&out)
        _ = linkTable.addresses.configure(boot.namedPeers, at: moment)
        let evicted = linkTable.addresses.restore(boot, roster, at: moment)
        if !evicted.isEmpty { out.write(evicted.map(Record.forgetPeer)) }
    }

    /// Starts to listen for peers. Returns those that were last seen within the horizon.
    ///
    /// - Parameter isAtStake: whether this member holds or awaits an article.
    package mutating func beginListening(after lastSeen: [LastSeen], isAtStake: Bool) -> Set<
        MemberID
    > {
        if !isAtStake || !roster.hasPeers(of: member) { detector.verify() }
        followRoster()
        detector.beginListening(roster)
        var recent: Set<MemberID> = []
        for seen in lastSeen where seen.member != member && roster.includes(seen.member) {
            detector.restore(seen, at: moment)
            if now.wall.isWithin(NewsroomLimits.horizon, after: seen.at) {
                recent.insert(seen.member)
            }
        }
        return recent
    }

    package mutating func begin(instance: Instance) {
        node.instance = instance
        duplicateWatch.begin(instance)
        beacons.beginInstance()
    }

    /// Closes the links, which the peers have given up during a suspend.
    package mutating func wake(isAtStake: Bool, _ out: inout Outbox) -> FailureDetector.Changes {
        for link in linkTable.links.keys.sorted() where linkTable.links[link]?.isEnding == false {
            linkTable.end(link)
            detector.followLinks()
            out.add(.close(link))
        }
        monitor.wake(at: moment)
        linkTable.addresses.resetBackoff(at: moment)
        return detector.wake(roster, isAtStake: isAtStake, at: moment)
    }

    package mutating func updateStatuses() -> FailureDetector.Changes {
        detector.updateStatuses(roster, at: moment)
    }

    /// Announces that this node has caught up, and requests the beacons that it misses.
    package mutating func catchUp(_ out: inout Outbox) {
        if detector.catchesUp(
            roster, isAlone: monitor.state == .alone, since: node.started, at: moment)
        {
            out.add(.notify(.caughtUp))
        }
        let effects = detector.requests(
            over: linkTable, roster, at: moment, using: &membership.node.random)
        for effect in effects { out.add(effect) }
    }

    // MARK: The roster

    package mutating func followRoster() {
        detector.followRoster(roster)
        namesakes = People.namesakes(of: member, in: roster)
    }

    /// Closes the links to keys that are no longer members, and discards their local state.
    /// Returns those keys.
    package mutating func disconnectNonMembers(_ out: inout Outbox) -> [MemberID] {
        // A node that is itself excluded keeps its links to the members.
        for id in linkTable.links.keys.sorted() where !membership.isOutsider {
            guard let link = linkTable.links[id], link.isGreeted, !link.isEnding,
                !roster.includes(link.member)
            else { continue }
            linkTable.expel(id)
            refuse(id, facts.exclusionReason(of: link.member) ?? .notAMember, &out)
        }
        let former = detector.forgetOutsiders(roster)
        for other in former {
            node.clockPushes.forget(other)
            pathTable.forget(other)
            linkTable.addresses.stopKeeping(other)
            downProbes.forget(other)
            whereabouts.forget(other)
            monitor.acknowledgements.forget(other)
        }
        return former
    }

    // MARK: Syncs

    /// Records that this node has all entries that a peer has.
    package mutating func recordSync(with peer: MemberID) {
        monitor.recordSync(with: peer, at: moment)
        if detector.isEvidence(peer) { detector.recordSync() }
    }

    /// Records that this member has no claim left that a sync would have to confirm.
    package mutating func markVerified() { detector.verify() }

    /// Records whether this node lacks some of a member's entries, which decides the links to keep.
    ///
    /// - Returns: the link to that member.
    package mutating func setBehind(_ isBehind: Bool, with other: MemberID, _ out: inout Outbox)
        -> LinkID?
    {
        let direct = linkTable.direct(to: other)
        detector.mark(other, isMissed: isBehind && direct == nil, at: moment)
        if let direct, !isBehind, linkTable.links[direct]?.isCatchingUp == true {
            let covered = linkedMembersOnMulticast
            let surplus = linkTable.caughtUp(
                on: direct, using: &membership.node.random, isCovered: covered.contains)
            if let surplus { end(surplus, &out) }
        }
        return direct
    }
}
