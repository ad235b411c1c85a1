public import Replication

/// This node's view of which members are present.
///
/// A member is quiet once a few of its beacons are missing, and gone after a longer silence on
/// every path. Its locks are orphaned when it has been gone for the grace period. A silent member
/// is probed first, as in SWIM (Das, Gupta and Motivala, DSN 2002; `requests`). A node that hears
/// nobody declares nobody gone.
public struct FailureDetector: Hashable, Sendable {
    /// This member, which is always here.
    let member: MemberID
    /// The observed state of the other members.
    public var peers: [MemberID: Peer] { _read { yield watch.peers } }
    /// The peers, and the deadlines for scanning them.
    private(set) var watch = PeerWatch()
    /// Each member's last accepted beacon. It belongs to the instance that was last proved alive,
    /// or to an earlier one until that instance's first beacon arrives.
    package private(set) var newestBeacons: [MemberID: Beacon] = [:]
    /// For a key on several machines, the highest relayed beacon counter of each older instance.
    private(set) var duplicateCounters: [MemberID: [Instance: UInt64]] = [:]
    /// The seats on this machine. They are heard whatever the network does, so they are no evidence
    /// about it, or about the other members.
    package private(set) var ownSeats: Set<MemberID> = []
    /// The peers that stay audible when the way to the colleagues fails.
    private(set) var companions: Set<MemberID> = []
    /// Whether no colleague is heard and the node could count as alone, so that the companions
    /// count like colleagues.
    private(set) var reliesOnCompanions = false
    /// Whether no peer is heard that shows anything about the office, although some may be running.
    public private(set) var hearsNobody = false
    /// Whether the network has changed since a colleague was last heard. Members that had left may
    /// then be back, out of this node's reach.
    package private(set) var hasNetworkChanged = false
    /// The time from which silence is measured: the start, or the last time contact was regained.
    package private(set) var listeningSince: Moment
    /// The end of the listening period after a suspend, during which peers may have returned.
    private var listensUntil = Moment.distantPast
    private(set) var echoes = EchoLog()
    /// When peers were last asked about absent members.
    private(set) var lastRound: Moment
    /// For each member, until when each link is subscribed to its beacons and other messages.
    private(set) var feeds: [MemberID: [LinkID: Moment]] = [:]
    /// The members that have been gone for the grace period. Their locks are orphaned.
    public private(set) var lapsed: Set<MemberID> = []
    /// Whether this member's claims have been checked against a peer's state since the start.
    public private(set) var isVerified = false
    /// Whether this run has completed a sync with a peer.
    package private(set) var hasSynced = false
    /// Whether a sync has completed since this node last heard nobody or was heard by nobody.
    private(set) var isSynced = false
    /// Whether this run knows which members are here and what they hold. It is false at startup.
    public private(set) var isCaughtUp = false

    init(of member: MemberID, at moment: Moment) {
        self.member = member
        listeningSince = moment
        lastRound = moment
    }

    mutating func recordOwn(_ beacon: Beacon, at now: Moment) {
        echoes.recordOwn(beacon.mark, at: now)
    }

    // MARK: Receiving

    /// Classifies a beacon by its instance, and logs it for echoes. A direct beacon counts as
    /// signed now.
    ///
    /// - Parameter echoed: the send time of this node's newest beacon that this one echoes.
    mutating func classify(
        _ beacon: Beacon, isDirect: Bool, echoed: Moment?, _ roster: Roster, at now: Moment
    ) -> BeaconClassification {
        let signed = isDirect ? now : echoes.date(of: beacon.echoes, since: now - roster.goneAfter)
        let known = peers[beacon.member]?.instance
        if let known, beacon.instance < known {
            guard isNewForDuplicate(beacon) else { return .outdated(isNews: false) }
            duplicateCounters[beacon.member, default: [:]][beacon.instance] = beacon.counter
            // Echo it like any other beacon, or its sender could never tell which beacons are
            // recent.
            echoes.record(beacon.mark, notBefore: signed)
            return .outdated(isNews: true)
        }
        echoes.record(beacon.mark, notBefore: signed, echoed: echoed)
        if beacon.instance == known { return .newestRun(isRecent: signed != nil) }
        if let signed { return .newRun(signed) }
        watch.update(beacon.member) { $0.unproven = max($0.unproven ?? .lowest, beacon.instance) }
        return .unproven
    }

