internal import Newsroom
internal import Replication

/// I21: two members who had a link meet again without multicast, whichever starts first.
///
/// It plays one more morning at the end of a run. Ada starts long before Bo, so her dials have
/// failed many times when he comes in. Configured peers would hide a forgotten address.
struct MorningCheck {
    private static let headStart = Delay.seconds(150)
    private static let deadlineSeconds = 60

    private let simulation: Simulation
    private let first: Host
    private let second: Host

    /// Returns nil if the run has configured peers, or no link between two sound members.
    init?(_ simulation: Simulation, seed: UInt64) {
        var random = SplitMix64(seed: seed ^ 0x6d_6f72_6e)
        let hosts = simulation.newsroomHosts
        guard !simulation.options.knowsAddresses, ProgressCheck.isWhole(hosts),
            let first = hosts.randomElement(using: &random),
            let links = first.process?.state.peers.linkTable,
            let second = hosts.filter({ links.direct(to: $0.member) != nil })
                .randomElement(using: &random)
        else { return nil }
        self.simulation = simulation
        self.first = first
        self.second = second
    }

    func run() {
        simulation.hosts.forEach(simulation.stop)
        simulation.run(.seconds(1))
        simulation.rates.isMulticastOn = false
        simulation.start(first)
        simulation.run(Self.headStart)
        simulation.start(second)
        for _ in 0..<Self.deadlineSeconds {
            simulation.run(.seconds(1))
            if hears(first, second), hears(second, first) { return }
        }
        simulation.fail(
            .meetings, "node \(first.index) does not meet node \(second.index), which starts later")
    }

    private func hears(_ listener: Host, _ other: Host) -> Bool {
        listener.process?.state.peers[other.member]?.status == .here
    }
}
