import Newsroom
import Testing
import Wire

@testable import Simulator

/// A simulated newsroom that a test drives step by step:
/// `cluster[0].claim("a"); cluster.partition([0], [1, 2]); cluster.run(.seconds(5))`.
///
/// All checkers are active. A violation fails the test and stops the simulation. The network and
/// the disks have no faults until the test changes the rates.
final class Cluster {
    let simulation: Simulation
    let log = ClusterLog()
    private var isReported = false

    /// - Parameters:
    ///   - count: the number of machines, each with its own key.
    ///   - known: how many of them are members from the start; nil means all. The others have an
    ///     invite code, and are off until the test starts them.
    ///   - isStarted: whether the members are running from the start.
    ///   - keeping: how long the machines retain ended claims.
    ///   - hasHistory: whether the machines keep journals.
    ///   - knowsAddresses: whether each machine has the others as configured peers.
    init(
        _ count: Int, founded: TestNewsroom = .advisory, seed: UInt64 = 1,
        knowing known: Int? = nil, signatures: Signatures = .keyedHash, isStarted: Bool = true,
        keeping: RetentionPolicy = RetentionPolicy(), hasHistory: Bool = false,
        knowsAddresses: Bool = true
    ) {
        var options = Options(seed: seed, policy: founded.policy, faults: .none)
        options.signatures = signatures
        options.knowsAddresses = knowsAddresses
        options.hasHistory = hasHistory
        simulation = Simulation(options, founded: founded)
        simulation.retention = keeping
        let known = known ?? count
        simulation.watch(with: [log] + Run.checkers)
        simulation.recorder = { [log] in log.recorder(of: $0) }
        let facts = founded.facts(known, inviting: count)
        for index in 0..<count {
            let host = simulation.addHost(
                identity: founded.identities[index], newsroom: founded.newsroom,
                disk: Disk(
                    facts: index < known ? facts : [],
                    newsroomKey: index == 0 ? founded.newsroomKey : nil),
                signatures: signatures)
            if index >= known { simulation.invite(host, with: founded.codes[index - 1]) }
        }
        for index in 0..<known where isStarted { start(index) }
    }

    subscript(index: Int) -> Node { Node(host: simulation.hosts[index], cluster: self) }

    var nodes: [Node] { simulation.hosts.map { Node(host: $0, cluster: self) } }

    var violation: Violation? { simulation.violation }

    /// The fault rates of the network and the disks.
    var rates: FaultRates {
        get { simulation.rates }
        set { simulation.rates = newValue }
    }

    /// Stops the editors from marking notices as seen automatically.
    func leaveNoticesUnseen() { simulation.marksNoticesSeen = false }

    /// Makes every transaction take exactly this long.
    func setDiskDelay(_ span: Span) {
        simulation.rates.diskDelay = .milliseconds(span.milliseconds)
        simulation.rates.leastDiskDelay = simulation.rates.diskDelay
    }

    // MARK: Time

    func run(_ span: Span) {
        simulation.run(.milliseconds(span.milliseconds))
        reportViolation()
    }

    /// Suspends every machine for a second, during which its clocks advance by an additional
    /// `span`. Machines that are off stay off for as long.
    func leap(_ span: Span) {
        let sleepers = simulation.hosts.filter(\.isRunning)
        sleepers.forEach(simulation.sleep)
        run(.seconds(1))
        for host in simulation.hosts {
            if host.isAsleep {
                simulation.wake(host, leap: span.milliseconds)
            } else {
                host.clock.leap += span.milliseconds
                host.clock.wallOffset += span.milliseconds
            }
        }
        reportViolation()
    }

    /// Ends all faults, and runs until the checkers require convergence.
    func settle() {
        simulation.rates = .calm
        heal()
        run(.seconds(10))
        simulation.observe(.converged)
        run(.seconds(25))
        simulation.observe(.finished)
        reportViolation()
    }

    // MARK: Machines

