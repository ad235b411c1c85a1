package import Replication

/// Decides whether this node is connected, alone or cut off, and gathers the evidence for it.
extension PeerLayer {
    /// Whether this node can know who holds an article.
    public var connectivity: ConnectivityState { monitor.state }

    /// Whether colleagues' articles can be claimed only with `offline`. Under the policy `quorum` a
    /// claim in a minority is harmless and stays pending, so only silence refuses it there.
    public var isCutOff: Bool {
        monitor.state.cutOffReason != nil && (detector.hearsNobody || policy == .advisory)
    }

    /// When a colleague was last heard, in this run or an earlier one.
    public var lastContact: WallTime? {
        detector.peers.compactMap { detector.ownSeats.contains($0) ? nil : $1.heardWall }.max()
    }

    /// The networks that count as the office, oldest first.
    public var knownNetworks: [NetworkID] { monitor.networks.networks }

    /// The other networks on which colleagues were met, oldest first.
    public var candidateNetworks: [CandidateNetwork] { monitor.networks.candidates }

    /// Returns the time of connection after which a network becomes known; nil if it is known.
    public func remainingProbation(of network: NetworkID) -> Span? {
        monitor.networks.remainingProbation(of: network)
    }

    /// Whether a known network can show that this node is alone.
    public var usesKnownNetworks: Bool { monitor.networks.isEnabled && !needsMajority }

    /// What the network shows about why this node hears nobody; nil unless that keeps it cut off.
    public var networkFinding: NetworkFinding? {
        monitor.state == .cutOff(.hearsNobody) ? monitor.networks.finding : nil
    }

    /// Returns whether this node is alone and does not know that a member has left.
    package func isUnaccountedFor(_ other: MemberID) -> Bool {
        monitor.state == .alone && other != member && detector.peers[other]?.goneSince == nil
            && !detector.ownSeats.contains(other)
    }

    /// Returns whether this node cannot tell if a member is still working on its articles.
    package func isOutOfReach(_ other: MemberID) -> Bool { isCutOff || isUnaccountedFor(other) }

    // MARK: The state

    /// Evaluates the state. Returns nil if it stays as it is.
    ///
    /// - Parameter isBehind: whether this node has missed a write that it cannot fetch.
    package mutating func updateConnectivity(isBehind: Bool) -> FailureDetector.Changes? {
        var next = needsMajority ? quorumConnectivity() : advisoryConnectivity()
        if isBehind, !isSoleVoter, [.connected, .cutOff(.syncing)].contains(next) {
            node.mark(.behindWithoutLink)
            next = .cutOff(.behind)
        }
        if next == .cutOff(.suspectedPartition) { node.mark(.partitionSuspected) }
        defer { if monitor.state != .connected { monitor.networks.pauseProbation() } }
        guard monitor.enter(next, at: moment) else { return nil }
        guard monitor.state == .alone else { return FailureDetector.Changes() }
        if roster.hasPeers(of: member) {
            node.mark(haveAllLeft ? .aloneAfterGoodbyes : .aloneOnKnownNetwork)
        }
        return detector.showSilentPeersAsGone(roster)
    }

    /// Whether nobody else can certify a claim.
    private var isSoleVoter: Bool { facts.voters.current?.configuration.voters == [member] }

    private mutating func quorumConnectivity() -> ConnectivityState {
        guard let voters = facts.voters.current else { return silentOr(.noMajority) }
        if isSoleVoter { return .connected }
        monitor.acknowledgements.countMajority(
            of: voters.configuration, as: member, within: roster.goneAfter,
            at: moment)
        if monitor.sleepAnnounced != nil { return .cutOff(.sleeping) }
        guard monitor.acknowledgements.isHeardByMajority else {
            return silentOr(monitor.acknowledgements.isHeard ? .noMajority : .unheard)
        }
        return detector.isSynced ? .connected : .cutOff(.syncing)
    }

    private func silentOr(_ reason: CutOffReason) -> ConnectivityState {
        if isListening { return .cutOff(.listening) }
        return .cutOff(detector.watch.hereCount == 0 ? .hearsNobody : reason)
    }

    private func advisoryConnectivity() -> ConnectivityState {
        guard roster.hasPeers(of: member) else {
            return isMoveAnnounced ? .cutOff(.colleaguesMoved) : .alone
        }
        if monitor.sleepAnnounced != nil { return .cutOff(.sleeping) }
        guard detector.hearsNobody || detector.accountsForAll(roster) else {
            guard monitor.acknowledgements.isHeard else { return silentOr(.unheard) }
            return detector.isSynced ? .connected : .cutOff(.syncing)
        }
        guard let reason = reasonNotAlone else { return .alone }
        let isRecent = monitor.acknowledgements.isHeard && detector.isSynced
        return isRecent ? .connected : .cutOff(reason)
    }

    // MARK: Being heard

    /// Records that a peer proved, at `received`, that it heard a message this node sent at `sent`.
    package mutating func recordAcknowledgement(by peer: MemberID, sent: Moment, received: Moment) {
        // A peer echoes this node's beacon in its next one. Later echoes of it prove nothing new.
        let time = min(received, sent + roster.beaconPeriod * 6 / 5)
        guard sent >= monitor.awakeSince, moment - time <= roster.goneAfter,
            !detector.ownSeats.contains(peer)
        else { return }
        guard !detector.companions.contains(peer) else {
            return monitor.acknowledgements.recordCompanion(at: time)
        }
        // While no peer heard this node, none sent it the entries that it missed.
        if monitor.acknowledgements.record(peer, at: time) { detector.expectSync() }
    }

