public import Replication

/// Who is here, as far as this node hears.
///
/// A member is quiet once some of its beacons are missing, and gone after a longer silence by any
/// path; its locks are orphaned when it has been gone for the grace time. Silence is asked about
/// first, as in SWIM (Das, Gupta and Motivala, DSN 2002; `requests`). Whoever hears nobody at
/// all judges nobody.
public struct FailureDetector: Hashable, Sendable {
    /// This member, which is always here.
    let member: MemberID
    /// What was heard of the other members.
    public var peers: [MemberID: Peer] { _read { yield watch.peers } }
    /// The same, and when it is next worth looking at all of them.
    private(set) var watch = PeerWatch()
    /// The last beacon that counted of each member. It is of the run that was last shown to be
    /// alive, or, while none of that has come, of an earlier one.
    private(set) var newestBeacons: [MemberID: Beacon] = [:]
    /// Whether nobody is heard, although somebody may be at work.
    public private(set) var hearsNobody = false
    /// The network has changed since anybody was last heard: whoever had gone may be back, where
    /// this node hears nothing of it.
    private(set) var isElsewhere = false
    /// Signs of life are counted from here on: the start, or the end of hearing nobody.
    private(set) var listeningSince: Moment
    /// After a suspend, until when it only listens: who was down before may be back since.
    private var listensUntil = Moment.distantPast
    private var beaconCounter: UInt64 = 0
    private var nextBeacon: Moment
    /// When a write wants one, if that is sooner.
    private var hastenedBeacon = Moment.never
    private(set) var echoes = EchoLog()
    /// When others were last asked about members who are not here.
    private(set) var lastRound: Moment
    /// Until when the other sides of links want a member's beacons, and with them what they say.
    private(set) var feeds: [MemberID: [LinkID: Moment]] = [:]
    /// Members gone for the grace time: what they hold is orphaned.
    public private(set) var lapsed: Set<MemberID> = []
    /// Whether own claims were checked against a peer's state since the start.
    public private(set) var isVerified = false
    /// Whether this run has held all that a peer had shown to hold.
    private(set) var hasSynced = false
    /// The same since this node last heard nobody, or was last heard by nobody.
    private(set) var isSynced = false
    /// Whether this run knows who is here and what they hold; one that just started does not.
    public private(set) var isCaughtUp = false

    init(of member: MemberID, at moment: Moment) {
        self.member = member
        listeningSince = moment
        nextBeacon = moment
        lastRound = moment
    }

    // MARK: This member's beacons

    /// Whether this run has told the others that it is there.
    public var hasSentBeacon: Bool { beaconCounter > 0 }

    mutating func beginInstance() { beaconCounter = 0 }

    mutating func countBeacon() -> UInt64 {
        beaconCounter += 1
        return beaconCounter
    }

    mutating func noteOwn(_ beacon: Beacon, at now: Moment) {
        echoes.noteOwn(beacon.mark, at: now)
    }

    mutating func scheduleBeacon(_ roster: Roster, at now: Moment, using random: inout SplitMix64) {
        let period = roster.beaconPeriod.milliseconds
        // Jitter keeps the newsroom's beacons from falling into step.
        let jitter = Int64.random(in: -period / 10...period / 10, using: &random)
        nextBeacon = now + .milliseconds(period + jitter)
        hastenedBeacon = .never
    }

    func isBeaconDue(at now: Moment) -> Bool { now >= min(nextBeacon, hastenedBeacon) }

    /// Has the next beacon follow a write soon: it shows whoever missed that what is lacking.
    mutating func hastenBeacon(at now: Moment) {
        hastenedBeacon = min(hastenedBeacon, now + NewsroomLimits.beaconAfterWrite)
    }

    /// A write has repeated what was written before: whoever missed that has it now.
    mutating func relaxBeacon() { hastenedBeacon = .never }

    // MARK: Hearing

    /// Sees whose run a beacon is of, and keeps it for echoes. A direct one was signed just now.
    ///
    /// - Parameter echoed: when the newest own beacon was sent that this one follows.
    mutating func sight(
        _ beacon: Beacon, isDirect: Bool, echoed: Moment?, _ roster: Roster, at now: Moment
    ) -> Sighting {
        let signed = isDirect ? now : echoes.date(of: beacon.echoes, since: now - roster.goneAfter)
        let known = peers[beacon.member]?.instance
        if let known, beacon.instance < known {
            let isNews = isNewsForTwin(beacon)
            // Echoed as any other's, or its member could never tell what is new.
            if isNews { echoes.note(beacon.mark, notBefore: signed) }
            return .outdated(isNews: isNews)
        }
        echoes.note(beacon.mark, notBefore: signed, echoed: echoed)
        if beacon.instance == known { return .newestRun(isRecent: signed != nil) }
        if let signed { return .newRun(signed) }
        watch.update(beacon.member) { $0.unproven = max($0.unproven ?? .lowest, beacon.instance) }
        return .unproven
    }

