package import Replication

/// What a beacon says about the layers above.
package struct BeaconContent {
    let version: Version
    let digestHint: UInt64
    let activity: Activity?

    package init(version: Version, digestHint: UInt64, activity: Activity?) {
        self.version = version
        self.digestHint = digestHint
        self.activity = activity
    }
}

/// Sends, relays and requests beacons.
extension PeerLayer {
    /// Multicasts this member's beacon, and sends it over links to peers that multicast misses.
    package mutating func sendBeacon(_ content: BeaconContent, _ out: inout Outbox) {
        guard !membership.isOutsider else { return }
        pathTable.countMulticast()
        let beacon = makeBeacon(content, out.signing)
        out.add(.multicast(.beacons([beacon])))
        // Every link gets the first beacon, a goodbye, and a report of a duplicate key, which the
        // other machine may be able to receive only through peers.
        let isForAll = beacon.counter == 1 || beacon.isGoodbye || beacon.duplicate != nil
        out.send(
            .beacons([beacon]),
            to: isForAll ? linkTable.greeted() : relayLinks(of: member, from: nil))
        beacons.plan(roster, at: moment, using: &membership.node.random)
    }

    mutating func makeBeacon(_ content: BeaconContent, _ signing: any Signing) -> Beacon {
        let beacon = signing.signBeacon(
            instance: node.instance, counter: beacons.count(), lamport: node.clock.now,
            version: content.version, digestHint: content.digestHint, port: node.port,
            isGoodbye: node.isStopping || monitor.sleepAnnounced != nil,
            echoes: detector.echoes.newest(since: moment - roster.goneAfter),
            duplicate: duplicateWatch.report, wall: now.wall, activity: content.activity,
            paths: pathReport)
        detector.recordOwn(beacon, at: moment)
        return beacon
    }

    /// Returns the links over which to relay a message from `author`. A multicast has reached all
    /// peers except those subscribed to the author's beacons. A message from a link goes to all.
    package func relayLinks(of author: MemberID, from source: LinkID?) -> [LinkID] {
        source == nil ? feedLinks(of: author, except: nil) : linkTable.greeted(except: source)
    }

    /// Returns the links over which to pass on an entry that has beaten its datagram: those of
    /// subscribers, and of peers that may have no link to the author.
    ///
    /// Ada has links to Grace and Linus, and Noor only to Grace. Grace passes Ada's claim on to
    /// Noor, but not to Linus, who has it from Ada.
    package func linksAwaitingDatagram(of author: MemberID, from source: LinkID) -> [LinkID] {
        let subscribed = feedLinks(of: author, except: source)
        return linkTable.greeted(except: source).filter { id in
            guard let peer = linkTable.links[id]?.member, peer != author else { return false }
            return subscribed.contains(id) || path(from: author, to: peer)?.isLinked != true
        }
    }

    private func feedLinks(of author: MemberID, except source: LinkID?) -> [LinkID] {
        guard let asked = detector.feeds[author] else { return [] }
        return linkTable.greeted(except: source).filter { asked[$0].map { $0 > moment } ?? false }
    }

    package func relayLinks(
        of author: MemberID, towards member: MemberID, from source: LinkID?
    ) -> [LinkID] {
        let others = relayLinks(of: author, from: source)
        return source == nil ? others : linkTable.links(towards: member, or: others)
    }

    /// Relays fresh beacons to the links that requested them. A goodbye goes to every link.
    package func relay(
        _ fresh: [Beacon], except source: LinkID?, ago: Span, _ out: inout Outbox
    ) {
        guard !linkTable.links.isEmpty else { return }
        for beacon in fresh {
            // The other machine with this key never requests beacons of its own member.
            let isForDuplicate = beacon.duplicate != nil
            let wanting =
                beacon.isGoodbye || isForDuplicate
                ? linkTable.greeted(except: source) : feedLinks(of: beacon.member, except: source)
            let targets = wanting.filter {
                isForDuplicate || linkTable.links[$0]?.member != beacon.member
            }
            out.send(
                ago > .zero ? .heardBeacons([beacon], ago: ago) : .beacons([beacon]), to: targets)
        }
    }

    /// Answers a beacon request with the fresh beacons of the requested members.
    package mutating func answer(
        _ wanted: [MemberID], follows: Bool, on link: LinkID, _ content: BeaconContent,
        _ out: inout Outbox
    ) {
        let period = roster.beaconPeriod
        // Even without `follows`, a beacon that arrives before the next request is relayed.
        let until = moment + period * (follows ? NewsroomLimits.feedBeacons : 2)
        for other in wanted.prefix(NewsroomLimits.members) where roster.includes(other) {
            if follows || !hasOnlyMissedBeacon(of: other, on: link) {
                detector.feed(link, with: other, until: until)
            }
            if other == member {
                out.send(.beacons([makeBeacon(content, out.signing)]), to: [link])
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

    /// Returns whether a link's peer hears a member by multicast, and this node has the beacon that
    /// the peer has missed. The answer is then all that it needs.
    private func hasOnlyMissedBeacon(of other: MemberID, on link: LinkID) -> Bool {
        let heard = other == member ? moment : detector.peers[other]?.heard
        guard let heard, moment - heard < roster.beaconPeriod,
            let peer = linkTable.links[link]?.member
        else { return false }
        return path(from: other, to: peer)?.kind == .multicast
    }

    /// Requests beacons of gone members that have written new entries. They may be back, and the
    /// peer that delivered the entries may have heard them.
    package mutating func probeGoneAuthors(
        _ entries: [NewsroomEntry], on source: LinkID?, _ out: inout Outbox
    ) {
        let gone = Set(entries.map(\.member)).filter {
            detector.peers[$0]?.status ?? .gone == .gone
        }
        guard !gone.isEmpty else { return }
        let asked = source ?? linkTable.greeted().randomElement(using: &membership.node.random)
        if let asked { out.send(.beaconRequest(gone.sorted(), follows: false), to: [asked]) }
    }

    /// Sends the next beacon early, so that a peer that has missed a datagram soon finds out.
    package mutating func hastenBeacon() { beacons.hasten(at: moment) }

    package mutating func cancelEarlyBeacon() { beacons.cancelHaste() }
}
