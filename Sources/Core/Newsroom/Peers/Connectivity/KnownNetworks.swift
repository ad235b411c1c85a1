internal import Replication

/// The networks on which this node has met colleagues, and whether it is on one of them now. The
/// gateway breaks the tie between "everybody has left" and "my cable is out".
struct KnownNetworks: Hashable, Sendable {
    /// The known networks, oldest first.
    private(set) var networks: [NetworkID] = []
    /// The other networks on which colleagues were met, oldest first.
    private(set) var candidates: [CandidateNetwork] = []
    /// False under the setting `alone = false`.
    private(set) var isEnabled = true
    /// The last start, wake or network change. Nothing that was observed before it counts.
    private(set) var since: Moment

    private var survey: NetworkSurvey?
    private var surveyed = Moment.distantPast
    private var requested: Moment?
    private var isSurveyPending = false
    /// Whether the pending survey began before `since`.
    private var isSurveyOutdated = false

    private var nextIdentification = Moment.distantPast
    private var identificationPause = NewsroomLimits.surveyPeriod
    /// When a colleague was last found on each network, since this node became connected.
    private var identified: [NetworkID: Moment] = [:]
    /// The networks on which a colleague was found since `since`.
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
    /// peers are heard, because it puts the gateway's address into the kernel's neighbour table.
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

    /// Returns the survey interval. It is longer on an unknown network, where a laptop may be all
    /// day.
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

    /// Returns why the network does not show that this node is alone, or nil if it does.
    ///
    /// - Parameter lastHeard: when a colleague was last heard. An earlier answer from the gateway
    ///   may predate an unplugged cable.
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

    /// What the last survey shows about why no colleague is heard, if anything.
    var finding: NetworkFinding? {
        guard let survey, knownGateways.isEmpty else { return nil }
        if survey.isBlocked == true { return .blocked }
        return survey.gateways.isEmpty ? nil : .unknownNetwork
    }

    // MARK: Learning

    /// Returns whether to look up the linked peers' network now. It backs off, as all may be
    /// remote.
    mutating func beginIdentification(at now: Moment) -> Bool {
        guard isEnabled, now >= nextIdentification, !isSurveyPending else { return false }
        nextIdentification = now + identificationPause
        identificationPause = min(identificationPause * 2, NewsroomLimits.identificationPauseMax)
        return true
    }

    /// Records a network on which a colleague is connected. Returns true if there is a change to
    /// store.
    ///
    /// The first network is known at once. A later one may be a phone's hotspot, and is known only
    /// after its probation of connection there.
    mutating func learn(_ network: NetworkID, at now: Moment) -> Bool {
        identificationPause = NewsroomLimits.identificationPauseMax
        meetingPlaces.insert(network)
        if networks.contains(network) || isEmpty {
            guard networks.last != network else { return false }
            set(network, isKnown: true)
            return true
        }
        let before = connectedTime(on: network)
        // After a longer gap, the colleagues were reached by another way in the meantime.
        let gap = identified.updateValue(now, forKey: network).map { now - $0 } ?? .zero
        let added = gap <= NewsroomLimits.identificationPauseMax * 2 ? gap : .zero
        let total = Span.milliseconds((before ?? .zero).milliseconds + added.milliseconds)
        set(network, isKnown: total >= NewsroomLimits.probation, connected: total)
        let step = NewsroomLimits.probationStep.milliseconds
        return total >= NewsroomLimits.probation
            || before.map { $0.milliseconds / step } != total.milliseconds / step
    }

    /// Returns the time of connection after which a network becomes known; nil if it is known.
    func remainingProbation(of network: NetworkID) -> Span? {
        guard !networks.contains(network) else { return nil }
        let spent = connectedTime(on: network) ?? .zero
        return isEmpty
            ? .zero : .milliseconds(NewsroomLimits.probation.milliseconds - spent.milliseconds)
    }

    /// Whether this node has met colleagues only on a network that may be a phone's hotspot.
    var isOnProbation: Bool { !meetingPlaces.isEmpty && meetingPlaces.isDisjoint(with: networks) }

    private var isEmpty: Bool { networks.isEmpty && candidates.isEmpty }

    private func connectedTime(on network: NetworkID) -> Span? {
        candidates.first { $0.network == network }?.connected
    }

    /// Stops counting the time on the current networks, because the node is not connected.
    mutating func pauseProbation() { if !identified.isEmpty { identified = [:] } }

    /// Makes a network the newest known one, or else the newest candidate.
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

    /// The records that store both lists.
    var records: [Record] {
        [.memory(.knownNetworks(networks)), .memory(.candidateNetworks(candidates))]
    }
}
