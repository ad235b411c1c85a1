internal import Replication

/// The networks on which this node has met colleagues, and whether it is on one of them now. The
/// gateway breaks the tie between "everybody has left" and "my cable is out".
struct KnownNetworks: Hashable, Sendable {
    /// The known networks, oldest first.
    private(set) var networks: [NetworkID] = []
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

    init(at now: Moment) { since = now }

    mutating func restore(_ networks: [NetworkID], isEnabled: Bool) {
        self.networks = networks
        self.isEnabled = isEnabled
    }

    /// Discards observations, because the machine may now be on another network.
    mutating func reset(at now: Moment) {
        since = now
        survey = nil
        isSurveyOutdated = true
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
        (requested, isSurveyPending, isSurveyOutdated) = (now, true, false)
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
        if !isSurveyOutdated { (survey, surveyed) = (result, now) }
    }

    private var knownGateways: [NetworkSurvey.Gateway] {
        survey?.gateways.filter { networks.contains($0.network) } ?? []
    }

    /// Returns why the network does not show that this node is alone, or nil if it does.
    ///
    /// - Parameter lastHeard: when a peer was last heard. An earlier answer from the gateway may
    ///   predate an unplugged cable.
    func obstacle(lastHeard: Moment?, at now: Moment) -> CutOffReason? {
        let gateways = knownGateways
        guard let age = gateways.map(\.answeredAgo).min(),
            now - surveyed <= NewsroomLimits.surveyValid
        else { return .hearsNobody }
        guard survey?.responders.isEmpty == true else { return .unreachable }
        let answered = surveyed - age
        let isFresh =
            answered >= max(since, lastHeard ?? since)
            && now - answered <= NewsroomLimits.gatewayValid
        return isFresh ? nil : .awaitingGateway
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

    /// Records a network on which a colleague is connected. Returns true if the list changed.
    mutating func learn(_ network: NetworkID) -> Bool {
        identificationPause = NewsroomLimits.identificationPauseMax
        guard networks.last != network else { return false }
        let others = networks.filter { $0 != network }
        networks = others.suffix(NewsroomLimits.knownNetworks - 1) + [network]
        return true
    }
}
