internal import Newsroom
internal import Replication

/// Checks that a replayed beacon never makes a member look alive. A beacon counts only if its
/// counter is new for its instance, and the instance was proven live by a link or by a recent echo.
final class SignsOfLife: Checker {
    /// A node's knowledge of one member.
    private struct BeaconHistory {
        /// The instances proven live, each with the highest beacon counter accepted.
        var proven: [Instance: UInt64] = [:]
        /// When the node last accepted a sign of life, by its own clock.
        var heard: Moment?
    }

    private var histories = PerHost<[MemberID: BeaconHistory]>()
    /// When each beacon was signed, by its mark. A beacon that echoes a mark was signed later.
    private var signed: [BeaconMark: Instant] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, _): histories[host.index] = [:]
        case .reduced(let host, let event, _):
            guard let process = host.process else { return }
            switch event {
            case .datagram(.beacons(let beacons), _):
                checkBeacons(beacons, nil, process, host, simulation)
            case .message(let link, .beacons(let beacons)),
                .message(let link, .heardBeacons(let beacons, _)):
                checkBeacons(
                    beacons, process.state.peers.linkTable.links[link]?.member, process, host,
                    simulation)
            case .message(let link, .hello(let hello)):
                guard let other = process.state.peers.linkTable.links[link]?.member else { return }
                histories[host.index]?[other, default: BeaconHistory()].proven[
                    hello.instance, default: 0] += 0
            case .message, .linkUp, .started: break
            default: return
            }
            var seen = histories[host.index].take() ?? [:]
            // order-free: each on its own
            for (member, peer) in process.state.peers.detector.peers {
                seen[member, default: BeaconHistory()].heard = peer.heard
            }
            // A node forgets the counters of a removed member, whose removal may be invalidated.
            // order-free: each on its own
            for member in seen.keys.filter({ process.state.peers[$0] == nil }) {
                if let proven = seen[member]?.proven {
                    seen[member]?.proven = proven.mapValues { _ in 0 }
                }
            }
            histories[host.index] = seen
        case .performs(let host, .multicast(.beacons(let beacons))),
            .performs(let host, .send(.beacons(let beacons), _)):
            for beacon in beacons where beacon.member == host.member {
                signed[beacon.mark] = simulation.now
            }
        default: return
        }
    }

    /// Returns whether the beacon echoes a recent one, which shows that it is not much older than
    /// the network's maximum delay. The echoed beacon may itself have been relayed for as long as
    /// its member counted as here.
    private func echoesRecentBeacon(_ beacon: Beacon, _ simulation: Simulation) -> Bool {
        let most = Delay.seconds(simulation.rates.stragglers > 0 ? 80 : 20)
        return beacon.echoes.contains { mark in
            signed[mark].map { simulation.now - $0 < most } ?? false
        }
    }

    private func checkBeacons(
        _ beacons: [Beacon], _ linked: MemberID?, _ process: Process, _ host: Host,
        _ simulation: Simulation
    ) {
        // A member that lies about its clock re-signs its beacons as they are sent.
        for beacon in beacons where signed[beacon.mark] == nil {
            signed[beacon.mark] = simulation.now
        }
        var fresh: [MemberID] = []
        for beacon in beacons {
            let known = histories[host.index]?[beacon.member]?.proven[beacon.instance]
            guard known != nil || linked == beacon.member || echoesRecentBeacon(beacon, simulation)
            else {
                continue
            }
            let highest = known ?? 0
            if beacon.counter > highest || linked == beacon.member { fresh.append(beacon.member) }
            // A beacon that the node ignored, for example during a handshake, may count if it
            // arrives again.
            let peer = process.state.peers[beacon.member]
            let isCounted =
                peer?.instance == beacon.instance && peer?.counter ?? 0 >= beacon.counter
            histories[host.index]?[beacon.member, default: BeaconHistory()].proven[
                beacon.instance] =
                isCounted ? max(beacon.counter, highest) : highest
        }
        for beacon in beacons where !fresh.contains(beacon.member) {
            guard let now = process.state.peers[beacon.member]?.heard,
                now != histories[host.index]?[beacon.member]?.heard
            else { continue }
            simulation.fail(
                .beacons,
                "node \(host.index) accepted the old beacon \(beacon.counter) of "
                    + "\(TraceText.short(beacon.member)) as a sign of life")
        }
    }
}
