internal import Replication

/// Remembers the networks that count as the office, because this node has met colleagues on them,
/// and checks whether the node is on one of them now.
///
/// A node that hears nobody must tell "everybody has left" from "my cable is unplugged". It does so
/// with a survey, which probes the gateways and queries mDNS. If the gateway of a known network
/// answers and no colleague's daemon does, the connection works and the office is empty.
struct KnownNetworks: Hashable, Sendable {
    /// The known networks, oldest first.
    private(set) var networks: [NetworkID] = []
    /// The networks on which colleagues were met, but which do not count as the office yet, oldest
    /// first.
    private(set) var candidates: [CandidateNetwork] = []
    /// False under the setting `alone = false`.
    private(set) var isEnabled = true
    /// The last start, wake or network change. Nothing that was observed before it counts.
    private(set) var since: Moment

    private var survey: NetworkSurvey?
    private var surveyed = Moment.distantPast
    private var requested: Moment?
    private var isSurveyPending = false
    /// Whether the last survey began before the last start, wake or network change, so that its
    /// result must be discarded.
    private var isSurveyOutdated = false

    private var nextIdentification = Moment.distantPast
    private var identificationPause = NewsroomLimits.surveyPeriod
    /// When a colleague was last found on each network. It is cleared when the node stops being
    /// connected, so that only connected time counts towards making a network known.
    private var identified: [NetworkID: Moment] = [:]
    /// The networks on which a colleague was found since the last start, wake or network change.
    private var meetingPlaces: Set<NetworkID> = []

    init(at now: Moment) { since = now }

    mutating func restore(_ memory: Memory, isEnabled: Bool) {
        networks = memory.knownNetworks
        candidates = memory.candidateNetworks
        self.isEnabled = isEnabled
    }

    /// Discards observations, because the machine may now be on another network.
    mutating func reset(at now: Moment) {
        since = now
        survey = nil
        isSurveyOutdated = true
        identified = [:]
        meetingPlaces = []
        nextIdentification = .distantPast
        identificationPause = NewsroomLimits.surveyPeriod
    }

    // MARK: Surveys

    /// Returns whether to survey the network now. The first survey on a network is made even if
    /// peers are heard, because it puts the gateway's hardware address into the kernel's neighbour
    /// (ARP) table. The node needs that entry to identify the network on which it meets colleagues.
    mutating func beginSurvey(isNeeded: Bool, at now: Moment) -> Bool {
        guard isEnabled else { return false }
        if let requested {
            if isSurveyPending && now - requested < NewsroomLimits.surveyValid { return false }
            let isRepeated = isNeeded && !networks.isEmpty && now - requested >= surveyPause(now)
            guard isSurveyOutdated || isRepeated else { return false }
        }
        requested = now
        isSurveyPending = true
        isSurveyOutdated = false
        return true
    }

    /// Returns the time between surveys. It is longer on an unknown network, because a laptop may
    /// stay there all day and the answer is unlikely to change.
    private func surveyPause(_ now: Moment) -> Span {
        let isForeign = knownGateways.isEmpty && now - since > NewsroomLimits.gatewayValid
        return NewsroomLimits.surveyPeriod * (isForeign ? 3 : 1)
    }

    mutating func endSurvey(with result: NetworkSurvey, at now: Moment) {
        guard isSurveyPending else { return }
        isSurveyPending = false
        if !isSurveyOutdated {
            survey = result
            surveyed = now
        }
    }

    private var knownGateways: [NetworkSurvey.Gateway] {
        survey?.gateways.filter { networks.contains($0.network) } ?? []
    }

    /// Whether the last survey on this network found the gateway of a known one.
    var isOnKnownNetwork: Bool { !knownGateways.isEmpty }

    /// Returns nil if the last survey shows that this node is alone in the office. Otherwise it
    /// returns the reason to treat the node as offline.
    ///
    /// - Parameters:
    ///   - lastHeard: when a colleague was last heard. The gateway must have answered since then,
    ///     because the cable may have been unplugged after an earlier answer.
    ///   - companions: the daemons whose mDNS answers do not show that a colleague is present, such
    ///     as those on the user's own machines.
    func cutOffReason(lastHeard: Moment?, companions: Set<MemberID>, at now: Moment)
        -> CutOffReason?
    {
        let gateways = knownGateways
        guard let age = gateways.map(\.answeredAgo).min(),
            now - surveyed <= NewsroomLimits.surveyValid
        else { return .hearsNobody }
        guard survey?.responders.allSatisfy(companions.contains) == true else {
            return .unreachable
        }
        let answered = surveyed - age
        let isFresh =
            answered >= max(since, lastHeard ?? since)
            && now - answered <= NewsroomLimits.gatewayValid
        return isFresh ? nil : .awaitingGateway
    }

