internal import Newsroom
internal import Replication

/// The result of a run.
public struct Outcome: Sendable {
    /// The seed.
    public let seed: UInt64
    /// The violation found, if any.
    public let violation: Violation?
    /// A hash of all output of all nodes.
    public let traceHash: UInt64
    /// The simulated duration of the run, in milliseconds.
    public let milliseconds: Int64
    /// The number of actions reduced by all stores.
    public let actions: UInt64
}

/// One seeded run, from founding the newsroom to the final checks. Editors work while faults are
/// injected, then the faults stop and the newsroom must recover.
public enum Run {
    /// Runs the simulation that `options` describes.
    ///
    /// - Parameter tell: Receives each line of the trace as it is produced.
    public static func play(
        _ options: Options, reporting output: ((String) -> Void)? = nil
    ) -> Outcome {
        var random = SplitMix64(seed: options.seed ^ 0x7275_6e)
        var options = options
        options.knowsAddresses = Bool.random(using: &random)
        if options.isWorkingWeek { (options.faults, options.hasHistory) = (.none, true) }
        if options.hasWriters || options.hasAgents {
            (options.hasSessions, options.hasLines) = (true, true)
        }
        let simulation = Simulation(options)
        simulation.trace.sink = output
        simulation.watch(with: checkers)
        if options.isWorkingWeek {
            WorkingWeek(simulation).play()
        } else {
            runWithFaults(simulation, using: &random)
        }
        return Outcome(
            seed: options.seed, violation: simulation.violation, traceHash: simulation.trace.hash,
            milliseconds: simulation.now.microseconds / 1_000, actions: simulation.actions)
    }

    private static func runWithFaults(_ simulation: Simulation, using random: inout SplitMix64) {
        let options = simulation.options
        simulation.hasRouters = options.seed % 5 < 3
        // No run is long enough to reach the default limit on tombstones.
        if options.seed % 3 == 0 { simulation.retention = .minimal }
        let count = options.nodes ?? Int.random(in: 3...8, using: &random)
        simulation.rates = .drawn(options.faults, using: &random)
        simulation.sample.isOn = options.faults.contains(.network)
        // Membership changes matter more under `quorum`, so more members join late.
        let late = options.policy == .quorum ? 0...4 : 0...1
        let known = max(2, count - Int.random(in: late, using: &random))
        simulation.found(members: known, inviting: count)
        let editors = Editors(simulation, seed: options.seed, late: Array(known..<count))
        for host in simulation.hosts { editors.startEditor(host) }
        let tabs = Programs(simulation, seed: options.seed, articles: editors.articles)
        if options.hasSessions { for host in simulation.hosts { tabs.begin(on: host) } }
        let queue = WaitLineWorkload(simulation, seed: options.seed, articles: editors.articles)
        if options.hasLines {
            simulation.watch(with: [queue])
            for host in simulation.hosts { queue.begin(on: host) }
        }
        let writers = Writers(simulation, seed: options.seed, articles: editors.articles)
        if options.hasWriters {
            simulation.watch(with: [writers])
            for host in simulation.hosts { writers.begin(on: host) }
        }
        let agents = AgentWorkload(simulation, seed: options.seed, articles: editors.articles)
        if options.hasAgents { for host in simulation.hosts { agents.begin(on: host) } }
        if options.faults.contains(.identity) && Bool.random(using: &random) {
            simulation.addForeignNewsroom()
        }
        let nemesis = Nemesis(simulation, seed: options.seed)
        nemesis.begin()
        let seconds =
            options.minutes.map { Int64($0 * 60) } ?? Run.lengths.randomElement(using: &random)
            ?? 30
        if options.policy == .quorum { editors.scheduleJoins(within: max(1, seconds)) }
        simulation.run(.seconds(seconds))
        editors.stop()
        tabs.stop()
        queue.stop()
        writers.stop()
        agents.stop()
        nemesis.end()
        runRecovery(simulation, after: nemesis)
    }

