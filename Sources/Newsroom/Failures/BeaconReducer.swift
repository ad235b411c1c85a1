internal import Replication

/// Sends and receives beacons, and reacts to changes in a member's status.
extension NewsroomState {
    /// Multicasts this member's beacon, and sends it over links to peers that multicast misses.
    mutating func sendBeacon(_ out: inout Outbox) {
        guard !isOutsider else { return }
        pathTable.countMulticast()
        let beacon = makeBeacon(out.signing)
        out.add(.multicast(.beacons([beacon])))
        // Every link gets the first beacon, a goodbye, and a report of a duplicate key, which the
        // other machine may be able to receive only through peers.
        let isForAll = beacon.counter == 1 || beacon.isGoodbye || beacon.twin != nil
        out.send(
            .beacons([beacon]),
            to: isForAll ? linkTable.greeted() : relayLinks(of: member, from: nil))
        detector.scheduleBeacon(roster, at: moment, using: &random)
    }

    mutating func makeBeacon(_ signing: any Signing) -> Beacon {
        let beacon = signing.signBeacon(
            instance: instance, counter: detector.countBeacon(), lamport: clock.now,
            version: version, digestHint: digestHint, port: port,
            isGoodbye: isStopping || monitor.sleepAnnounced != nil,
            echoes: detector.echoes.newest(since: moment - roster.goneAfter),
            twin: cloneWatch.report, wall: now.wall, activity: sessionTable.activity(at: moment),
            paths: pathReport)
        detector.noteOwn(beacon, at: moment)
        return beacon
    }

    mutating func receive(
        _ beacons: [Beacon], from endpoint: Endpoint?, on source: LinkID?, ago: Span = .zero,
        _ out: inout Outbox
    ) {
        // A beacon this old does not prove that its member is alive.
        guard ago <= roster.goneAfter else { return }
        var fresh: [Beacon] = []
        for beacon in beacons {
            if let source, linkTable.links[source]?.member == beacon.member,
                beacon.member != member, roster.includes(beacon.member),
                detector.peers[beacon.member]?.instance != beacon.instance
            {
                // A link cannot be replayed, so a new instance that its peer sends on it is alive.
                proveAlive(beacon.member, beacon.instance, at: moment, &out)
            }
            if beacon.member == member {
                noteDuplicate(beacon, from: endpoint, on: source, &out)
            } else if !roster.includes(beacon.member) {
                drop(.notAMember)
            } else if hear(beacon, from: endpoint, on: source, ago: ago, &out) {
                fresh.append(beacon)
            }
        }
        relay(fresh, except: source, ago: ago, &out)
    }

    /// Handles one beacon. Returns true if it is fresh and should be relayed.
    private mutating func hear(
        _ beacon: Beacon, from endpoint: Endpoint?, on source: LinkID?, ago: Span,
        _ out: inout Outbox
    ) -> Bool {
        if let endpoint {
            let address = Endpoint(host: endpoint.host, port: beacon.port)
            linkTable.addresses.learn(address, member: beacon.member, at: moment)
        }
        pathTable.note(beacon, from: endpoint, gap: roster.goneAfter, at: moment)
        let isDirect = source.flatMap { linkTable.links[$0]?.member } == beacon.member
        var heard = moment - ago
        var isRecent = true
        let echoed = detector.echoes.newestOwnBeacon(
            echoedBy: beacon.echoes, since: moment - roster.goneAfter * 2)
        switch detector.classify(beacon, isDirect: isDirect, echoed: echoed, roster, at: moment) {
        case .outdated(let isNews):
            drop(.staleBeacon)
            return isNews
        case .unproven:
            // The beacon may be a replay, so dial the member: a link can prove it alive.
            drop(.unprovenBeacon)
            if !beacon.isGoodbye { monitor.noteUnprovenBeacon(at: moment) }
            linkTable.addresses.hasten(beacon.member, at: moment)
            dialSoon(&out)
            return false
        case .newRun(let signed):
            heard = min(heard, signed)
            proveAlive(beacon.member, beacon.instance, at: signed, &out)
        case .newestRun(let isKnownRecent): isRecent = isKnownRecent
        }
        let host = beacon.twin == nil ? nil : endpoint?.reportedHost
        let lead = beacon.clockLead(over: now.wall, ago: ago)
        guard detector.take(beacon, lead: lead, host: host, over: source) else {
            drop(.staleBeacon)
            return false
        }
        advanceClock(beacon.lamport, from: beacon.member, under: out.common)
        takeRank()
        if beacon.isGoodbye {
            markDown(of: beacon.member, saysGoodbye: true, &out)
        } else {
            heardOf(beacon.member, at: heard, &out)
            if let echoed { noteAcknowledgement(by: beacon.member, sent: echoed, received: heard) }
            syncIfBehind(beacon, isNew: isRecent, &out)
        }
        if beacon.twin != nil || cloneWatch.hasNotice(of: beacon.member) {
            noteClone(of: beacon.member, &out)
        }
        return true
    }

    mutating func proveAlive(
        _ other: MemberID, _ instance: Instance, at heard: Moment, _ out: inout Outbox
    ) {
        switch detector.proveAlive(other, instance) {
        case .counts: heardOf(other, at: heard, &out)
        case .isOutdated(let newer):
            drop(.staleBeacon)
            // This is a clone or a restored disk. Its own newer beacon makes it start a higher
            // instance.
            guard let newer else { return }
            out.send(
                .beacons([newer]),
                to: linkTable.greeted().filter { linkTable.links[$0]?.member == other })
        }
    }

