package import Newsroom
internal import Replication

public struct Outcome: Sendable {
    public let seed: UInt64
    public let violation: Violation?
    /// A hash of all output of all nodes.
    public let traceHash: UInt64
    /// The simulated duration of the run, in milliseconds.
    public let milliseconds: Int64
    /// The number of actions reduced by all stores.
    public let actions: UInt64
    /// The rare branches that the nodes took.
    package let rareBranches: Set<RareBranch>
    /// The invariants that were not checked in full.
    public let exemptions: [Invariant]
    /// The machines that hold each article at the end, by index.
    let holders: [ArticleID: [Int]]
    /// The acts and faults of the run. Nil for a working week or year.
    public let script: Script?
}

/// One run, from founding the newsroom to the final checks. Editors work while faults are injected,
/// then the faults stop and the newsroom must recover.
public enum Run {
    /// Runs the simulation that `options` describes.
    ///
    /// - Parameter output: Receives each line of the trace as it is produced.
    public static func play(
        _ options: Options, reporting output: ((String) -> Void)? = nil
    ) -> Outcome {
        var random = SplitMix64(seed: options.seed ^ 0x7275_6e)
        var options = options
        options.knowsAddresses = Bool.random(using: &random) && !options.hasSites
        if options.isWorkingWeek || options.isWorkingYear {
            options.faults = .none
            options.hasHistory = true
        }
        if options.hasWriters || options.hasAgents {
            options.hasSessions = true
            options.hasLines = true
        }
        return play(options, reporting: output) { runner in
            if options.isWorkingWeek { return SimulatedOffice(runner.simulation).playWeek() }
            if options.isWorkingYear { return WorkingYear(runner.simulation).play() }
            runWithFaults(runner, using: &random)
        }
    }

    /// Plays a script, optionally with a planted bug.
    public static func play(
        _ script: Script, bug: PlantedBug? = nil, reporting output: ((String) -> Void)? = nil
    ) -> Outcome {
        var options = script.options
        options.bug = bug
        return play(options, reporting: output) { runner in
            let simulation = runner.simulation
            for step in script.steps {
                if step.at > simulation.now { simulation.run(step.at - simulation.now) }
                if simulation.violation == nil { runner.perform(step) }
            }
        }
    }

    private static func play(
        _ options: Options, reporting output: ((String) -> Void)?, _ body: (StepRunner) -> Void
    ) -> Outcome {
        let simulation = Simulation(options)
        simulation.trace.sink = output
        simulation.watch(with: checkers)
        let runner = StepRunner(simulation)
        body(runner)
        var steps = runner.steps
        if let last = steps.last, last.verb != .setup(.recover) {
            // A violation ended the run early.
            steps.append(Step(at: simulation.now + .seconds(1), verb: .setup(.recover), words: []))
        }
        return Outcome(
            seed: options.seed, violation: simulation.violation, traceHash: simulation.trace.hash,
            milliseconds: simulation.now.microseconds / 1_000, actions: simulation.actions,
            rareBranches: simulation.rareBranches,
            exemptions: Invariant.allCases.filter(simulation.isExempt),
            holders: runner.holders, script: steps.isEmpty ? nil : Script(steps: steps))
    }

    private static func runWithFaults(_ runner: StepRunner, using random: inout SplitMix64) {
        let simulation = runner.simulation
        let options = simulation.options
        let seed = simulation.options.seed
        runner.perform(
            .setup(.options),
            [
                .flag(.routers, if: seed % 5 < 3 || options.hasSites),
                .flag(.forgetful, if: seed % 3 == 0),
            ]
                + Script.words(for: options))
        let count =
            options.hasSites
            ? Sites.members : options.nodes ?? Int.random(in: 3...8, using: &random)
        runner.perform(.setup(.rates), FaultRates.drawn(options.faults, using: &random))
        // Membership changes matter more under `quorum`, so more members join late.
        let late = options.policy == .quorum ? 0...4 : 0...1
        let known = max(2, count - Int.random(in: late, using: &random))
        runner.perform(
            .setup(.found),
            [
                .value(.members, Int64(known)), .value(.invited, Int64(count)),
                .flag(.strict, if: seed % 7 == 0),
                .flag(.shared, if: seed % 11 < 4 && !options.hasSites),
            ])
        let sites = options.hasSites ? Sites(runner, using: &random) : nil
        let editors = Editors(runner, seed: seed)
        let articles = editors.articles
        var workloads: [any Workload] = [editors]
        if options.hasSessions { workloads.append(Programs(runner, seed, articles)) }
        if options.hasLines { workloads.append(WaitLineWorkload(runner, seed, articles)) }
        if options.hasWriters { workloads.append(Writers(runner, seed, articles)) }
        if options.hasAgents { workloads.append(AgentWorkload(runner, seed, articles)) }
        let desks = simulation.hosts.filter { sites == nil || $0.index != Sites.hub }
        for workload in workloads { desks.forEach(workload.begin(on:)) }
        simulation.watch(with: workloads.compactMap { $0 as? any Checker })
        if options.faults.contains(.identity) && Bool.random(using: &random) {
            runner.perform(.setup(.foreign))
        }
        let nemesis = Nemesis(runner, seed: seed, sites: sites)
        nemesis.begin()
        let lengths = sites == nil ? Run.lengths : [120]
        let seconds =
            options.minutes.map { Int64($0 * 60) } ?? lengths.randomElement(using: &random) ?? 30
        if options.policy == .quorum { editors.scheduleJoins(within: max(1, seconds)) }
        simulation.run(.seconds(seconds))
        guard simulation.violation == nil else { return }
        withExtendedLifetime(workloads) { nemesis.end() }
    }

    /// The possible durations of the fault phase, in seconds.
    private static let lengths: [Int64] = [15, 30, 60]

    static var checkers: [any Checker] {
        [
            SameState(), OneHolder(), Clocks(), Tokens(), Certificates(), Voters(), Honesty(),
            Strangers(), Notices(), Unseen(), Refused(), Unverified(), Orphans(), SignsOfLife(),
            Actions(), Sessions(), Lines(), Revisions(), Caps(), Duplicates(), Admissions(),
            DurableFacts(), SavePermission(), LastRevisions(), Usefulness(), Liveness(),
            EffectOrder(), Revivals(), Winners(), MissedWrites(), ClaimState(),
            UnsavedLocks(), ReportedSaves(), Exclusivity(), AloneEvidence(), Removals(),
            SameActions(), ColleaguesWork(), Forks(), Housemates(), LoneEditors(),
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
            let clocks = newsroomHosts.compactMap { $0.process?.state.node.clock.now.value }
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
            if let held = state.membership.invitation {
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
