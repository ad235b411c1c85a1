import Newsroom
import Testing
import Wire

@testable import Simulator

/// A simulated newsroom that is driven by a script instead of by a seed alone:
/// `cluster[0].claim("a"); cluster.partition([0], [1, 2]); cluster.run(.seconds(5))`.
///
/// All checkers watch every script: what they find wrong fails the test, and the script then stands
/// still. Nothing is drawn beyond what a quiet LAN and good disks do,
/// until the script changes the rates.
final class Cluster {
    let simulation: Simulation
    let log = ClusterLog()
    private var isReported = false

    /// - Parameters:
    ///   - count: the machines, each with a key of its own.
    ///   - known: how many of them everybody knows from the beginning; whoever comes later has the
    ///     code of an invite, and is off until the script starts it. Nil means all.
    ///   - isStarted: whether the known machines are on from the beginning.
    ///   - keeping: how much of what is over the machines keep.
    ///   - hasHistory: whether the machines keep journals.
    init(
        _ count: Int, founded: TestNewsroom = .advisory, seed: UInt64 = 1,
        knowing known: Int? = nil, signatures: Signatures = .keyedHash, isStarted: Bool = true,
        keeping: RetentionPolicy = RetentionPolicy(), hasHistory: Bool = false
    ) {
        var options = Options(seed: seed, policy: founded.policy, faults: .none)
        options.signatures = signatures
        options.knowsAddresses = true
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

    /// How the network and the disks do from now on.
    var rates: FaultRates {
        get { simulation.rates }
        set { simulation.rates = newValue }
    }

    /// Lets no editor look at what it is told, but by the script's word.
    func leaveNoticesUnseen() { simulation.marksNoticesSeen = false }

    /// Lets every transaction take exactly this long.
    func setDiskDelay(_ span: Span) {
        simulation.rates.diskDelay = .milliseconds(span.milliseconds)
        simulation.rates.leastDiskDelay = simulation.rates.diskDelay
    }

    // MARK: Time

    func run(_ span: Span) {
        simulation.run(.milliseconds(span.milliseconds))
        reportViolation()
    }

    /// Every machine sleeps for a second, which is `span` more by its own clocks: a week in no
    /// time. Machines that are off are off for as long.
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

    /// Mends all and waits until all must be well, as the checkers know it.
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

    /// Ends a machine's daemon without a word; the kernel closes its connections.
    func crash(_ index: Int) { act(on: index, simulation.crash) }

    /// Ends a machine's daemon as a service manager does; it is off 50 ms later.
    func stop(_ index: Int) { act(on: index, simulation.stop) }

    /// Takes a machine's power away: nobody tells its peers.
    func cutPower(_ index: Int) { act(on: index, simulation.cutPower) }

    /// Closes a machine's lid after telling its daemon, as logind does.
    func closeLid(_ index: Int) {
        act(on: index, simulation.announceSleep)
        run(.milliseconds(100))
        suspend(index)
    }

    /// Suspends a machine without telling its daemon.
    func suspend(_ index: Int) { act(on: index, simulation.sleep) }

    /// Opens it, `leap` later than the world's clock says.
    func wake(_ index: Int, leap: Span = .seconds(0)) {
        act(on: index) { simulation.wake($0, leap: leap.milliseconds) }
    }

    /// Puts an older copy of its disk into a machine, and starts it.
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
    func clone(_ index: Int, as disk: Disk) -> Int {
        let host = simulation.hosts[index]
        let twin = simulation.addHost(
            identity: host.identity, newsroom: host.newsroom, disk: disk,
            signatures: simulation.options.signatures)
        simulation.taint(host)
        act(on: twin.index, simulation.start)
        return twin.index
    }

    /// Sets a machine's wall clock this far from the world's.
    func setWallClock(of index: Int, by offset: Span) {
        simulation.hosts[index].clock.wallOffset = offset.milliseconds
    }

    /// Gives a machine that was never on another code.
    func invite(_ index: Int, with code: JoinCode) {
        let host = simulation.hosts[index]
        precondition(host.runs == 0, "node \(index) has joined already")
        simulation.invite(host, with: code)
    }

    func dispatch(_ event: Event, to index: Int) {
        act(on: index) { simulation.dispatch(event, to: $0) }
    }

    private func act(on index: Int, _ act: (Host) -> Void) {
        act(simulation.hosts[index])
        reportViolation()
    }

    // MARK: Connectivity

    /// Lets each group talk only within itself.
    func partition(_ parts: [Int]...) { partition(parts) }

    func partition(_ parts: [[Int]]) {
        cut(
            parts.flatMap { part in
                parts.filter { $0 != part }.flatMap { other in
                    part.flatMap { from in other.map { (from, $0) } }
                }
            })
    }

    /// Cuts exactly these ways, each from one machine to another.
    func cut(_ ways: [(from: Int, to: Int)]) {
        simulation.connectivity.heal()
        for way in ways { simulation.connectivity.cut(from: way.from, to: way.to) }
        simulation.connectivityChanged()
    }

    /// Carries a machine away from the others' network, which it notices.
    func carryAway(_ index: Int) {
        act(on: index, simulation.carryHome)
    }

    func heal() { cut([]) }

    // MARK: Watching

    /// What all machines have sent since the script last asked: messages by kind, and dials.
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
    /// Two admins beside the founder: the second and the third member.
    static let withAdmins = TestNewsroom(members: 8, policy: .advisory, admins: [1, 2])
}