    /// Runs the recovery phase after the faults stop, with its deadline checks.
    private static func runRecovery(_ simulation: Simulation, after nemesis: Nemesis) {
        let options = simulation.options
        if nemesis.hasClones {
            // With three copies, the second takes over the identity 20 s after the first has gone.
            simulation.run(.seconds(25))
            simulation.observe(.clonesMet)
            simulation.run(.seconds(15))
            nemesis.removeClones()
            // The remaining machine resumes 20 s later.
            simulation.run(.seconds(20))
        }
        // A take-over that waits for a yield still changes a lock.
        if options.hasWriters { simulation.run(.seconds(6)) }
        // A lease that ends still changes a lock.
        if options.hasAgents { simulation.run(.milliseconds(AgentWorkload.longestLease)) }
        simulation.waitForClocks()
        // Claims of closed sessions are released after ten seconds, and must then propagate.
        simulation.run(.seconds(options.hasSessions ? 8 : 5))
        simulation.recoverVoters()
        simulation.run(.seconds(5))
        // State lost through a restored or cloned disk cannot be expected to converge this soon.
        if !simulation.hosts.contains(where: \.isTainted) { simulation.observe(.converged) }
        simulation.run(.seconds(25))
        simulation.observe(.finished)
        if options.hasHistory { HistoryCheck(simulation: simulation).run() }
        if options.hasAgents, simulation.violation == nil {
            AskCheck(simulation, seed: options.seed)?.run()
        }
        if options.seed % 4 == 0, simulation.violation == nil {
            var check = ProgressCheck(simulation, seed: options.seed)
            check?.run()
        }
    }

    /// The possible durations of the fault phase, in seconds.
    private static let lengths: [Int64] = [15, 30, 60]

    static var checkers: [any Checker] {
        [
            SameState(), OneHolder(), Clocks(), Tokens(), Certificates(), Voters(), Honesty(),
            Strangers(), Notices(), Unseen(), Refused(), Unverified(), Orphans(), SignsOfLife(),
            Actions(), Sessions(), Lines(), Revisions(), Caps(), Clones(), Admissions(),
            DurableFacts(), SavePermission(), LastRevisions(), Usefulness(), Liveness(),
            UnsavedLocks(), ReportedSaves(), Exclusivity(),
        ]
    }
}

extension Simulation {
    /// Adds the first `members` machines with the founding facts, and starts `running` of them (all
    /// by default) within `seconds`. Later machines, up to `invited` in total, can join.
    func found(
        members: Int, inviting invited: Int = 0, running: Int = .max, within seconds: Int64 = 2
    ) {
        let facts =
            options.isUpgraded
            ? founded.format1Facts(members, inviting: invited)
            : founded.facts(members, inviting: invited)
        let disk = Disk(facts: facts, newsroomKey: founded.newsroomKey)
        for index in 0..<members {
            let host = addHost(
                identity: founded.identities[index], newsroom: founded.newsroom, disk: disk,
                signatures: options.signatures)
            guard index < running else { continue }
            let delay = Int64.random(in: 0...seconds * 1_000, using: &random)
            later(.milliseconds(delay)) { [weak self] in self?.start(host) }
        }
    }

    /// Waits until the nodes' Lamport clocks are close. If a member inflated a clock, entries that
    /// are far ahead take minutes to be accepted. Otherwise one beacon aligns the clocks.
    func waitForClocks() {
        for _ in 0..<10 {
            let clocks = newsroomHosts.compactMap { $0.process?.state.clock.now.value }
            let distance = (clocks.max() ?? 0) - (clocks.min() ?? 0)
            guard distance > LamportClock.block * 2 else { return }
            run(.seconds(30))
        }
    }

    /// Adds a second newsroom on the same network.
    func addForeignNewsroom() {
        let foreign = TestNewsroom.foreign
        for index in 0..<2 {
            let host = addHost(
                identity: foreign.identities[index], newsroom: foreign.newsroom,
                disk: Disk(facts: foreign.facts(2), newsroomKey: foreign.newsroomKey),
                signatures: options.signatures)
            start(host)
        }
    }

    /// The newsroom's running machines that are members according to `knownFacts`, or are joining
    /// with a valid invite.
    var newsroomHosts: [Host] {
        let roster = knownFacts.roster
        return hosts.filter { host in
            guard host.newsroom == founded.newsroom, host.isRunning, let state = host.process?.state
            else { return false }
            if let held = state.invitation {
                let invite = knownFacts.invite(of: held.inviteKey)
                return invite.map { roster.usesLeft[$0.id] != nil } ?? false
            }
            return roster.includes(host.member)
        }
    }

    /// Returns whether any node knows that this machine's key was removed. The machine itself may
    /// not know yet.
    func isRemoved(_ host: Host) -> Bool { knownFacts.isExcluded(host.member) }
}
