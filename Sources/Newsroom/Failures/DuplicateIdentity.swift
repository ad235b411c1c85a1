public import Replication

/// A beacon's report of another daemon that uses the same key.
public struct DuplicateIdentityReport: Hashable, Sendable, Codable {
    /// The other daemon's newest instance that the sender knows of.
    public let run: Instance
    /// The sender's rank. Of two daemons, the one with the lower rank acts for the member.
    public let rank: Instance
    /// Whether the other daemon has proved that it runs concurrently with the sender. If not, its
    /// instance may have ended long ago.
    public let isAlive: Bool
    /// The other daemon's host; nil if its beacons arrive only through relays.
    public let host: Text?

    /// Creates a report.
    public init(run: Instance, rank: Instance, isAlive: Bool, host: Text?) {
        self.run = run
        self.rank = rank
        self.isAlive = isAlive
        self.host = host
    }
}

/// The other instances of this member's key: remains of old runs, or daemons on cloned machines.
///
/// A restored disk or a quick restart leaves instances that peers still mention, but that are not
/// alive. A beacon with this key proves that its instance runs concurrently if it echoes a beacon
/// signed after this run started (`EchoLog`). The proof needs no clock, and a replay cannot fake
/// it.
struct DuplicateIdentity: Hashable, Sendable {
    /// The machine that acts for the member, as far as this node knows.
    struct Speaker: Hashable, Sendable {
        let rank: Instance
        let heard: Moment
    }

    /// The newest known instance.
    var run: Instance
    /// When that instance was first seen.
    var since: Moment
    var version = Version.zero
    /// When another instance last proved that it runs concurrently; nil if none has.
    var heard: Moment?
    /// The lowest-ranked of the other machines.
    var speaker: Speaker?
    var host: Text?

    var isAlive: Bool { heard != nil }
}

/// A notice that a member's key is in use on two machines.
public struct CloneNotice: Hashable, Sendable {
    /// The notice's id. Its member is the duplicated key.
    public let id: StampID
    /// When the duplicate was detected, by this machine's clock.
    public let at: WallTime
    var isSeen = false
}

/// Handles one key on two machines, which no node can tell apart. Until one of them is gone, the
/// member's locks are unverified and it cannot claim. The machine that ran first acts for both, so
/// that other members see no change in its locks. The second yields, and peers ignore its writes.
extension NewsroomState {
    /// Returns whether a member's key is in use on two machines.
    public func isCloned(_ other: MemberID) -> Bool {
        other == member
            ? cloneWatch.twin?.isAlive == true
            : detector.currentBeacon(of: other)?.twin?.isAlive == true
    }

    /// Returns the known hosts that use a member's key. For this member, it is only the other host.
    public func hosts(ofCloned other: MemberID) -> [String] {
        guard other != member else { return [cloneWatch.twin?.host].compactMap { $0?.description } }
        let linked = linkTable.direct(to: other).flatMap { linkTable.links[$0]?.endpoint.host }
        let hosts = [
            detector.peers[other]?.host ?? linked,
            detector.currentBeacon(of: other)?.twin?.host?.description,
        ]
        return Set(hosts.compactMap(\.self)).sorted()
    }

    /// Assigns this daemon's rank among the machines with this key, now that peers can hear it.
    mutating func takeRank() { cloneWatch.takeRank(instance, &clock) }

    mutating func noteDuplicate(
        _ beacon: Beacon, from endpoint: Endpoint?, on source: LinkID?, _ out: inout Outbox
    ) {
        guard !isStopping, !cloneWatch.isOwn(beacon.instance) else { return }
        advanceClock(beacon.lamport, from: member, under: out.common)
        takeRank()
        let isUnseen = !detector.echoes.holds(beacon.mark)
        let date = detector.logDuplicateBeacon(
            beacon, since: max(started, moment - roster.goneAfter))
        noteDuplicate(beacon.instance, &out)
        let isNews = cloneWatch.hear(
            beacon, signedAfter: date, host: endpoint?.reportedHost,
            goneAfter: roster.goneAfter, at: moment)
        if isNews {
            sendBeacon(&out)
            noteClone(of: member, &out)
        }
        // A colleague that is linked only to this machine ignores its older instance.
        if isUnseen, date != nil, source != nil, cloneWatch.isYielding {
            out.send(.beacons([beacon]), to: linkTable.greeted(except: source))
        }
        if isCloned(member) { supersedeDuplicate(&out) }
    }

    /// Records that another instance of this member's key exists or existed.
    mutating func noteDuplicate(_ run: Instance, _ out: inout Outbox) {
        advanceClock(run.start, from: member, under: out.common)
        // Report the instance immediately. If it is alive, it will answer.
        if !isStopping && cloneWatch.meet(run, at: moment) { sendBeacon(&out) }
    }

    private mutating func supersedeDuplicate(_ out: inout Outbox) {
        guard
            cloneWatch.startRenewal(
                of: instance, answerTime: roster.duplicateAnswerTime, at: moment)
        else { return }
        beginInstance(keeping: ownClaims, &out)
        sendBeacon(&out)
    }

    mutating func checkDuplicate(_ out: inout Outbox) {
        if moment - started > roster.goneAfter { takeRank() }
        supersedeDuplicate(&out)
        guard
            cloneWatch.hasDuplicateEnded(
                listeningSince: detector.listeningSince, goneAfter: roster.goneAfter, at: moment)
        else { return }
        if isCloned(member) {
            cloneWatch.markDuplicateGone(answerTime: roster.duplicateAnswerTime, at: moment)
            supersedeDuplicate(&out)
            settle(ownClaims.map(\.article), &out)
            noteClone(of: member, &out)
        }
        cloneWatch.forgetDuplicate(below: instance)
    }

    /// Notifies admins and both machines, once, that a member's key is in use on two machines. The
    /// notice is removed when the duplicate is gone and the notice has been seen.
    mutating func noteClone(of other: MemberID, _ out: inout Outbox) {
        guard isCloned(other) else { return cloneWatch.endClone(of: other) }
        guard !cloneWatch.hasNotice(of: other), other == member || isAdmin else { return }
        let notice = CloneNotice(id: StampID(lamport: clock.tick(), member: other), at: now.wall)
        cloneWatch.add(notice)
        out.add(.notify(.cloned(notice)))
    }
}

extension Roster {
    /// The longest time that a live instance of this member's key takes to answer.
    fileprivate var duplicateAnswerTime: Span { beaconPeriod * NewsroomLimits.twinAnswerBeacons }
}

extension Endpoint {
    /// Returns a beacon's source host, or nil if it is link-local and so useless to other machines.
    var reportedHost: Text? {
        host.hasPrefix("fe80:")
            ? nil : try? Text(host, limit: NewsroomLimits.hostBytes)
    }
}
