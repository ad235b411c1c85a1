internal import Newsroom
internal import Replication

/// I12: the evidence from which a node concludes that it is alone is true. A firewall is not taken
/// for a crash, and a hotspot is not taken for the office.
final class AloneEvidence: Checker {
    /// The number of networks that each daemon may know: those that it started with or had nearly
    /// learned, and those that its editor trusted.
    private var allowedNetworks = PerHost<Int>()
    /// When each daemon last took each member for crashed.
    private var crashes = PerHost<[MemberID: Moment]>()
    /// The members that each daemon did not know to be down when it probed their address.
    private var suspects = PerHost<Set<MemberID>>()
    /// The members whose goodbye each machine has received. They can be down without a crash.
    private var departed = PerHost<Set<MemberID>>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, let boot):
            allowedNetworks[host.index] =
                boot.memory.knownNetworks.count
                + boot.memory.candidateNetworks.count {
                    $0.connected > NewsroomLimits.probation / 2
                }
            crashes[host.index] = [:]
        case .reduced(let host, .command(_, .setNetwork(_, isKnown: true)), _):
            allowedNetworks[host.index] = host.process?.state.peers.knownNetworks.count
        case .reduced(let host, .networkIdentified, _):
            // No run is long enough for a second network to become known.
            let known = host.process?.state.peers.knownNetworks ?? []
            guard known.count > max(1, allowedNetworks[host.index] ?? 0) else { return }
            simulation.fail(.savePermission, "node \(host.index) trusts a second network too soon")
        case .reduced(let host, .dialFailed(let endpoint, _), let effects):
            guard effects.contains(.probePath(endpoint)), let state = host.process?.state,
                let member = state.peers.linkTable.addresses.addresses[endpoint]?.member
            else { return }
            suspects[host.index, default: []].insert(member)
        case .reduced(let host, .pathProbed(let endpoint, _), _):
            checkCrash(at: endpoint, host, simulation)
        case .reduced(let host, .datagram(.beacons(let beacons), _), _),
            .reduced(let host, .message(_, .beacons(let beacons)), _),
            .reduced(let host, .message(_, .heardBeacons(let beacons, _)), _):
            for beacon in beacons where beacon.isGoodbye {
                departed[host.index, default: []].insert(beacon.member)
            }
        default: return
        }
    }

    private func checkCrash(at endpoint: Endpoint, _ host: Host, _ simulation: Simulation) {
        guard let state = host.process?.state,
            let member = state.peers.linkTable.addresses.addresses[endpoint]?.member,
            suspects[host.index]?.remove(member) != nil, let peer = state.peers[member],
            peer.isDown, departed[host.index]?.contains(member) != true
        else { return }
        if simulation.connectivity.firewalls[host.index] == .local {
            simulation.fail(.savePermission, "node \(host.index) takes its firewall for a crash")
        }
        let now = state.now.monotonic
        let isSecond = crashes[host.index]?.contains { other, time in
            other != member && now - time < .seconds(10)
                && departed[host.index]?.contains(other) != true
                && state.peers[other]?.isDown == true
        }
        if isSecond == true {
            simulation.fail(.savePermission, "node \(host.index) counts two crashes within 10 s")
        }
        crashes[host.index]?[member] = now
    }
}