    /// A member that is gone stays gone, because the beacon may be a replay. Its grace period
    /// restarts, because it may also be working behind a partition that has healed one way.
    mutating func recordUnprovenBeacon(of other: MemberID, at heard: Moment, _ roster: Roster) {
        watch.update(other) { peer in
            peer.unprovenAt = max(peer.unprovenAt, heard)
            peer.goneSince = peer.goneSince.map { max($0, heard + roster.goneAfter) }
        }
    }

    /// Logs a beacon from another instance of this key for echoes. Returns its earliest signing
    /// time, if that is known and after `start`.
    mutating func logDuplicateBeacon(_ beacon: Beacon, since start: Moment) -> Moment? {
        let signed = echoes.date(of: beacon.echoes, since: start)
        echoes.record(beacon.mark, notBefore: signed)
        return signed
    }

    /// Accepts a beacon of a member's newest instance. Returns false unless its counter is new.
    mutating func take(
        _ beacon: Beacon, lead: Span?, host: Text?, over link: LinkID?, at now: Moment
    ) -> Bool {
        guard beacon.counter > peers[beacon.member]?.counter ?? 0 else {
            // On Wi-Fi, a subscriber gets the link's copy first, although multicast works.
            if link == nil { watch.update(beacon.member) { $0.feed.heardByMulticast = now } }
            // The first copy came over a link, or from an address that no other machine can use.
            if let host, beacon == newestBeacons[beacon.member] {
                watch.update(beacon.member) { $0.host = $0.host ?? host.description }
            }
            return false
        }
        newestBeacons[beacon.member] = beacon
        watch.update(beacon.member) { peer in
            peer.counter = beacon.counter
            peer.clockLead = lead
            peer.host = host?.description ?? peer.host
            if let link {
                peer.feed.link = link
            } else {
                peer.feed.heardByMulticast = now
            }
        }
        return true
    }

    /// Records that a link or an echo has proved this instance of a member alive.
    mutating func proveAlive(_ other: MemberID, _ instance: Instance) -> ProofOfLife {
        var peer = peers[other] ?? Peer()
        // With two members, the peer stays quiet, because a node that hears nobody marks nobody
        // gone.
        if !canHear(other) { forgetUnheardRun(of: other, &peer) }
        if let known = peer.instance, instance < known {
            let newest = newestBeacons[other]
            return .isOutdated(by: newest?.instance == known ? newest : nil)
        }
        if peer.instance != instance {
            peer.counter = 0
            duplicateCounters[other] = nil
            // The new instance may run on another machine.
            peer.host = nil
        }
        peer.instance = instance
        if let unproven = peer.unproven, unproven <= instance { peer.unproven = nil }
        watch.update(other) { $0 = peer }
        return .counts
    }

    mutating func hear(
        _ other: MemberID, at heard: Moment, _ roster: Roster, isAtStake: Bool, now: Time
    ) -> Changes {
        var changes = Changes()
        if isColleague(other) {
            if hearsNobody { regainContact(isAtStake: isAtStake, at: now.monotonic, &changes) }
            hasNetworkChanged = false
            reliesOnCompanions = false
        }
        let wasHere = watch.update(other) { peer in
            defer { peer.status = .here }
            peer.heard = max(peer.heard ?? heard, heard)
            peer.heardWall = now.wall
            peer.isDown = false
            peer.isSuspect = false
            peer.hasClosedLink = false
            peer.goneSince = nil
            return peer.status == .here
        }
        if !wasHere { changes.members.insert(other) }
        if lapsed.contains(other) { updateLapsed(roster, at: now.monotonic, &changes) }
        return changes
    }

    mutating func suspect(_ other: MemberID, hasClosedLink: Bool) {
        watch.update(other) { peer in
            peer.isSuspect = true
            peer.hasClosedLink = hasClosedLink
            if peer.status == .here { peer.status = .quiet }
        }
    }

    /// Records whether this node lacks entries of a member to which it has no link.
    mutating func mark(_ other: MemberID, isMissed: Bool, at now: Moment) {
        watch.update(other) { $0.behindSince = isMissed ? $0.behindSince ?? now : nil }
    }

    mutating func forgetOutsiders(_ roster: Roster) -> [MemberID] {
        let outsiders = peers.keys.filter { !roster.includes($0) }.sorted()
        for other in outsiders {
            watch.forget(other)
            newestBeacons[other] = nil
            duplicateCounters[other] = nil
            lapsed.remove(other)
        }
        return outsiders
    }

