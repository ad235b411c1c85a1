internal import Newsroom
internal import Replication

/// I12 in runs with sites, judged by who is really working and by what really arrives.
///
/// A machine's *desk* is the daemons on that machine, and its editor's other machines on its LAN.
/// If a colleague is at work and no colleague receives anything from the desk, the machine must
/// refuse saves in two cases: at a site that has met its hub, and while colleagues' beacons keep
/// arriving. In any other case it cannot tell its situation from an empty office.
///
/// A desk must also not make its own network count as the office.
final class LoneEditors: Checker {
    private struct Run {
        /// When a colleague last received something from the desk, or the machine had no means to
        /// notice that none does.
        var inTouch: Instant
        /// The period in which colleagues' beacons have arrived without a gap or a goodbye.
        var receiving: (since: Instant, until: Instant)?
        var counters: [MemberID: (instance: Instance, counter: UInt64)] = [:]
    }

    /// The documented 7.4 s, plus clock drift.
    private static let margin = Delay.milliseconds(7_450)
    /// The time for which a node stays alone while it connects to an arriving colleague.
    private static let arrival = Delay.milliseconds(NewsroomLimits.arrivalGrace.milliseconds)
    /// A longer pause between beacons may mean that the colleagues have left.
    private static let gap = Delay.milliseconds(2_500)

    private var runs = PerHost<Run>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard simulation.options.hasSites else { return }
        if case .starts(let host, _) = observation {
            runs[host.index] = Run(inTouch: simulation.now)
        }
        guard case .reduced(let host, let action, _) = observation, let state = host.process?.state
        else { return }
        switch action {
        case .datagram(.beacons(let beacons), _), .message(_, .beacons(let beacons)),
            .message(_, .heardBeacons(let beacons, _)):
            for beacon in beacons {
                recordArrival(from: beacon.member, at: host, simulation)
                record(beacon, at: host, simulation)
            }
        case .linkUp(_, let member, _, _): recordArrival(from: member, at: host, simulation)
        case .networkIdentified(let network) where state.peers.knownNetworks == [network]:
            checkLearning(by: host, simulation)
        case .tick: checkPermission(of: host, state, simulation)
        default: return
        }
    }

    private func isOnDesk(_ other: Host, of host: Host, _ simulation: Simulation) -> Bool {
        if other.machine == host.machine { return true }
        guard simulation.place(of: other, for: host) == .onLink else { return false }
        let areLinked = host.process?.state.locking.claims.isSameEditor(host.member, other.member)
        return areNamesakes(host, other) || areLinked ?? false
    }

    private func areNamesakes(_ one: Host, _ other: Host) -> Bool {
        Set([one.index, other.index]) == [Sites.ada, Sites.laptop]
    }

    private func recordArrival(from member: MemberID, at listener: Host, _ simulation: Simulation) {
        guard let sender = simulation.hosts.first(where: { $0.member == member }) else { return }
        for host in simulation.hosts
        where isOnDesk(sender, of: host, simulation) && !isOnDesk(listener, of: host, simulation) {
            runs[host.index]?.inTouch = simulation.now
        }
    }

    private func record(_ beacon: Beacon, at host: Host, _ simulation: Simulation) {
        guard var run = runs[host.index],
            let sender = simulation.hosts.first(where: { $0.member == beacon.member }),
            sender.process?.state.node.instance == beacon.instance,
            host.process?.state.roster.includes(beacon.member) == true,
            !isOnDesk(sender, of: host, simulation)
        else { return }
        if let last = run.counters[beacon.member], last.instance == beacon.instance,
            last.counter >= beacon.counter
        {
            return
        }
        let now = simulation.now
        let since = run.receiving.flatMap { now - $0.until <= Self.gap ? $0.since : nil }
        run.receiving = beacon.isGoodbye ? nil : (since ?? now, now)
        run.counters[beacon.member] = (beacon.instance, beacon.counter)
        runs[host.index] = run
    }

    private func checkPermission(of host: Host, _ state: NewsroomState, _ simulation: Simulation) {
        let now = simulation.now
        let isRemote = simulation.connectivity.site.contains(host.index)
        let knowsHub = isRemote && state.peers.configuredPeers.contains { $0.member != nil }
        let knowsNetwork = state.peers.usesKnownNetworks && !state.peers.knownNetworks.isEmpty
        let isShared = simulation.hosts.contains { $0 !== host && $0.machine == host.machine }
        // Two daemons on one machine count as colleagues until it knows a network or a hub.
        if isRemote ? !knowsHub : isShared && !knowsNetwork { runs[host.index]?.inTouch = now }
        guard let run = runs[host.index], now - run.inTouch > Self.margin,
            state.peers.connectivity.cutOffReason == nil, state.membership.isActive,
            let colleague = simulation.hosts.first(where: {
                $0.isRunning && $0.index != Sites.hub && state.roster.includes($0.member)
                    && !isOnDesk($0, of: host, simulation) && !areNamesakes($0, host)
            })
        else { return }
        let isUnheard = run.receiving.map {
            now - $0.until <= Self.gap
                && now > max($0.since, run.inTouch) + Self.margin + Self.arrival
        }
        guard knowsHub || isUnheard ?? false else { return }
        simulation.fail(
            .savePermission,
            "node \(host.index) permits saves \(knowsHub ? "without its hub" : "while unheard"), "
                + "although node \(colleague.index) is working")
    }

    private func checkLearning(by host: Host, _ simulation: Simulation) {
        let hasColleague = simulation.hosts.contains {
            simulation.place(of: $0, for: host) == .onLink && !areNamesakes($0, host)
        }
        guard !hasColleague else { return }
        simulation.fail(.savePermission, "node \(host.index) takes its own desk for the office")
    }
}
