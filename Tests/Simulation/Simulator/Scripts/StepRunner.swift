internal import Newsroom
internal import Replication

/// Performs and records the steps of a run. Workloads and faults act only through it, so the
/// recorded script contains everything that they did.
final class StepRunner {
    unowned let simulation: Simulation
    private(set) var steps: [Step] = []
    /// The identities of the machines that can still join, by index in the newsroom.
    var lateJoiners: [Int] = []
    /// The nodes that hold each article after the recovery, before the last checks change that.
    var holders: [ArticleID: [Int]] = [:]
    /// The copied disks, by host index.
    var backups: [Int: Disk] = [:]
    /// The daemon run in which each open session was opened.
    var connections: [SessionKey: Int] = [:]
    private var sessions: Int64 = 0
    private var revisions: Int64 = 0
    private var isRecovering = false

    struct SessionKey: Hashable {
        let host: Int
        let number: Int64
    }

    init(_ simulation: Simulation) { self.simulation = simulation }

    /// Runs `act` after `milliseconds`, unless the recovery has begun by then.
    func later<Owner: AnyObject>(
        _ milliseconds: Int64, _ owner: Owner, _ act: @escaping (Owner) -> Void
    ) {
        simulation.later(.milliseconds(milliseconds)) { [weak self, weak owner] in
            if let owner, self?.isRecovering == false { act(owner) }
        }
    }

    /// Returns an unused session number.
    func newSession() -> Int64 {
        sessions += 1
        return sessions
    }

    /// Returns an unused revision number.
    func newRevision() -> Int64 {
        revisions += 1
        return revisions
    }

    func perform(_ verb: Step.Verb, _ words: [Step.Word?] = []) {
        perform(Step(at: simulation.now, verb: verb, words: words.compactMap(\.self)))
    }

    /// Performs a step that makes random choices of its own, and gives it a seed for them.
    func perform(_ verb: Step.Verb, _ words: [Step.Word?], using random: inout SplitMix64) {
        perform(verb, words + [.value(.random, .random(in: 0..<10_000, using: &random))])
    }

    func perform(_ step: Step) {
        var random = SplitMix64(seed: UInt64(bitPattern: step[.random] ?? 0))
        steps.append(step)
        simulation.trace.show(simulation.now, "* \(step.action)")
        guard step.nodes.allSatisfy(simulation.hosts.indices.contains) else { return }
        let hosts = step.nodes.map { simulation.hosts[$0] }
        switch (step.verb, hosts.first) {
        case (.setup(let verb), _): setUp(verb, step)
        case (.network(let verb), _): changeNetwork(verb, step, hosts, using: &random)
        case (.member(let verb), _): changeMembers(verb, hosts, using: &random)
        case (.machine(let verb), let host?): change(host, verb, step, hosts, using: &random)
        case (.editor(let verb), let host?): act(verb, step, on: host, for: hosts.dropFirst().first)
        case (.machine, nil), (.editor, nil): return
        }
    }

    private func setUp(_ verb: Step.Setup, _ step: Step) {
        switch verb {
        case .options:
            simulation.hasRouters = step.has(.routers)
            // No run is long enough to reach the default limit on tombstones.
            if step.has(.forgetful) { simulation.retention = .minimal }
            simulation.sample.isOn = simulation.options.faults.contains(.network)
        case .rates: simulation.rates.set(from: step)
        case .found:
            guard simulation.hosts.isEmpty else { return }
            let most = Int64(TestNewsroom.most)
            let members = Int(min(max(step[.members] ?? 2, 1), most))
            let invited = max(members, Int(min(step[.invited] ?? 0, most)))
            lateJoiners = Array(members..<invited)
            simulation.found(members: members, inviting: invited)
            for host in simulation.hosts { host.trustsKnownNetworks = !step.has(.strict) }
            if step.has(.shared) { simulation.hosts.last?.machine = 0 }
        case .foreign: simulation.addForeignNewsroom()
        case .recover:
            isRecovering = true
            recover(hasMulticast: !step.has(.off))
        }
    }

    private func changeMembers(_ verb: Step.Member, _ hosts: [Host], using random: inout SplitMix64)
    {
        guard verb != .join else { return join() }
        guard let admin = hosts.first, admin.isRunning, let other = hosts.last else { return }
        switch verb {
        case .grant: simulation.ask(.grant(other.member), admin)
        case .remove: simulation.ask(.remove(other.member), admin)
        case .link: simulation.ask(.vouch(other.member, isOwn: true), admin)
        case .rekey: _ = simulation.rekey(other.member, by: admin, using: &random)
        // A leaked invite: two machines receive the same code.
        case .invite, .join: _ = simulation.invite(2, by: admin, using: &random) { .invite($0) }
        }
    }

    /// Starts a new machine that has only an invite code.
    private func join() {
        guard let index = lateJoiners.popLast() else { return }
        let founded = simulation.founded
        let host = simulation.addHost(
            identity: founded.identities[index], newsroom: founded.newsroom,
            disk: Disk(facts: [], newsroomKey: nil), signatures: simulation.options.signatures)
        simulation.invite(host, with: founded.codes[index - 1])
        simulation.start(host)
    }
}
