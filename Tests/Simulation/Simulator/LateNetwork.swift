internal import Newsroom
internal import Replication

/// A laptop's morning in a newsroom of 14. Ada left last, with an article that Bo has claimed
/// since. Her network comes up to 10 s after her wake, with a new address. When Bo has left, she
/// docks and undocks. Even seeds have no multicast.
package struct LateNetwork {
    private static let newsroom = TestNewsroom(members: 14, policy: .advisory)

    package private(set) var faults: Set<String> = []
    /// The time from the network's arrival until she is connected.
    package private(set) var milliseconds: Int64 = 0

    package init(seed: UInt64) {
        var options = Options(seed: seed, faults: .none)
        options.knowsAddresses = true
        let simulation = Simulation(options, founded: Self.newsroom)
        defer { simulation.end() }
        simulation.hasRouters = true
        simulation.rates.isMulticastOn = !seed.isMultiple(of: 2)
        simulation.found(members: 14)
        simulation.run(.seconds(10))
        guard let article = try? ArticleID("budget") else { return }
        let ada = simulation.hosts[0]
        let bo = simulation.hosts[1]
        let runner = StepRunner(simulation)
        runner.act(.claim, ada, article)
        simulation.hosts.dropFirst().forEach(simulation.stop)
        simulation.run(.seconds(30))
        simulation.announceSleep(ada)
        simulation.sleep(ada)
        simulation.start(bo)
        simulation.run(.seconds(10))
        runner.act(.take, bo, article, .flag(.offline))
        let delay = Int64.random(in: 0...10_000, using: &simulation.random)
        simulation.delayNetwork(of: ada, by: .milliseconds(delay), withNewAddress: true)
        simulation.wake(ada)
        var connectivity: ConnectivityState? { ada.process?.state.peers.connectivity }
        milliseconds = -delay
        while connectivity != .connected, milliseconds < 30_000 {
            if connectivity == .alone { faults.insert("alone while Bo is at work") }
            if connectivity == .cutOff(.hearsNobody) {
                faults.insert("a false alarm after the wake")
            }
            simulation.run(.milliseconds(10))
            milliseconds += 10
        }
        simulation.stop(bo)
        simulation.run(.seconds(15))
        for step in 0..<100 {
            if step.isMultiple(of: 50) { simulation.toggleDock(of: ada) }
            if connectivity != .alone { faults.insert("interrupted by docking") }
            simulation.run(.milliseconds(100))
        }
    }
}
