public import Replication

/// The other instances of this member's key: remains of old runs, or daemons on duplicated
/// machines.
///
/// A restored disk or a quick restart leaves instances that peers still mention, but that are not
/// alive. A beacon with this key proves that its instance runs concurrently if it echoes a beacon
/// signed after this run started (`EchoLog`). The proof needs no clock, and a replay cannot fake
/// it.
package struct DuplicateIdentity: Hashable, Sendable {
    /// The machine that acts for the member, as far as this node knows.
    struct Speaker: Hashable, Sendable {
        let rank: Instance
        let heard: Moment
    }

    /// The newest known instance.
    package internal(set) var run: Instance
    /// When that instance was first seen.
    var since: Moment
    package internal(set) var version = Version.zero
    /// When another instance last proved that it runs concurrently; nil if none has.
    var heard: Moment?
    /// The lowest-ranked of the other machines.
    var speaker: Speaker?
    var host: Text?

    var isAlive: Bool { heard != nil }
}

/// Handles one key on two machines, which no node can tell apart. Until one of them is gone, the
/// member's locks are unverified and it cannot claim. The machine that ran first acts for both, so
/// that other members see no change in its locks. The second yields, and peers ignore its writes.
extension PeerLayer {
    /// Returns whether a member's key is in use on two machines.
    public func isDuplicated(_ other: MemberID) -> Bool {
        other == member
            ? duplicateWatch.duplicate?.isAlive == true
            : detector.currentBeacon(of: other)?.duplicate?.isAlive == true
    }

    /// Returns the known hosts that use a member's key. For this member, it is only the other host.
    public func hosts(ofDuplicated other: MemberID) -> [String] {
        guard other != member else {
            return [duplicateWatch.duplicate?.host].compactMap { $0?.description }
        }
        let linked = linkTable.direct(to: other).flatMap { linkTable.links[$0]?.endpoint.host }
        let hosts = [
            detector.peers[other]?.host ?? linked,
            detector.currentBeacon(of: other)?.duplicate?.host?.description,
        ]
        return Set(hosts.compactMap(\.self)).sorted()
    }

    /// Assigns this daemon's rank among the machines with this key, now that peers can hear it.
    package mutating func takeRank() {
        duplicateWatch.takeRank(node.instance, &membership.node.clock)
    }

    /// Notifies admins and both machines, once, that a member's key is in use on two machines. The
    /// notice is removed when the duplicate is gone and the notice has been seen.
    package mutating func updateDuplicateNotice(of other: MemberID, _ out: inout Outbox) {
        guard isDuplicated(other) else { return duplicateWatch.endNotice(of: other) }
        guard !duplicateWatch.hasNotice(of: other), other == member || membership.isAdmin else {
            return
        }
        let notice = DuplicateNotice(
            id: StampID(lamport: node.clock.tick(), member: other), at: now.wall)
        duplicateWatch.add(notice)
        out.add(.notify(.cloned(notice)))
    }

    /// Takes a beacon that this member's key has signed. Returns whether two machines use the key.
    package mutating func handleDuplicate(
        _ beacon: Beacon, from endpoint: Endpoint?, on source: LinkID?, _ content: BeaconContent,
        _ out: inout Outbox
    ) -> Bool {
        guard !node.isStopping, !duplicateWatch.isOwn(beacon.instance) else { return false }
        node.advanceClock(beacon.lamport, from: member)
        takeRank()
        let isUnseen = !detector.echoes.holds(beacon.mark)
        let date = detector.logDuplicateBeacon(
            beacon, since: max(node.started, moment - roster.goneAfter))
        handleDuplicate(beacon.instance, content, &out)
        let isNews = duplicateWatch.hear(
            beacon, signedAfter: date, host: endpoint?.reportedHost,
            goneAfter: roster.goneAfter, at: moment)
        if isNews {
            sendBeacon(content, &out)
            updateDuplicateNotice(of: member, &out)
        }
        // A colleague that is linked only to this machine ignores its older instance.
        if isUnseen, date != nil, source != nil, duplicateWatch.isSilent {
            out.send(.beacons([beacon]), to: linkTable.greeted(except: source))
        }
        return isDuplicated(member)
    }

    /// Records that another instance of this member's key exists or existed.
    package mutating func handleDuplicate(
        _ run: Instance, _ content: BeaconContent, _ out: inout Outbox
    ) {
        node.advanceClock(run.start, from: member)
        // Report the instance immediately. If it is alive, it will answer.
        if !node.isStopping && duplicateWatch.meet(run, at: moment) { sendBeacon(content, &out) }
    }

    /// Returns whether this daemon must now start an instance above that of the duplicate.
    package mutating func startsRenewal() -> Bool {
        duplicateWatch.startRenewal(
            of: node.instance, answerTime: roster.duplicateAnswerTime, at: moment)
    }

    package var hasDuplicateEnded: Bool {
        duplicateWatch.hasDuplicateEnded(
            listeningSince: detector.listeningSince, goneAfter: roster.goneAfter, at: moment)
    }

    package mutating func markDuplicateGone() {
        duplicateWatch.markDuplicateGone(answerTime: roster.duplicateAnswerTime, at: moment)
    }

    package mutating func forgetDuplicate() { duplicateWatch.forgetDuplicate(below: node.instance) }

    /// Marks the notice of a duplicate key as seen. Returns false if there is none with this id.
    package mutating func markDuplicateSeen(_ id: StampID, _ out: inout Outbox) {
        if duplicateWatch.see(id) { updateDuplicateNotice(of: id.member, &out) }
    }
}

extension Roster {
    /// The longest time that a live instance of this member's key takes to answer.
    fileprivate var duplicateAnswerTime: Span {
        beaconPeriod * NewsroomLimits.duplicateAnswerBeacons
    }
}

extension Endpoint {
    /// Returns a beacon's source host, or nil if it is link-local and so useless to other machines.
    var reportedHost: Text? {
        host.hasPrefix("fe80:")
            ? nil : try? Text(host, limit: NewsroomLimits.hostBytes)
    }
}