    // MARK: Timeouts

    /// Updates the peers' statuses if a deadline has passed.
    mutating func updateStatuses(_ roster: Roster, at now: Moment) -> Changes {
        var changes = Changes()
        if watch.isDue(.judging, at: now) {
            markSilentPeers(roster, at: now, &changes)
            let next = roster.orderedIDs.compactMap { statusDeadline(of: $0, roster, at: now) }
                .min()
            postponeScan(.judging, until: next ?? .never)
        }
        updateVerified(roster, at: now)
        return changes
    }

    /// Records a network change. The last editor in the office may keep working because the others
    /// are known to be gone, but only on the same network. See Architecture.md, Failure detection.
    mutating func changeNetwork(_ roster: Roster, at now: Moment) -> Changes {
        hasNetworkChanged = true
        watch.scheduleScan(for: .judging)
        return updateStatuses(roster, at: now)
    }

    /// Marks a member as known not to be running: it said goodbye, or it crashed.
    mutating func markDown(
        of other: MemberID, _ roster: Roster, saysGoodbye: Bool, at now: Moment
    ) -> Changes {
        var changes = Changes()
        if saysGoodbye, isColleague(other) { hasNetworkChanged = false }
        watch.update(other) {
            $0.isDown = true
            $0.hasClosedLink = false
        }
        setGone(other, since: now, &changes)
        updateVerified(roster, at: now)
        return changes
    }

    mutating func doubtCrash(of other: MemberID) { watch.update(other) { $0.doubtCrash() } }

    mutating func setQuiet(_ other: MemberID, _ changes: inout Changes) {
        watch.update(other) { $0.status = .quiet }
        changes.members.insert(other)
    }

    mutating func setGone(_ other: MemberID, since: Moment, _ changes: inout Changes) {
        var peer = peers[other] ?? Peer()
        if peer.status != .gone { changes.members.insert(other) }
        peer.status = .gone
        peer.goneSince = peer.goneSince ?? since
        forgetUnheardRun(of: other, &peer)
        watch.update(other) { $0 = peer }
    }

    /// Updates the set of members that have been gone for the grace period, whose locks are
    /// orphaned.
    mutating func updateLapsed(_ roster: Roster, at now: Moment, _ changes: inout Changes) {
        let before = lapsed
        lapsed = Set(
            roster.orderedIDs.filter { other in
                peers[other]?.goneSince.map { now - $0 >= NewsroomLimits.orphanGrace } ?? false
            })
        changes.lapsed.formUnion(lapsed.symmetricDifference(before))
    }

    // MARK: Losing contact

    /// Records that no peer is heard. Present members become quiet, as they may still be running.
    mutating func loseContact(_ roster: Roster, _ changes: inout Changes) {
        guard !hearsNobody else { return }
        hearsNobody = true
        watch.scheduleScan()
        for other in roster.orderedIDs where peers[other]?.status == .here && !canHear(other) {
            watch.update(other) { $0.status = .quiet }
        }
        changes.affectsAllLocks = true
    }

    private mutating func regainContact(isAtStake: Bool, at now: Moment, _ changes: inout Changes) {
        hearsNobody = false
        isSynced = false
        // Every peer gets a full grace period, because the fault was this node's. Members that were
        // gone may have returned in the meantime.
        listeningSince = now
        // A peer may have claimed this member's articles. A sync will show that.
        isVerified = isVerified && !isAtStake
        watch.scheduleScan()
        for other in peers.keys.sorted() {
            watch.update(other) {
                $0.goneSince = nil
                $0.isDown = false
            }
        }
        lapsed = []
        changes.affectsAllLocks = true
    }

    mutating func setCompanions(_ members: Set<MemberID>) {
        guard members != companions else { return }
        companions = members
        if members.isEmpty { reliesOnCompanions = false }
        watch.scheduleScan()
    }

    /// Sets whether the companions count like colleagues. If they do, hearing one restores contact.
    mutating func relyOnCompanions(_ relies: Bool, at now: Moment) -> Changes {
        var changes = Changes()
        if exchange(&reliesOnCompanions, with: relies) != relies {
            watch.scheduleScan(for: .judging)
        }
        if relies, hearsNobody, companions.contains(where: isHere) {
            hearsNobody = false
            listeningSince = now
            watch.scheduleScan()
            changes.affectsAllLocks = true
        }
        return changes
    }

