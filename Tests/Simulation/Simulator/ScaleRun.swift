public import Newsroom
internal import Replication

/// Measurements of a newsroom of one size, whose only fault is one partition. Times are in
/// simulated seconds, and nil means that the step timed out.
public struct ScaleFigures: Sendable, Codable {
    /// The number of members. All of them are running.
    public let nodes: Int
    /// The time from the first daemon's start until all nodes see each other and have the same
    /// state. All daemons start within ten seconds.
    public var convergeSeconds: Double?
    /// The time from an editor's claim until every node has it.
    public var claimSeconds: Double?
    /// The time to converge after a 30-second partition into two halves heals.
    public var healSeconds: Double?
    /// The multicast datagrams that an idle node sends per second.
    public var multicast = Rate()
    /// The frames that an idle node sends over its links per second.
    public var streams = Rate()
    /// The average number of links of an idle node.
    public var links = 0.0
    /// The duration of the whole run.
    public var simulatedSeconds = 0.0
    /// The number of actions reduced by all stores during the run.
    public var actions: UInt64 = 0

    /// A rate of traffic, per second.
    public struct Rate: Sendable, Codable {
        /// Datagrams or frames.
        public var packets = 0.0
        /// The bytes, after sealing or framing.
        public var bytes = 0.0
    }
}

/// A run that measures a newsroom of any size: startup, an idle period, a claim, and a partition
/// that heals.
public final class ScaleRun {
    private let simulation: Simulation
    private let nodes: Int
    /// The number of nodes that run, counted from the first.
    private let running: Int
    private var figures: ScaleFigures
    /// The index of the node that last failed the condition. It is checked first.
    private var lastFailedNode = 0

    /// Creates a newsroom of `nodes` stopped members. This takes a moment, because its facts have
    /// real signatures.
    ///
    /// - Parameter running: The number of members that will run. Nil means all.
    public init(
        nodes: Int, running: Int? = nil, policy: LockPolicy = .advisory, seed: UInt64 = 1
    ) {
        var options = Options(seed: seed, policy: policy, faults: .none)
        // Announce each node only once.
        options.discoveryPeriod = .seconds(100_000)
        self.nodes = nodes
        self.running = running ?? nodes
        figures = ScaleFigures(nodes: nodes)
        simulation = Simulation(options, founded: TestNewsroom(members: nodes, policy: policy))
    }

    /// Starts the nodes, waits until they converge, and measures the cost of one claim. Acks from
    /// the machines that are off are injected.
    func measureClaim() throws -> ClaimCost {
        let article = try ArticleID("a-counted-article")
        let costs = CostCounter(of: article, in: simulation)
        simulation.found(members: nodes, running: running, within: 1)
        precondition(wait(.seconds(120)) { self.hasConverged } != nil, "nodes did not converge")
        // Let surplus links close and pending requests finish.
        simulation.run(.seconds(2))
        costs.begin()
        let claimant = simulation.hosts[0]
        simulation.ask(.claim(article, ClaimDetails(), offline: false), claimant)
        simulation.run(.milliseconds(NewsroomLimits.ackBatchDelay.milliseconds))
        let claim = claimant.process?.state.locking.claims.lock(of: article)?.claim
        for host in simulation.hosts.dropFirst(running) {
            let acks = Message.plainAcks(
                claim.map { [PlainAck(article: article, claim: $0.id)] } ?? [], by: host.member)
            costs.observe(.performs(host, .multicast(acks)), in: simulation)
            simulation.dispatch(.datagram(acks, from: host.endpoint), to: claimant)
        }
        simulation.run(.seconds(1))
        return costs.end()
    }

    /// Runs all steps and returns the measurements.
    ///
    /// - Parameter tell: Receives a progress line after each step.
    public func play(reporting output: (String) -> Void = { _ in }) -> ScaleFigures {
        simulation.found(members: nodes, within: 10)
        figures.convergeSeconds = wait(.seconds(600)) { self.hasConverged }
        output("converged after \(ScaleRun.text(figures.convergeSeconds)) s")
        simulation.run(settling)
        measureIdle()
        output("an idle node sends \(Int(figures.streams.bytes)) bytes per second over links")
        figures.claimSeconds = claim("budget", by: 0).flatMap { article in
            wait(.seconds(120), step: .milliseconds(1)) {
                self.all { $0.state.locking.claims.lockTable.contests[article]?.lock != nil }
            }
        }
        output("a claim reached all nodes after \(ScaleRun.text(figures.claimSeconds)) s")
        figures.healSeconds = partition()
        output("healed after \(ScaleRun.text(figures.healSeconds)) s")
        if figures.healSeconds == nil { output(difference) }
        figures.simulatedSeconds = (simulation.now - Instant(microseconds: 0)).seconds
        figures.actions = simulation.actions
        return figures
    }

