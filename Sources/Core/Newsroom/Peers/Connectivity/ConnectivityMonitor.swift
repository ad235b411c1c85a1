internal import Replication

/// The current `ConnectivityState`, and the observations that decide it.
package struct ConnectivityMonitor: Hashable, Sendable {
    private(set) var state = ConnectivityState.cutOff(.listening)
    /// When the node was last connected or alone, or else when it started.
    private(set) var cutOffSince: Moment
    /// When the state last changed.
    private(set) var since: Moment
    /// The last start or wake.
    private(set) var awakeSince: Moment
    /// When the node announced that it is going to sleep; nil once it has woken.
    private(set) var sleepAnnounced: Moment?
    /// When a colleague was last heard. The user's own machines on this LAN and other daemons on
    /// this machine normally do not count, because they can be heard even when the office cannot.
    private(set) var lastHeard: Moment?
    /// When the node first synced with each peer since `awakeSince`.
    private(set) var firstSyncs: [MemberID: Moment] = [:]
    /// The colleagues who were heard on this machine's LAN, or on this machine itself, since the
    /// last start, wake or network change.
    private(set) var neighbours: Set<MemberID> = []
    /// When a colleague was first detected while the node was alone.
    private var firstContact: Moment?

    /// When the node started, woke or joined its current network, whichever was last.
    private var listeningSince: Moment

    /// Whether the node has been connected or alone since `awakeSince`.
    private var hasBeenInTouch = false

    var interfaces = InterfaceMonitor()
    var acknowledgements = Acknowledgements()
    var networks: KnownNetworks

    init(at now: Moment) {
        cutOffSince = now
        awakeSince = now
        since = now
        listeningSince = now
        networks = KnownNetworks(at: now)
    }

    mutating func announceSleep(at now: Moment) { sleepAnnounced = now }

    mutating func wake(at now: Moment) {
        state = .cutOff(.listening)
        cutOffSince = now
        awakeSince = now
        sleepAnnounced = nil
        hasBeenInTouch = false
        listeningSince = now
        firstSyncs = [:]
        acknowledgements = Acknowledgements()
        changeNetwork(at: now)
    }

    mutating func changeNetwork(at now: Moment) {
        if interfaces.hasAddress { listeningSince = now }
        networks.reset(at: now)
        neighbours = []
    }

    /// Returns whether it is too early to conclude anything from hearing nobody. The node listens
    /// for `span` first. A laptop gets its network some seconds after it wakes, so the node waits a
    /// limited time for a network, and measures `span` from when it arrives.
    func isListening(for span: Span, at now: Moment) -> Bool {
        let awaitsNetwork =
            !interfaces.hasAddress && !hasBeenInTouch
            && now - awakeSince < NewsroomLimits.networkWait
        return awaitsNetwork || now - listeningSince < span
    }

    /// Records a colleague's sign of life.
    mutating func recordContact(at time: Moment) {
        interfaces.recordContact()
        lastHeard = max(lastHeard ?? time, time)
    }

    mutating func recordSync(with peer: MemberID, at time: Moment) {
        if firstSyncs[peer] == nil { firstSyncs[peer] = time }
    }

    /// Records that a member was heard on this machine's LAN, or on this machine. It may turn out
    /// only later to be one of the user's own machines.
    mutating func recordNeighbour(_ member: MemberID, isColleague: Bool) {
        if isColleague { neighbours.insert(member) } else { neighbours.remove(member) }
    }

    /// Returns whether no peer has been heard since `oldest`, or since the network last changed.
    func isSilent(since oldest: Moment) -> Bool {
        lastHeard.map { $0 < max(oldest, networks.since) } ?? true
    }

    /// Returns whether a colleague has been heard since `oldest`, and since the last start or wake.
    func hasHeardColleague(since oldest: Moment) -> Bool {
        lastHeard.map { $0 >= max(oldest, awakeSince) } ?? false
    }

    /// Returns whether the last two peers to be heard fell silent at about the same time, without
    /// being known to have stopped. That suggests a network failure, because colleagues who go home
    /// say goodbye, or at least leave one at a time.
    func fellSilentTogether(_ peers: [MemberID: Peer]) -> Bool {
        // order-free: a maximum and a count
        let times = peers.values.compactMap { $0.isDown ? nil : $0.heard }
            .filter { $0 > networks.since }
        let oldest = (times.max() ?? networks.since) - NewsroomLimits.jointSilence
        return times.count { $0 >= oldest } >= 2
    }

    /// Moves to the state `next`. Returns true if the state changed. A node that stays offline for
    /// a different reason does not count as a change.
    ///
    /// When a colleague arrives, a node that was alone stays alone for the few seconds that it
    /// takes to connect and sync. Otherwise the first person in the office would have saves refused
    /// for a moment every morning.
    mutating func enter(_ next: ConnectivityState, at now: Moment) -> Bool {
        var next = next
        if state == .alone, let reason = next.cutOffReason,
            [.unheard, .syncing, .behind, .unreachable].contains(reason)
        {
            let contact = firstContact ?? now
            firstContact = contact
            if now - contact < NewsroomLimits.arrivalGrace { next = .alone }
        } else {
            firstContact = nil
        }
        let staysCutOff = state.cutOffReason != nil && next.cutOffReason != nil
        if !staysCutOff { cutOffSince = now }
        if next != state { since = now }
        if next.cutOffReason == nil { hasBeenInTouch = true }
        defer { state = next }
        return next != state && !staysCutOff
    }
}
