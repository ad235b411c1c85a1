internal import Replication

/// Carries beacons, handshakes and changes of connectivity through all layers.
extension NewsroomState {
    var beaconContent: BeaconContent {
        BeaconContent(
            version: log.version, digestHint: log.digestHint,
            activity: locking.activity(of: member))
    }

    mutating func sendBeacon(_ out: inout Outbox) { peers.sendBeacon(beaconContent, &out) }

    mutating func receive(
        _ beacons: [Beacon], from endpoint: Endpoint?, on source: LinkID?, ago: Span = .zero,
        _ out: inout Outbox
    ) {
        // A beacon this old does not prove that its member is alive.
        guard ago == .zero || ago <= roster.goneAfter else { return }
        var fresh: [Beacon] = []
        for beacon in beacons {
            if let source, peers.linkTable.links[source]?.member == beacon.member,
                beacon.member != member, roster.includes(beacon.member),
                peers[beacon.member]?.instance != beacon.instance
            {
                // A link cannot be replayed, so a new instance that its peer sends on it is alive.
                proveAlive(beacon.member, beacon.instance, at: moment, &out)
            }
            if beacon.member == member {
                if peers.handleDuplicate(beacon, from: endpoint, on: source, beaconContent, &out) {
                    supersedeDuplicate(&out)
                }
            } else if !locking.claims.log.peers.membership.facts.roster.includes(beacon.member) {
                node.drop(.notAMember)
            } else if hear(beacon, from: endpoint, on: source, ago: ago, &out) {
                fresh.append(beacon)
            }
        }
        locking.claims.log.peers.relay(fresh, except: source, ago: ago, &out)
    }

    /// Handles one beacon. Returns true if it is fresh and should be relayed.
    private mutating func hear(
        _ beacon: Beacon, from endpoint: Endpoint?, on source: LinkID?, ago: Span,
        _ out: inout Outbox
    ) -> Bool {
        let other = beacon.member
        switch peers.examine(beacon, from: endpoint, on: source, ago: ago, &out) {
        case .nothing(let isNews): return isNews
        case .alive(let heard, let echoed, let newRun, let isRecent):
            if let newRun { proveAlive(other, beacon.instance, at: newRun, &out) }
            guard peers.accept(beacon, from: endpoint, on: source, ago: ago, isRecent: isRecent)
            else { return false }
            if peers.beaconMeasuresClock(on: source, isRecent: isRecent) {
                log.followClockLead(peers.measuredClockLead(of: other), of: other, &out)
            }
            if beacon.isGoodbye {
                followPeerDown(peers.markDown(of: other, saysGoodbye: true), &out)
            } else {
                heardOf(other, at: heard, &out)
                if isRecent, let endpoint { peers.keepSource(of: beacon, endpoint, &out) }
                if let echoed {
                    peers.recordAcknowledgement(by: other, sent: echoed, received: heard)
                }
                log.syncIfBehind(beacon, isNew: isRecent, &out)
            }
        }
        if beacon.duplicate != nil || locking.claims.log.peers.duplicateWatch.hasNotice(of: other) {
            peers.updateDuplicateNotice(of: other, &out)
        }
        return true
    }

    private mutating func proveAlive(
        _ other: MemberID, _ instance: Instance, at heard: Moment, _ out: inout Outbox
    ) {
        if peers.proveAlive(other, instance, &out) { heardOf(other, at: heard, &out) }
    }

    private mutating func heardOf(_ other: MemberID, at heard: Moment, _ out: inout Outbox) {
        let changes = peers.hear(
            other, at: heard, isAtStake: peers.detector.hearsNobody && locking.isAtStake)
        locking.follow(changes, &out)
        guard changes.members.contains(other) else { return }
        locking.handleReturn(of: other, &out)
        // Earlier dials failed because the member was away.
        peers.redial(other, &out)
    }

    mutating func followPeerDown(_ changes: FailureDetector.Changes?, _ out: inout Outbox) {
        guard let changes else { return }
        locking.follow(changes, &out)
        log.recordPresenceChange()
    }

