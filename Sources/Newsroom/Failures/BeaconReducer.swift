internal import Replication

/// How beacons leave and come, and what follows when a member's status changes.
extension NewsroomState {
    /// Multicasts this member's sign of life, and sends it to whoever cannot hear that.
    mutating func sendBeacon(_ out: inout Outbox) {
        guard !isOutsider else { return }
        let beacon = makeBeacon(out.signing)
        out.add(.multicast(.beacons([beacon])))
        // Its first and last word are for all, and what only others may hear: that another machine
        // runs with this key.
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
            twin: cloneWatch.report, wall: now.wall, activity: workplace.activity(at: moment))
        detector.noteOwn(beacon, at: moment)
        return beacon
    }

    mutating func receive(
        _ beacons: [Beacon], from endpoint: Endpoint?, on source: LinkID?, ago: Span = .zero,
        _ out: inout Outbox
    ) {
        // What is that old shows nobody alive.
        guard ago <= roster.goneAfter else { return }
        var fresh: [Beacon] = []
        for beacon in beacons {
            if let source, linkTable.links[source]?.member == beacon.member,
                beacon.member != member, roster.includes(beacon.member),
                detector.peers[beacon.member]?.instance != beacon.instance
            {
                // A link cannot be replayed: a run that was renewed on it is alive.
                proveAlive(beacon.member, beacon.instance, at: moment, &out)
            }
            if beacon.member == member {
                meetTwin(beacon, from: endpoint, &out)
            } else if !roster.includes(beacon.member) {
                drop(.notAMember)
            } else if hear(beacon, from: endpoint, on: source, ago: ago, &out) {
                fresh.append(beacon)
            }
        }
        relay(fresh, except: source, ago: ago, &out)
    }

    /// Takes in one beacon; true if it is fresh and worth relaying.
    private mutating func hear(
        _ beacon: Beacon, from endpoint: Endpoint?, on source: LinkID?, ago: Span,
        _ out: inout Outbox
    ) -> Bool {
        if let endpoint {
            let address = Endpoint(host: endpoint.host, port: beacon.port)
            linkTable.addresses.learn(address, member: beacon.member, at: moment)
        }
        let isDirect = source.flatMap { linkTable.links[$0]?.member } == beacon.member
        var heard = moment - ago
        var isRecent = true
        let echoed = detector.echoes.newestOwnBeacon(
            echoedBy: beacon.echoes, since: moment - roster.goneAfter * 2)
        switch detector.sight(beacon, isDirect: isDirect, echoed: echoed, roster, at: moment) {
        case .outdated(let isNews):
            drop(.staleBeacon)
            return isNews
        case .unproven:
            // It raises nobody: a link may.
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
        let host = beacon.twin == nil ? nil : endpoint.flatMap(Self.host)
        let lead = lead(of: beacon, ago: ago)
        guard detector.take(beacon, lead: lead, host: host, over: source) else {
            drop(.staleBeacon)
            return false
        }
        hear(beacon.lamport, from: beacon.member, under: out.rules)
        takeRank()
        if beacon.isGoodbye {
            takeLeave(of: beacon.member, saysGoodbye: true, &out)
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
            // A clone, or an old disk put back: its own newer beacon tells it to go on above it.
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
        // What watchers know as orphaned is announced again: its holder is here.
        out.touched.formUnion(lastAnnounced.orphans(of: other))
        // Earlier dials failed because it was away: it need not wait out their pauses.
        linkTable.addresses.hasten(other, at: moment)
        dialSoon(&out)
    }

    /// A member is known not to run.
    mutating func takeLeave(of other: MemberID, saysGoodbye: Bool, _ out: inout Outbox) {
        monitor.acknowledgements.forget(other)
        follow(detector.takeLeave(of: other, roster, saysGoodbye: saysGoodbye, at: moment), &out)
        peerCache.notePresenceChange()
    }

    /// Has locks and lines looked at again that depend on who is here.
    mutating func follow(_ changes: FailureDetector.Changes, _ out: inout Outbox) {
        out.touchedMembers.formUnion(changes.members)
        if changes.areOfAll || !changes.members.isEmpty { peerCache.notePresenceChange() }
        if changes.areOfAll { out.touched.formUnion(lockTable.contests.keys) }
        guard !changes.lapsed.isEmpty else { return }
        // order-free: a set comes out
        for (article, contest) in lockTable.contests {
            if let holder = contest.lock?.claim.member, changes.lapsed.contains(holder) {
                out.touched.insert(article)
            }
        }
        // order-free: a set comes out
        for (article, wishes) in waitQueue.lines
        where changes.lapsed.contains(where: { wishes[$0] != nil }) {
            out.touched.insert(article)
        }
    }

    /// The links over which what came of `author` is passed on. What multicast brought, it brought
    /// to all but those who asked for the author's beacons; what came over a link goes to all.
    func relayLinks(of author: MemberID, from source: LinkID?) -> [LinkID] {
        source == nil ? feedLinks(of: author, except: nil) : linkTable.greeted(except: source)
    }

    private func feedLinks(of author: MemberID, except source: LinkID?) -> [LinkID] {
        guard let asked = detector.feeds[author] else { return [] }
        return linkTable.greeted(except: source).filter { asked[$0].map { $0 > moment } ?? false }
    }

    func links(towards member: MemberID, or others: [LinkID]) -> [LinkID] {
        linkTable.direct(to: member).map { [$0] } ?? others
    }

    func relayLinks(
        of author: MemberID, towards member: MemberID, from source: LinkID?
    ) -> [LinkID] {
        let others = relayLinks(of: author, from: source)
        return source == nil ? others : links(towards: member, or: others)
    }

    /// Passes fresh beacons on to the links that asked for them. A last word goes to all.
    private func relay(
        _ fresh: [Beacon], except source: LinkID?, ago: Span, _ out: inout Outbox
    ) {
        guard !linkTable.links.isEmpty else { return }
        for beacon in fresh {  // order-free: a list
            // The other machine with its key asks nobody for beacons of its own member.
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

    /// Answers with what is fresh of the members that are asked about.
    mutating func answer(
        _ wanted: [MemberID], follows: Bool, on link: LinkID, _ out: inout Outbox
    ) {
        let period = roster.beaconPeriod
        // Who is asked and does not know passes on what it learns before it is asked again.
        let until = moment + period * (follows ? NewsroomLimits.feedBeacons : 2)
        for other in wanted.prefix(NewsroomLimits.members) where roster.includes(other) {
            detector.feed(link, with: other, until: until)
            if other == member {
                out.send(.beacons([makeBeacon(out.signing)]), to: [link])
            } else if let beacon = detector.currentBeacon(of: other) {
                let ago = moment - (detector.peers[other]?.heard ?? moment)
                // Whoever misses it as long as the asker has nothing to tell yet.
                guard ago <= roster.quietAfter else { continue }
                out.send(.heardBeacons([beacon], ago: ago), to: [link])
            } else if detector.peers[other].map({ $0.status != .gone }) ?? false,
                let direct = linkTable.direct(to: other)
            {
                // It has greeted and not said more: its answer is passed on.
                out.send(.beaconRequest([other], follows: false), to: [direct])
            }
        }
    }

    /// Who is gone and has written something may be back: whoever brought it may have heard it.
    mutating func askAfter(_ entries: [NewsroomEntry], on source: LinkID?, _ out: inout Outbox) {
        // order-free: sorted
        let gone = Set(entries.map(\.member)).filter {
            detector.peers[$0]?.status ?? .gone == .gone
        }
        guard !gone.isEmpty else { return }
        let asked = source ?? linkTable.greeted().randomElement(using: &random)
        if let asked { out.send(.beaconRequest(gone.sorted(), follows: false), to: [asked]) }
    }
}
