internal import Newsroom
internal import Replication

/// I12: a node permits a save under its own claim only while it is connected or alone. Whether it
/// is heard is read from what the other nodes really received, not from what the node concludes.
final class SavePermission: Checker {
    private struct Run {
        /// When the daemon started or the machine woke.
        let awake: Instant
        /// When its network arrived, if that was late.
        var networkArrived: Instant?
        /// When each peer's beacon or greeting last arrived.
        var heard: [MemberID: Instant] = [:]
        /// Whether the network may have changed since a peer was last heard.
        var isElsewhere = true
        /// Whether it has heard a machine on its own network since that network last changed.
        var hasNeighbour = false
        /// The networks whose gateways answered the last survey.
        var networks: [NetworkID] = []
        /// When the gateway of a known network last answered.
        var gatewayAnswered: Instant?
        /// When the conditions for being alone last held.
        var wasAlone: Instant?
    }

    private var runs = PerHost<Run>()
    /// When another node last received a beacon or a handshake of a member.
    private var received: [MemberID: Instant] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        let now = simulation.now
        switch observation {
        case .starts(let host, _): runs[host.index] = Run(awake: now)
        case .getsNetwork(let host): runs[host.index]?.networkArrived = now
        case .wakes(let host):
            guard let last = host.process?.state.now.monotonic,
                host.clock.time(at: now).monotonic - last > Self.undetectedSleep
            else { return }
            runs[host.index] = Run(awake: now)
        case .reduced(let host, let action, _):
            guard let process = host.process else { return }
            recordContacts(action, on: host, process, simulation)
            if host.isHonest { checkPermission(host, process, simulation) }
        default: return
        }
    }

    private func recordContacts(
        _ action: Action, on host: Host, _ process: Process, _ simulation: Simulation
    ) {
        let now = simulation.now
        func hear(_ member: MemberID) {
            let members = process.state.roster.members
            guard member != host.member else { return }
            // A host and its seats hear each other whatever the network does. That is enough only
            // for the seat, which the gateway stops when its host is cut off.
            if members[host.member]?.host != member { received[member] = now }
            guard members[member]?.host != host.member else { return }
            runs[host.index]?.heard[member] = now
            runs[host.index]?.isElsewhere = false
            guard runs[host.index]?.hasNeighbour == false else { return }
            runs[host.index]?.hasNeighbour = simulation.hosts.contains {
                $0.member == member && simulation.place(of: $0, for: host) != .remote
            }
        }
        switch action {
        case .datagram(.beacons(let beacons), _), .message(_, .beacons(let beacons)),
            .message(_, .heardBeacons(let beacons, _)):
            for beacon in beacons { hear(beacon.member) }
        case .linkUp(_, let member, _, _): hear(member)
        case .message(let link, .hello), .message(let link, .facts):
            if let member = process.state.peers.linkTable.links[link]?.member { hear(member) }
        case .networkChanged, .cardsChanged([]):
            runs[host.index]?.isElsewhere = true
            runs[host.index]?.hasNeighbour = false
            runs[host.index]?.networks = []
            runs[host.index]?.gatewayAnswered = nil
        case .networkSurveyed(let survey):
            // `AloneEvidence` checks how networks become known.
            let known = process.state.peers.knownNetworks
            let isKnown = survey.gateways.contains { known.contains($0.network) }
            runs[host.index]?.networks = survey.gateways.map(\.network)
            runs[host.index]?.gatewayAnswered = isKnown ? now : nil
        default: break
        }
    }

    private func checkPermission(_ host: Host, _ process: Process, _ simulation: Simulation) {
        let now = simulation.now
        let isHeard = received[host.member].map { now - $0 <= Self.margin } ?? false
        let isQuorum = simulation.options.policy == .quorum
        // A node can be alone while a peer has recently heard it, and may then stay alone briefly.
        let isInDoubt =
            !isHeard || isStarting(host, now) || process.ask(\.peers.connectivity) == .alone
        guard isQuorum ? simulation.changedHost != nil : isInDoubt, let run = runs[host.index]
        else { return }
        let state = process.state
        if isQuorum {
            if hasMajority(state, run, isHeard: isHeard, at: now) { return }
        } else {
            if isAlone(state, run, at: now) { runs[host.index]?.wasAlone = now }
            if isHeard && !run.heard.isEmpty { return }
            if let alone = runs[host.index]?.wasAlone, now - alone <= Self.arrival { return }
        }
        // order-free: any of them
        let permitted = state.locking.claims.lockTable.contests.values.compactMap(\.lock?.claim)
            .first {
                $0.member == host.member && simulation.permits($0.article, $0.id, on: state)
            }
        guard let permitted else { return }
        simulation.fail(
            .savePermission,
            "node \(host.index) is neither connected nor alone, but permits a save under "
                + TraceText.name(permitted))
    }

    /// Returns whether the node started or woke recently. Packets that peers received before then
    /// do not make this run connected.
    private func isStarting(_ host: Host, _ now: Instant) -> Bool {
        runs[host.index].map { now - $0.awake <= Self.margin } ?? false
    }

    private func hasMajority(
        _ state: NewsroomState, _ run: Run, isHeard: Bool, at now: Instant
    ) -> Bool {
        guard let voters = state.facts.voters.current?.configuration else { return false }
        if voters.voters == [state.member] { return true }
        let heard = voters.voters.filter { voter in
            voter == state.member || run.heard[voter].map { now - $0 <= Self.margin } ?? false
        }
        return isHeard && voters.hasMajority(in: Set(heard))
    }

    private func isAlone(_ state: NewsroomState, _ run: Run, at now: Instant) -> Bool {
        let others = state.roster.orderedIDs.filter {
            $0 != state.member && state.roster.members[$0]?.host == nil
        }
        if others.isEmpty { return true }
        let peers = others.map { state.peers[$0] }
        guard now - (run.networkArrived ?? run.awake) >= Self.listening,
            !peers.contains(where: { $0?.status == .here })
        else { return false }
        // Behind a tunnel, it would not hear a colleague who returns after the tunnel has failed.
        let isInOffice =
            run.hasNeighbour || run.networks.contains(where: state.peers.knownNetworks.contains)
        if isInOffice, !run.isElsewhere, peers.allSatisfy({ $0?.goneSince != nil }) { return true }
        return run.gatewayAnswered.map { now - $0 <= Self.margin } ?? false
    }

    /// The documented 7.4 s, plus clock drift.
    private static let margin = Delay.milliseconds(7_450)
    private static let listening = Delay.milliseconds(4_990)
    /// How long a node stays alone while it connects to an arriving colleague, plus a tick or two.
    private static let arrival = Delay.milliseconds(
        NewsroomLimits.arrivalGrace.milliseconds + 1_300)
    /// The longest sleep that a daemon can fail to detect.
    private static let undetectedSleep = Span.milliseconds(5_500)
}