    /// Returns the peers to challenge, because multicast brings no evidence that they hear.
    package mutating func beginChallenge() -> [(LinkID, MemberID)] {
        let period = roster.beaconPeriod
        let oldest = moment - period * 2
        guard detector.watch.hereCount > 0, monitor.sleepAnnounced == nil,
            needsMajority || monitor.acknowledgements.isOverdue(nil, before: oldest),
            monitor.acknowledgements.beginChallenge(every: period, at: moment)
        else { return [] }
        return linkTable.greeted().compactMap { link -> (LinkID, MemberID)? in
            guard let peer = linkTable.links[link]?.member, detector.peers[peer]?.status == .here,
                monitor.acknowledgements.isOverdue(peer, before: oldest)
            else { return nil }
            return (link, peer)
        }
    }

    /// Sends a beacon over links and requests one in return. The reply echoes the beacon, whichever
    /// version the peer runs.
    package mutating func challenge(
        _ overdue: [(LinkID, MemberID)], _ content: BeaconContent, _ out: inout Outbox
    ) {
        out.send(.beacons([makeBeacon(content, out.signing)]), to: overdue.map(\.0))
        for (link, peer) in overdue { out.send(.beaconRequest([peer], follows: false), to: [link]) }
    }

    // MARK: Time and the network

    package mutating func expireEvidence() {
        // The last evidence may be one period older than the last beacon. Keep it until the silence
        // times out, so that a node that turns out to be alone is not briefly cut off.
        let isFallingSilent =
            !detector.hearsNobody && monitor.lastHeard ?? moment < moment - roster.quietAfter
        let oldest = moment - roster.goneAfter
        monitor.acknowledgements.expire(
            before: isFallingSilent ? oldest - roster.beaconPeriod : oldest)
    }

    /// Looks up the network on which colleagues are connected, if that is due. The user's own
    /// machines and guests do not count, because they also meet at home.
    package mutating func identifyNetworkIfDue(_ out: inout Outbox) {
        guard monitor.state == .connected, !needsMajority,
            monitor.networks.beginIdentification(at: moment)
        else { return }
        let links = linkTable.greeted().compactMap { linkTable.links[$0] }
            .filter { isColleagueOnLAN($0.member) }
        for link in links.prefix(NewsroomLimits.activeLinks) {
            out.add(.identifyNetwork(link.endpoint))
        }
    }

    package mutating func surveyNetworkIfDue(_ out: inout Outbox) {
        guard roster.hasPeers(of: member), membership.isActive, !needsMajority else {
            return
        }
        // Start while the peers are only quiet, so that the result is ready when they count as
        // gone.
        let isNeeded = monitor.isSilent(since: moment - roster.quietAfter) && !haveAllColleaguesLeft
        if monitor.networks.beginSurvey(isNeeded: isNeeded, at: moment) { out.add(.surveyNetwork) }
    }

    package mutating func learnNetwork(
        _ network: NetworkID, _ out: inout Outbox
    ) {
        guard monitor.state == .connected, !detector.hasNetworkChanged,
            monitor.networks.learn(network, at: moment)
        else { return }
        if !monitor.networks.networks.contains(network) { node.mark(.networkOnProbation) }
        out.write(monitor.networks.records)
    }

    /// Trusts or forgets a network at the editor's request.
    package mutating func setNetwork(_ network: NetworkID, isKnown: Bool, _ out: inout Outbox) {
        monitor.networks.set(network, isKnown: isKnown)
        out.write(monitor.networks.records)
        out.answer(.noted, barrier: .onAllWrites)
    }

    package mutating func endSurvey(with survey: NetworkSurvey) {
        monitor.networks.endSurvey(with: survey, at: moment)
    }

    /// Takes this machine's interfaces, and returns whether it may be on another network.
    package mutating func follow(_ interfaces: [InterfaceReport]) -> Bool {
        monitor.interfaces.follow(interfaces, office: knownNetworks, isInTouch: isConnectedOrAlone)
            && membership.isActive
    }

    /// Takes a change of this machine's network. Returns nil in a newsroom without peers.
    package mutating func changeNetwork(_ out: inout Outbox) -> FailureDetector.Changes? {
        monitor.changeNetwork(at: moment)
        guard roster.hasPeers(of: member) else { return nil }
        // The earlier dials failed on another network, or on none.
        linkTable.addresses.resetBackoff(at: moment)
        dialSoon(&out)
        defer { surveyNetworkIfDue(&out) }
        return detector.changeNetwork(roster, at: moment)
    }

    package mutating func announceSleep() { monitor.announceSleep(at: moment) }

    /// When this node said goodbye before a suspend that has not ended yet.
    package var sleepAnnounced: Moment? { monitor.sleepAnnounced }

    package var cutOffSince: Moment { monitor.cutOffSince }

    /// When this node last became connected or alone; nil while it is cut off.
    package var inTouchSince: Moment? { isConnectedOrAlone ? monitor.since : nil }

    /// Whether this node has been connected or alone long enough to know all present claims.
    package var hasStayedInTouch: Bool {
        isConnectedOrAlone && moment - monitor.since >= NewsroomLimits.orphanGrace
    }

    /// Returns when this node first had all of a member's entries, since it started or woke.
    package func firstSync(with other: MemberID) -> Moment? { monitor.firstSyncs[other] }

    /// Whether this node is connected or alone.
    ///
    /// A node that no peer hears detects this within 7.4 s. Peers treat its locks as orphaned only
    /// after `goneAfter` plus `orphanGrace`.
    package var isConnectedOrAlone: Bool { connectivity.cutOffReason == nil }
}
