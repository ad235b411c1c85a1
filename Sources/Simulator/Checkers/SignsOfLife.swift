internal import Newsroom
internal import Replication

/// Beacons count as signs of life only above all that was heard of their run, and only of a run
/// that a link has shown to be alive: what somebody recorded raises nobody.
final class SignsOfLife: Checker {
    /// What a node has heard of a member.
    private struct Sight {
        /// The runs that links have shown to be alive, each with the highest beacon that counted.
        var proven: [Instance: UInt64] = [:]
        /// When a sign of life last counted, by the node's own clock.
        var heard: Moment?
    }

    private var sights = PerHost<[MemberID: Sight]>()
    /// When beacons were signed, by their marks: what echoes one was signed later.
    private var signed: [BeaconMark: Instant] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, _): sights[host.index] = [:]
        case .reduced(let host, let event, _):
            guard let process = host.process else { return }
            switch event {
            case .datagram(.beacons(let beacons), _): judge(beacons, nil, process, host, simulation)
            case .message(let link, .beacons(let beacons)),
                .message(let link, .heardBeacons(let beacons, _)):
                judge(
                    beacons, process.state.linkTable.links[link]?.member, process, host, simulation)
            case .message(let link, .hello(let hello)):
                guard let other = process.state.linkTable.links[link]?.member else { return }
                sights[host.index]?[other, default: Sight()].proven[hello.instance, default: 0] += 0
            case .message, .linkUp, .started: break
            default: return
            }
            var seen = sights[host.index].take() ?? [:]
            for (member, peer) in process.state.detector.peers {  // order-free: each on its own
                seen[member, default: Sight()].heard = peer.heard
            }
            sights[host.index] = seen
        case .carriesOut(let host, .multicast(.beacons(let beacons))),
            .carriesOut(let host, .send(.beacons(let beacons), _)):
            for beacon in beacons where beacon.member == host.member {
                signed[beacon.mark] = simulation.now
            }
        default: return
        }
    }

    /// Whether the beacon shows that it is not much older than what the network may delay: what it
    /// echoes may itself have come by a relay, as late as its member was thought to be here.
    private func echoesNews(_ beacon: Beacon, _ simulation: Simulation) -> Bool {
        let most = Delay.seconds(simulation.rates.stragglers > 0 ? 80 : 20)
        return beacon.echoes.contains { mark in
            signed[mark].map { simulation.now - $0 < most } ?? false
        }
    }

    private func judge(
        _ beacons: [Beacon], _ linked: MemberID?, _ process: Process, _ host: Host,
        _ simulation: Simulation
    ) {
        // A member that lies about its clock signs its beacons anew on their way.
        for beacon in beacons where signed[beacon.mark] == nil {
            signed[beacon.mark] = simulation.now
        }
        var fresh: [MemberID] = []
        for beacon in beacons {
            let known = sights[host.index]?[beacon.member]?.proven[beacon.instance]
            guard known != nil || linked == beacon.member || echoesNews(beacon, simulation) else {
                continue
            }
            let highest = known ?? 0
            if beacon.counter > highest || linked == beacon.member { fresh.append(beacon.member) }
            // One that the node did not count, as before a greeting was complete, may come again.
            let peer = process.state.detector.peers[beacon.member]
            let isCounted =
                peer?.instance == beacon.instance && peer?.counter ?? 0 >= beacon.counter
            sights[host.index]?[beacon.member, default: Sight()].proven[beacon.instance] =
                isCounted ? max(beacon.counter, highest) : highest
        }
        for beacon in beacons where !fresh.contains(beacon.member) {
            guard let now = process.state.detector.peers[beacon.member]?.heard,
                now != sights[host.index]?[beacon.member]?.heard
            else { continue }
            simulation.fail(
                .beacons,
                "for node \(host.index) the old beacon \(beacon.counter) of "
                    + "\(TraceText.short(beacon.member)) is a sign of life")
        }
    }
}
