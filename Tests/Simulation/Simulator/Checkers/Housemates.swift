internal import Newsroom
internal import Replication

/// I12: a second daemon on her machine does not keep a node connected. If it hears no other, it
/// permits a save only if its known network's router answers, or everybody else has left.
/// `Usefulness` checks the opposite direction.
final class Housemates: Checker {
    private struct Run {
        /// When a daemon on another machine was last heard, or there was none to hear.
        var inTouch: Instant?
        /// When the router of a known network last answered, or was found to have stopped.
        var routerAnswered: Instant?
        var isRouterAnswering = false
    }

    /// A silence of five periods, and the last survey that may still be valid then.
    private static let margin = Delay.milliseconds(7_450)

    private var runs = PerHost<Run>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        if case .starts(let host, _) = observation { runs[host.index] = Run() }
        guard case .reduced(let host, let action, _) = observation,
            simulation.options.policy == .advisory, host.trustsKnownNetworks, host.isHonest,
            case let housemates = simulation.hosts.filter({ $0.machine == host.machine }),
            housemates.count > 1, !housemates.contains(where: \.isTainted),
            let state = host.process?.state, state.membership.isActive, var run = runs[host.index]
        else { return }
        let now = simulation.now
        let colleagues = state.roster.orderedIDs.filter { !housemates.map(\.member).contains($0) }
        let known = state.peers.knownNetworks
        if known.isEmpty || colleagues.isEmpty || hears(colleagues, in: action, state) {
            run.inTouch = now
        }
        if case .networkSurveyed(let survey) = action {
            let answers = survey.gateways.contains { known.contains($0.network) }
            // The evidence that a companion gave until now takes the margin to expire.
            if exchange(&run.isRouterAnswering, with: answers) || answers {
                run.routerAnswered = now
            }
        }
        runs[host.index] = run
        let isRecent = [run.inTouch, run.routerAnswered].contains { time in
            time.map { now - $0 <= Self.margin } ?? false
        }
        guard state.peers.connectivity == .connected, !isRecent,
            colleagues.contains(where: { state.peers[$0]?.goneSince == nil })
        else { return }
        simulation.fail(.savePermission, "node \(host.index) takes its own machine for the office")
    }

    private func hears(_ colleagues: [MemberID], in action: Action, _ state: NewsroomState) -> Bool
    {
        switch action {
        case .datagram(.beacons(let beacons), _), .message(_, .beacons(let beacons)),
            .message(_, .heardBeacons(let beacons, _)):
            beacons.contains { colleagues.contains($0.member) }
        case .message(let link, _):
            state.peers.linkTable.links[link].map { colleagues.contains($0.member) } ?? false
        default: false
        }
    }
}