    private mutating func heardOf(_ other: MemberID, at heard: Moment, _ out: inout Outbox) {
        let isAtStake = detector.hearsNobody && self.isAtStake
        let changes = detector.hear(other, at: heard, roster, isAtStake: isAtStake, now: now)
        follow(changes, &out)
        monitor.hear(other, at: heard, isArrival: changes.members.contains(other))
        guard changes.members.contains(other) else { return }
        format1Peers.remove(other)
        acknowledgeReturn(of: other, &out)
        // The holder is back, so its locks that were announced as orphaned are announced again.
        out.touched.formUnion(lastAnnounced.orphans(of: other))
        // Earlier dials failed because the member was away, so skip their backoff.
        linkTable.addresses.hasten(other, at: moment)
        dialSoon(&out)
    }

    /// Marks a member as known not to be running.
    mutating func markDown(of other: MemberID, saysGoodbye: Bool, _ out: inout Outbox) {
        monitor.acknowledgements.forget(other)
        if saysGoodbye { recentCrashes[other] = nil }
        follow(detector.markDown(of: other, roster, saysGoodbye: saysGoodbye, at: moment), &out)
        peerCache.notePresenceChange()
    }

    /// Marks the locks and lines that depend on these liveness changes for re-evaluation.
    mutating func follow(_ changes: FailureDetector.Changes, _ out: inout Outbox) {
        out.touchedMembers.formUnion(changes.members)
        if changes.affectsAllLocks || !changes.members.isEmpty { peerCache.notePresenceChange() }
        if changes.affectsAllLocks { out.touched.formUnion(lockTable.contests.keys) }
        guard !changes.lapsed.isEmpty else { return }
        // order-free: the result is a set
        for (article, contest) in lockTable.contests {
            if let holder = contest.lock?.claim.member, changes.lapsed.contains(holder) {
                out.touched.insert(article)
            }
        }
        // order-free: the result is a set
        for (article, wishes) in waitQueue.lines
        where changes.lapsed.contains(where: { wishes[$0] != nil }) {
            out.touched.insert(article)
        }
    }

    /// Returns the links over which to relay a message from `author`. A multicast has reached all
    /// peers except those subscribed to the author's beacons. A message from a link goes to all.
    func relayLinks(of author: MemberID, from source: LinkID?) -> [LinkID] {
        source == nil ? feedLinks(of: author, except: nil) : linkTable.greeted(except: source)
    }

    private func feedLinks(of author: MemberID, except source: LinkID?) -> [LinkID] {
        guard let asked = detector.feeds[author] else { return [] }
        return linkTable.greeted(except: source).filter { asked[$0].map { $0 > moment } ?? false }
    }

    func relayLinks(
        of author: MemberID, towards member: MemberID, from source: LinkID?
    ) -> [LinkID] {
        let others = relayLinks(of: author, from: source)
        return source == nil ? others : linkTable.links(towards: member, or: others)
    }

    /// Relays fresh beacons to the links that requested them. A goodbye goes to every link.
    private func relay(
        _ fresh: [Beacon], except source: LinkID?, ago: Span, _ out: inout Outbox
    ) {
        guard !linkTable.links.isEmpty else { return }
        for beacon in fresh {  // order-free: a list
            // The other machine with this key never requests beacons of its own member.
            let isForTwin = beacon.twin != nil
            let wanting =
                beacon.isGoodbye || isForTwin
                ? linkTable.greeted(except: source) : feedLinks(of: beacon.member, except: source)
            let targets = wanting.filter {
                isForTwin || linkTable.links[$0]?.member != beacon.member
            }
            out.send(
                ago > .zero ? .heardBeacons([beacon], ago: ago) : .beacons([beacon]), to: targets)
        }
    }

    /// Answers a beacon request with the fresh beacons of the requested members.
    mutating func answer(
        _ wanted: [MemberID], follows: Bool, on link: LinkID, _ out: inout Outbox
    ) {
        let period = roster.beaconPeriod
        // Even without `follows`, a beacon that arrives before the next request is relayed.
        let until = moment + period * (follows ? NewsroomLimits.feedBeacons : 2)
        for other in wanted.prefix(NewsroomLimits.members) where roster.includes(other) {
            detector.feed(link, with: other, until: until)
            if other == member {
                out.send(.beacons([makeBeacon(out.signing)]), to: [link])
            } else if let beacon = detector.currentBeacon(of: other) {
                let ago = moment - (detector.peers[other]?.heard ?? moment)
                // This node has missed the member for as long as the requester, so it has no answer
                // yet.
                guard ago <= roster.quietAfter else { continue }
                out.send(.heardBeacons([beacon], ago: ago), to: [link])
            } else if detector.peers[other].map({ $0.status != .gone }) ?? false,
                let direct = linkTable.direct(to: other)
            {
                // The member has sent a hello but no beacon. Request one, and relay the answer.
                out.send(.beaconRequest([other], follows: false), to: [direct])
            }
        }
    }

    /// Requests beacons of gone members that have written new entries. They may be back, and the
    /// peer that delivered the entries may have heard them.
    mutating func probeGoneAuthors(
        _ entries: [NewsroomEntry], on source: LinkID?, _ out: inout Outbox
    ) {
        // order-free: sorted
        let gone = Set(entries.map(\.member)).filter {
            detector.peers[$0]?.status ?? .gone == .gone
        }
        guard !gone.isEmpty else { return }
        let asked = source ?? linkTable.greeted().randomElement(using: &random)
        if let asked { out.send(.beaconRequest(gone.sorted(), follows: false), to: [asked]) }
    }
}
