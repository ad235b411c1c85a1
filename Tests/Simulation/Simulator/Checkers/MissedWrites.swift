internal import Newsroom
internal import Replication

/// I18: a holder without a link permits no save for over 10 s after a beacon has shown her a write
/// that she lacks.
///
/// For example, a firewall blocks Ada's TCP, and she misses the datagrams of Grace's take-over.
/// Grace's beacons still arrive, and announce a version that Ada cannot fetch. The count ends when
/// Grace is no longer heard.
final class MissedWrites: Checker {
    private static let margin = Delay.seconds(10)

    /// The oldest write of each member that a node is known to lack.
    private var shown = PerHost<[MemberID: (beacon: Beacon, at: Instant)]>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, _), .wakes(let host): shown[host.index] = nil
        case .reduced(let host, .datagram(.beacons(let beacons), _), _):
            guard let process = host.process else { return }
            for beacon in beacons where shown[host.index]?[beacon.member] == nil {
                let isAccepted = process.state.peers.detector.newestBeacons[beacon.member] == beacon
                guard isAccepted, lacks(beacon, process) else { continue }
                shown[host.index, default: [:]][beacon.member] = (beacon, simulation.now)
            }
        case .reduced(let host, .tick, _): check(host, simulation)
        default: return
        }
    }

    private func lacks(_ beacon: Beacon, _ process: Process) -> Bool {
        let known = process.state.log.replica.namespaces[beacon.member]?.progress ?? .zero
        return (known.instance, known.version) < (beacon.instance, beacon.version)
    }

    private func check(_ host: Host, _ simulation: Simulation) {
        guard let process = host.process, let all = shown[host.index] else { return }
        let open = all.filter { member, write in
            process.state.peers[member]?.status == .here && lacks(write.beacon, process)
        }
        shown[host.index] = open.isEmpty ? nil : open
        guard open.values.contains(where: { simulation.now - $0.at > Self.margin }),
            process.state.peers.linkTable.links.isEmpty,
            // Nobody else can certify a take-over.
            process.state.facts.voters.current?.configuration.voters != [host.member]
        else { return }
        for claim in host.heldClaims
        where simulation.permits(claim.article, claim.id, on: process.state) {
            simulation.fail(
                .missedWrites,
                "node \(host.index) cannot catch up, but permits a save under "
                    + TraceText.name(claim))
        }
    }
}