    /// Begins to sync over a link, once its peer has sent its hello and is known to be a member.
    mutating func completeGreeting(of id: LinkID, _ out: inout Outbox) {
        guard let link = peers.completeHandshake(of: id, &out), let hello = link.hello else {
            return
        }
        proveAlive(link.member, hello.instance, at: moment, &out)
        // The sync may bring her later actions, which must not overtake those that seemed expired.
        log.followClockLead(hello.wall?.lead(over: now.wall), of: link.member, &out)
        // A handshake proves that both directions work.
        peers.recordAcknowledgement(by: link.member, sent: link.since, received: moment)
        locking.mutableClaims.acknowledgeAgain(to: id, &out)
        peers.pruneLinks(after: id, to: link.member, &out)
        // The dialler knows whether the link will be kept, and so whether a sync is worthwhile.
        if hello.digestHint == log.digestHint {
            peers.recordSync(with: link.member)
        } else if link.isDialled, peers.linkTable.links[id]?.isEnding == false {
            log.requestSync(on: id, &out)
        }
        peers.dialSoon(&out)
    }

    // MARK: Connectivity

    mutating func updateConnectivity(_ out: inout Outbox) {
        if let changes = peers.followCompanions() { locking.follow(changes, &out) }
        if let changes = peers.updateConnectivity(isBehind: locking.claims.log.isBehindWithoutLink)
        {
            out.touched.formUnion(locking.claims.lockTable.contests.keys)
            locking.follow(changes, &out)
        }
        if peers.connectivity == .connected { log.clearLastKnown() }
        locking.mutableClaims.updateVerification(&out)
    }

    /// A machine that this one has linked must not count as a colleague only because its log is not
    /// known, as after a long absence.
    mutating func followLinkedMachines() {
        let linked = locking.sessionTable.ownDevices.filter {
            locking.claims.isSameEditor(member, $0) || log.replica.entry($0, .presence) == nil
        }
        peers.setLinkedMachines(linked)
    }

    /// Expires old evidence and requests new evidence. Runs at every tick.
    mutating func monitorConnectivity(_ out: inout Outbox) {
        followLinkedMachines()
        peers.expireEvidence()
        updateConnectivity(&out)
        let overdue = peers.beginChallenge()
        if !overdue.isEmpty { peers.challenge(overdue, beaconContent, &out) }
        peers.surveyNetworkIfDue(&out)
        peers.identifyNetworkIfDue(&out)
    }

    mutating func changeNetwork(_ out: inout Outbox) {
        guard let changes = peers.changeNetwork(&out) else { return }
        locking.mutableClaims.markClaimsUnverified()
        locking.follow(changes, &out)
    }

    /// Says goodbye before a suspend, so that peers do not mistake the silence for a partition. The
    /// node keeps its locks. Beacons repeat the goodbye until the machine has slept.
    mutating func announceSleep(_ out: inout Outbox) {
        peers.announceSleep()
        locking.prepareForSleep(&out)
        sendBeacon(&out)
        log.savePeerCache(&out)
    }

    // MARK: This member's key on another machine

    private mutating func supersedeDuplicate(_ out: inout Outbox) {
        guard peers.startsRenewal() else { return }
        locking.beginInstance(keeping: locking.claims.ownClaims, &out)
        sendBeacon(&out)
    }

    mutating func checkDuplicate(_ out: inout Outbox) {
        if node.uptime > roster.goneAfter { peers.takeRank() }
        supersedeDuplicate(&out)
        guard locking.claims.log.peers.hasDuplicateEnded else { return }
        if peers.isDuplicated(member) {
            peers.markDuplicateGone()
            supersedeDuplicate(&out)
            locking.mutableClaims.settle(locking.claims.ownClaims.map(\.article), &out)
            peers.updateDuplicateNotice(of: member, &out)
        }
        peers.forgetDuplicate()
    }
}