    func start(_ index: Int) { act(on: index, simulation.start) }

    /// Kills a machine's daemon. The kernel closes its connections.
    func crash(_ index: Int) { act(on: index, simulation.crash) }

    /// Stops a machine's daemon as a service manager does. It has exited 50 ms later.
    func stop(_ index: Int) { act(on: index, simulation.stop) }

    /// Cuts a machine's power. Its peers are not notified.
    func cutPower(_ index: Int) { act(on: index, simulation.cutPower) }

    /// Suspends a machine after notifying its daemon, as logind does.
    func closeLid(_ index: Int) {
        act(on: index, simulation.announceSleep)
        run(.milliseconds(100))
        suspend(index)
    }

    /// Suspends a machine without notifying its daemon.
    func suspend(_ index: Int) { act(on: index, simulation.sleep) }

    /// Resumes a machine, and advances its clocks by an additional `leap`.
    func wake(_ index: Int, leap: Span = .seconds(0)) {
        act(on: index) { simulation.wake($0, leap: leap.milliseconds) }
    }

    /// Restores an older copy of a machine's disk, and starts the machine.
    func restore(_ disk: Disk, to index: Int) {
        act(on: index) { host in
            simulation.crash(host)
            simulation.taint(host)
            host.disk = disk
            simulation.start(host)
        }
    }

    /// Puts a copy of a machine's disk, key included, into another machine, and starts that.
    ///
    /// - Returns: the new machine's index.
    func duplicate(_ index: Int, as disk: Disk) -> Int {
        let host = simulation.hosts[index]
        let duplicate = simulation.addHost(
            identity: host.identity, newsroom: host.newsroom, disk: disk,
            signatures: simulation.options.signatures)
        simulation.taint(host)
        act(on: duplicate.index, simulation.start)
        return duplicate.index
    }

    /// Offsets a machine's wall clock from the simulation's.
    func setWallClock(of index: Int, by offset: Span) {
        simulation.hosts[index].clock.wallOffset = offset.milliseconds
    }

    /// Gives another invite code to a machine that has never been started.
    func invite(_ index: Int, with code: JoinCode) {
        let host = simulation.hosts[index]
        precondition(host.runs == 0, "node \(index) has joined already")
        simulation.invite(host, with: code)
    }

    func dispatch(_ action: Action, to index: Int) {
        act(on: index) { simulation.dispatch(action, to: $0) }
    }

    private func act(on index: Int, _ act: (Host) -> Void) {
        act(simulation.hosts[index])
        reportViolation()
    }

    // MARK: Connectivity

    /// Partitions the network into these groups.
    func partition(_ parts: [Int]...) { partition(parts) }

    func partition(_ parts: [[Int]]) {
        cut(
            parts.flatMap { part in
                parts.filter { $0 != part }.flatMap { other in
                    part.flatMap { from in other.map { (from, $0) } }
                }
            })
    }

    /// Cuts exactly these one-way paths between machines.
    func cut(_ ways: [(from: Int, to: Int)]) {
        simulation.connectivity.heal()
        for way in ways { simulation.connectivity.cut(from: way.from, to: way.to) }
        simulation.connectivityChanged()
    }

    /// Moves a machine to another network, and notifies its daemon of the change.
    func carryAway(_ index: Int) {
        act(on: index, simulation.carryHome)
    }

    func heal() { cut([]) }

    // MARK: Watching

    /// Returns the traffic of all machines since the last call: messages by kind, and dials.
    func takeTraffic() -> (messages: [String: Int], dials: Int) {
        defer { log.forgetTraffic() }
        return (log.messages, log.dials)
    }

    func reportViolation() {
        guard let violation, !isReported else { return }
        isReported = true
        Issue.record("seed \(simulation.options.seed): \(violation)")
    }
}

extension TestNewsroom {
    /// A newsroom in which the second and third members are also admins.
    static let withAdmins = TestNewsroom(members: 8, policy: .advisory, admins: [1, 2])
}