    /// What the last survey found that may explain why no colleague is heard: the probes were
    /// blocked, or the network is unknown. It is nil if the survey found neither.
    var finding: NetworkFinding? {
        guard let survey, knownGateways.isEmpty else { return nil }
        if survey.isBlocked { return .blocked }
        return survey.gateways.isEmpty ? nil : .unknownNetwork
    }

    // MARK: Learning

    /// Returns whether it is time to look up which network this node shares with its linked peers.
    /// The interval doubles up to a limit, because the lookup never succeeds if all peers are
    /// remote.
    mutating func beginIdentification(at now: Moment) -> Bool {
        guard isEnabled, now >= nextIdentification, !isSurveyPending else { return false }
        nextIdentification = now + identificationPause
        identificationPause = min(identificationPause * 2, NewsroomLimits.identificationPauseMax)
        return true
    }

    /// Records that a colleague is connected on `network`. Returns true if the lists of networks
    /// should be written to disk.
    ///
    /// The first such network counts as the office immediately. A later one may be only a phone's
    /// hotspot, so it is on probation: it counts once this node has been connected to colleagues
    /// there for a total of `NewsroomLimits.probation`.
    mutating func learn(_ network: NetworkID, at now: Moment) -> Bool {
        identificationPause = NewsroomLimits.identificationPauseMax
        meetingPlaces.insert(network)
        if networks.contains(network) || isEmpty {
            guard networks.last != network else { return false }
            set(network, isKnown: true)
            return true
        }
        let before = connectedTime(on: network)
        // Add the time since a colleague was last found here. A long gap is not added, because the
        // node must have reached its colleagues by another route in the meantime.
        let gap = identified.updateValue(now, forKey: network).map { now - $0 } ?? .zero
        let added = gap <= NewsroomLimits.identificationPauseMax * 2 ? gap : .zero
        let total = Span.milliseconds((before ?? .zero).milliseconds + added.milliseconds)
        set(network, isKnown: total >= NewsroomLimits.probation, connected: total)
        let step = NewsroomLimits.probationStep.milliseconds
        return total >= NewsroomLimits.probation
            || before.map { $0.milliseconds / step } != total.milliseconds / step
    }

    /// Returns how much longer this node must be connected to colleagues on a network before that
    /// network counts as the office; nil if it already does.
    func remainingProbation(of network: NetworkID) -> Span? {
        guard !networks.contains(network) else { return nil }
        let spent = connectedTime(on: network) ?? .zero
        return isEmpty
            ? .zero : .milliseconds(NewsroomLimits.probation.milliseconds - spent.milliseconds)
    }

    /// Whether this node has met colleagues since its last start, wake or network change, but only
    /// on networks that do not count as the office yet. Such a network may be a phone's hotspot.
    var isOnProbation: Bool { !meetingPlaces.isEmpty && meetingPlaces.isDisjoint(with: networks) }

    private var isEmpty: Bool { networks.isEmpty && candidates.isEmpty }

    private func connectedTime(on network: NetworkID) -> Span? {
        candidates.first { $0.network == network }?.connected
    }

    /// Stops adding up the time spent with colleagues on the current networks. Call it while the
    /// node is not connected.
    mutating func pauseProbation() { if !identified.isEmpty { identified = [:] } }

    /// Moves a network to the end of the known networks or, if `isKnown` is false, of the
    /// candidates. A full list drops its oldest network.
    mutating func set(_ network: NetworkID, isKnown: Bool, connected: Span = .zero) {
        networks.removeAll { $0 == network }
        candidates.removeAll { $0.network == network }
        let room = NewsroomLimits.knownNetworks - 1
        if isKnown {
            networks = networks.suffix(room) + [network]
        } else {
            let candidate = CandidateNetwork(network: network, connected: connected)
            candidates = candidates.suffix(room) + [candidate]
        }
    }

    /// The records that persist the known networks and the candidates.
    var records: [Record] {
        [.memory(.knownNetworks(networks)), .memory(.candidateNetworks(candidates))]
    }
}