    /// Keeps a beacon of another run of this key for echoes; gives the moment before which it was
    /// not signed, if that is known and after `start`.
    mutating func sightTwin(_ beacon: Beacon, since start: Moment) -> Moment? {
        let signed = echoes.date(of: beacon.echoes, since: start)
        echoes.note(beacon.mark, notBefore: signed)
        return signed
    }

    /// Takes in a beacon of a member's newest run, unless one as new was heard before.
    mutating func take(_ beacon: Beacon, lead: Span?, host: Text?, over link: LinkID?) -> Bool {
        guard beacon.counter > peers[beacon.member]?.counter ?? 0 else {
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
                peer.feed.isHeardByMulticast = true
            }
        }
        return true
    }

    /// A link, or an echo, has shown that this run of a member is alive.
    mutating func proveAlive(_ other: MemberID, _ instance: Instance) -> ProofOfLife {
        var peer = peers[other] ?? Peer()
        // Of two members one stays quiet for the other: nobody is heard, so nobody is gone.
        if hearsNobody { forgetUnheardRun(of: other, &peer) }
        if let known = peer.instance, instance < known {
            let newest = newestBeacons[other]
            return .isOutdated(by: newest?.instance == known ? newest : nil)
        }
        if peer.instance != instance {
            peer.counter = 0
            // It may run on another machine.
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
        if hearsNobody { regainContact(isAtStake: isAtStake, at: now.monotonic, &changes) }
        isElsewhere = false
        let wasHere = watch.update(other) { peer in
            defer { peer.status = .here }
            peer.heard = max(peer.heard ?? heard, heard)
            peer.heardWall = now.wall
            peer.isDown = false
            peer.isSuspect = false
            peer.goneSince = nil
            return peer.status == .here
        }
        if !wasHere { changes.members.insert(other) }
        if lapsed.contains(other) { judgeLapsed(roster, at: now.monotonic, &changes) }
        return changes
    }

    mutating func suspect(_ other: MemberID) {
        watch.update(other) { peer in
            peer.isSuspect = true
            if peer.status == .here { peer.status = .quiet }
        }
    }

    /// Notes whether a member has written what this node lacks, with no link to it.
    mutating func note(_ other: MemberID, isMissed: Bool, at now: Moment) {
        watch.update(other) { $0.behindSince = isMissed ? $0.behindSince ?? now : nil }
    }

    mutating func forgetOutsiders(_ roster: Roster) -> [MemberID] {
        let outsiders = peers.keys.filter { !roster.includes($0) }.sorted()
        for other in outsiders {
            watch.forget(other)
            newestBeacons[other] = nil
            lapsed.remove(other)
        }
        return outsiders
    }

    // MARK: Judging

    /// Judges the other members, if any of them may be thought of otherwise by now.
    mutating func judge(_ roster: Roster, at now: Moment) -> Changes {
        var changes = Changes()
        if watch.isDue(.judging, at: now) {
            judgeEach(roster, at: now, &changes)
            let next = roster.orderedIDs.compactMap { judgementDue(of: $0, roster, at: now) }.min()
            rest(.judging, until: next ?? .never)
        }
        judgeVerified(roster, at: now)
        return changes
    }

    /// Records a network change. The last editor in the office may keep working because the others
    /// are known to be gone, but only on the same network. See Architecture.md, Connectivity.
    mutating func changeNetwork(_ roster: Roster, at now: Moment) -> Changes {
        isElsewhere = true
        watch.lookAgain(for: .judging)
        return judge(roster, at: now)
    }

    /// A member is known not to run: it said goodbye, or its machine refused a dial.
    mutating func takeLeave(
        of other: MemberID, _ roster: Roster, saysGoodbye: Bool, at now: Moment
    ) -> Changes {
        var changes = Changes()
        if saysGoodbye { isElsewhere = false }
        watch.update(other) { $0.isDown = true }
        setGone(other, since: now, &changes)
        judgeVerified(roster, at: now)
        return changes
    }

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

    /// Keeps the set of members gone for the grace time; their locks are orphaned.
    mutating func judgeLapsed(_ roster: Roster, at now: Moment, _ changes: inout Changes) {
        let before = lapsed
        lapsed = Set(
            roster.orderedIDs.filter { other in
                peers[other]?.goneSince.map { now - $0 >= NewsroomLimits.orphanGrace } ?? false
            })
        changes.lapsed.formUnion(lapsed.symmetricDifference(before))
    }

    // MARK: Hearing nobody

    /// Nobody is heard: who was here may be.
    mutating func loseContact(_ roster: Roster, _ changes: inout Changes) {
        guard !hearsNobody else { return }
        hearsNobody = true
        watch.lookAgain()
        for other in roster.orderedIDs where peers[other]?.status == .here {
            watch.update(other) { $0.status = .quiet }
        }
        changes.areOfAll = true
    }

    private mutating func regainContact(isAtStake: Bool, at now: Moment, _ changes: inout Changes) {
        (hearsNobody, isSynced) = (false, false)
        // Everyone gets a full period of grace: this node was deaf, they were not silent. Whoever
        // was gone before may have come back meanwhile.
        listeningSince = now
        // Somebody may have claimed what this member holds; a sync tells.
        isVerified = isVerified && !isAtStake
        watch.lookAgain()
        for other in peers.keys.sorted() {
            watch.update(other) { ($0.goneSince, $0.isDown) = (nil, false) }
        }
        lapsed = []
        changes.areOfAll = true
    }

    /// This machine was suspended: until it has heard otherwise it can tell nothing of anybody.
    mutating func wake(_ roster: Roster, isAtStake: Bool, at now: Moment) -> Changes {
        var changes = Changes()
        listensUntil = now + NewsroomLimits.orphanGrace
        guard roster.members.count > 1 else { return changes }
        isVerified = isVerified && !isAtStake
        (isElsewhere, isSynced) = (true, false)
        loseContact(roster, &changes)
        return changes
    }

    /// A run begins without knowing where it is, or who is there.
    mutating func beginListening(_ roster: Roster) {
        (hearsNobody, isElsewhere) = (roster.members.count > 1, roster.members.count > 1)
    }

    /// Takes up what the last run knew of a peer. It counts only until somebody is heard.
    mutating func restore(_ seen: LastSeen, at now: Moment) {
        watch.update(seen.member) {
            ($0.heardWall, $0.goneSince) = (seen.at, seen.hasLeft ? now : nil)
        }
    }

    /// A node that is alone shows nobody as quiet. That orphans no lock.
    mutating func showSilentPeersAsGone(_ roster: Roster) -> Changes {
        let silent = roster.orderedIDs.filter { peers[$0]?.status == .quiet }
        for other in silent { watch.update(other) { $0.status = .gone } }
        return Changes(members: Set(silent))
    }

    // MARK: Own claims

    func hasListened(at now: Moment) -> Bool {
        now - listeningSince >= NewsroomLimits.orphanGrace && now >= listensUntil
    }

    /// Own claims are verified once a peer was synced with, or when nobody is left to ask.
    private mutating func judgeVerified(_ roster: Roster, at now: Moment) {
        guard !isVerified, now >= listensUntil else { return }
        isVerified = roster.orderedIDs.allSatisfy { $0 == member || peers[$0]?.isDown == true }
    }

    /// This member holds nothing that others could have taken.
    mutating func verify() { isVerified = true }

    /// All that a peer holds is held here, so own claims that still decide are good.
    mutating func noteSync() {
        (isVerified, hasSynced, isSynced) = (true, true, true)
    }

    mutating func expectSync() { isSynced = false }

    /// Whether this run knows the newsroom as it is, for the first time: it has synced, and all the
    /// others are here, or had the time to be heard.
    mutating func catchesUp(
        _ roster: Roster, isAlone: Bool, since start: Moment, at now: Moment
    ) -> Bool {
        guard !isCaughtUp, !hearsNobody || isAlone else { return false }
        let others = roster.orderedIDs.filter { $0 != member }
        let isAlone = isAlone || others.allSatisfy { peers[$0]?.isDown == true }
        let isComplete = others.allSatisfy { peers[$0]?.status == .here }
        isCaughtUp = isAlone || hasSynced && (isComplete || now - start > roster.goneAfter)
        return isCaughtUp
    }

    // MARK: Asking

    mutating func noteAsked(for other: MemberID, isProbe: Bool = false, at now: Moment) {
        watch.update(other) { peer in
            if isProbe { peer.feed.probed = now }
            peer.feed.asked = now
            peer.feed.isHeardByMulticast = false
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

    // MARK: Walks

    mutating func rest(_ walk: PeerWatch.Walk, until moment: Moment) {
        watch.rest(walk, until: moment)
    }

    /// The roster has changed: every walk may find something.
    mutating func followRoster() { watch.lookAgain() }

    /// A link has come or gone: others may be worth dialling.
    mutating func followLinks() { watch.lookAgain(for: .dialling) }
}