    // MARK: Steps

    private func measureIdle() {
        let before = simulation.traffic
        simulation.run(ScaleRun.idle)
        let seconds = ScaleRun.idle.seconds
        func rate(_ count: KeyPath<Traffic, UInt64>) -> Double {
            let sent = simulation.traffic[keyPath: count] - before[keyPath: count]
            return Double(sent) / seconds / Double(nodes)
        }
        figures.multicast = .init(packets: rate(\.datagrams), bytes: rate(\.datagramBytes))
        figures.streams = .init(packets: rate(\.frames), bytes: rate(\.frameBytes))
        let ends = simulation.hosts.reduce(0) { $0 + ($1.process?.ends.count ?? 0) }
        figures.links = Double(ends) / Double(nodes)
    }

    @discardableResult
    private func claim(_ name: String, by index: Int) -> ArticleID? {
        guard let article = try? ArticleID(name) else { return nil }
        simulation.ask(.claim(article, ClaimDetails(), offline: false), simulation.hosts[index])
        return article
    }

    /// Splits the newsroom into two halves, claims an article in each, and returns the time to
    /// converge after healing.
    private func partition() -> Double? {
        let middle = nodes / 2
        for one in 0..<middle {
            for other in middle..<nodes {
                simulation.connectivity.cut(from: one, to: other)
                simulation.connectivity.cut(from: other, to: one)
            }
        }
        simulation.connectivityChanged()
        claim("north", by: 0)
        claim("south", by: middle)
        simulation.run(.seconds(30))
        simulation.connectivity.heal()
        simulation.connectivityChanged()
        return wait(.seconds(120)) { self.hasConverged }
    }

    // MARK: Waiting

    /// Advances time until `isDone` returns true. Returns the elapsed seconds, or nil after `most`.
    private func wait(
        _ most: Delay, step: Delay = .milliseconds(100), _ isDone: () -> Bool
    ) -> Double? {
        let began = simulation.now
        while simulation.now - began < most {
            if isDone() { return (simulation.now - began).seconds }
            simulation.run(step)
        }
        return nil
    }

    /// Whether all nodes see each other as here and have the same state as the first.
    private var hasConverged: Bool {
        guard let first = simulation.hosts[0].process?.state else { return false }
        let digest = first.log.replica.digest
        let facts = first.facts.digest
        return all {
            $0.state.peers.membersHere.count == running && $0.state.facts.digest == facts
                && $0.state.log.replica.digest == digest
        }
    }

    /// A description of why the newsroom has not converged.
    private var difference: String {
        let processes = simulation.hosts.compactMap(\.process)
        let seeing = processes.filter { $0.state.peers.membersHere.count == nodes }.count
        let digests = Set(processes.map { $0.state.log.replica.digest }).count
        let middle = nodes / 2
        let crossing = simulation.hosts.filter { $0.index < middle }.reduce(0) { count, host in
            count
                + (host.process?.ends.values ?? [:].values).filter { connection, side in
                    connection[side.other].host.index >= middle
                }.count
        }
        return "\(seeing) of \(nodes) nodes see all members, \(digests) different digests, "
            + "\(crossing) links between the halves"
    }

    private func all(_ holds: (Process) -> Bool) -> Bool {
        for offset in 0..<running {
            let index = (lastFailedNode + offset) % running
            guard let process = simulation.hosts[index].process, holds(process) else {
                lastFailedNode = index
                return false
            }
        }
        return true
    }

    /// The time until links stop relaying the beacons that were requested at startup.
    private var settling: Delay {
        let period =
            simulation.hosts[0].process?.state.roster.beaconPeriod ?? NewsroomLimits.beaconPeriod
        return .milliseconds((period * (NewsroomLimits.feedBeacons + 2)).milliseconds)
    }

    private static let idle = Delay.seconds(30)

    private static func text(_ seconds: Double?) -> String { seconds.map { "\($0)" } ?? "-" }
}

extension Delay {
    var seconds: Double { Double(microseconds) / 1_000_000 }
}