    /// Handles the end of a suspend. Every peer's status is unknown until a peer is heard.
    mutating func wake(_ roster: Roster, isAtStake: Bool, at now: Moment) -> Changes {
        var changes = Changes()
        listensUntil = now + NewsroomLimits.orphanGrace
        guard roster.hasPeers(of: member) else { return changes }
        isVerified = isVerified && !isAtStake
        hasNetworkChanged = true
        isSynced = false
        loseContact(roster, &changes)
        return changes
    }

    /// Starts a run with no knowledge of the network or of which peers are present.
    mutating func beginListening(_ roster: Roster) {
        hearsNobody = roster.hasPeers(of: member)
        hasNetworkChanged = hearsNobody
    }

    /// Restores the last run's record of a peer. It applies only until a peer is heard.
    mutating func restore(_ seen: LastSeen, at now: Moment) {
        watch.update(seen.member) {
            $0.heardWall = seen.at
            $0.goneSince = seen.hasLeft ? now : nil
        }
    }

    /// Shows quiet peers as gone, for a node that is alone. This does not orphan their locks.
    mutating func showSilentPeersAsGone(_ roster: Roster) -> Changes {
        let silent = roster.orderedIDs.filter { peers[$0]?.status == .quiet }
        for other in silent { watch.update(other) { $0.status = .gone } }
        return Changes(members: Set(silent))
    }

    // MARK: Own claims

    package func hasListened(at now: Moment) -> Bool {
        now - listeningSince >= NewsroomLimits.orphanGrace && now >= listensUntil
    }

    /// Marks this member's claims as verified if every peer is down, so that no sync is possible.
    private mutating func updateVerified(_ roster: Roster, at now: Moment) {
        guard !isVerified, now >= listensUntil else { return }
        isVerified = roster.orderedIDs.allSatisfy {
            $0 == member || peers[$0]?.isDown == true || roster.isSeat($0)
        }
    }

    /// Marks the node as verified, because it holds nothing that others could have taken.
    mutating func verify() { isVerified = true }

    /// Records a completed sync, which verifies this member's claims that are still deciding.
    mutating func recordSync() {
        isVerified = true
        hasSynced = true
        isSynced = true
    }

    mutating func expectSync() { isSynced = false }

    /// Returns true once, when this run has caught up: it is alone, or it has synced and every peer
    /// is here or has had time to be heard.
    mutating func catchesUp(
        _ roster: Roster, isAlone: Bool, since start: Moment, at now: Moment
    ) -> Bool {
        guard !isCaughtUp, !hearsNobody || isAlone else { return false }
        let others = roster.orderedIDs.filter { $0 != member && !roster.isSeat($0) }
        let isAlone = isAlone || others.allSatisfy { peers[$0]?.isDown == true }
        let isComplete = others.allSatisfy { peers[$0]?.status == .here }
        isCaughtUp = isAlone || hasSynced && (isComplete || now - start > roster.goneAfter)
        return isCaughtUp
    }

    // MARK: Beacon requests

    mutating func recordRequest(
        for other: MemberID, subscribes: Bool, isProbe: Bool = false, at now: Moment
    ) {
        watch.update(other) { peer in
            if isProbe { peer.feed.probed = now }
            peer.feed.asked = now
            if subscribes { peer.feed.heardByMulticast = nil }
        }
    }

    mutating func beginRound(every pause: Span, over links: LinkTable, at now: Moment) -> Bool {
        guard now - lastRound >= pause else { return false }
        lastRound = now
        feeds = feeds.mapValues { asked in
            asked.filter { id, until in until > now && links.links[id] != nil }
        }.filter { !$0.value.isEmpty }
        return true
    }

    mutating func feed(_ link: LinkID, with author: MemberID, until moment: Moment) {
        feeds[author, default: [:]][link] = max(moment, feeds[author]?[link] ?? moment)
    }

    // MARK: Scans

    mutating func postponeScan(_ walk: PeerWatch.Scan, until moment: Moment) {
        watch.postponeScan(walk, until: moment)
    }

    /// Makes every scan due, after a change of the roster.
    mutating func followRoster(_ roster: Roster) {
        ownSeats = Set(roster.seats(of: member))
        watch.scheduleScan()
    }

    /// Makes the dial scan due, after a link has opened or closed.
    mutating func followLinks() { watch.scheduleScan(for: .dialling) }
}
