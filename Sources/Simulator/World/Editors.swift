internal import Newsroom
internal import Replication

/// The simulated editors. Each pauses for a random time, then sends a command to her daemon. All
/// editors compete for a few articles.
final class Editors {
    private unowned let simulation: Simulation
    private var random: SplitMix64
    let articles: [ArticleID]
    private let pause: Int64
    private var isWorking = true
    /// The machines that have not joined yet, by index in the newsroom's identities.
    private var late: [Int]

    /// - Parameter late: The indices of the machines that join during the run.
    init(_ simulation: Simulation, seed: UInt64, late: [Int]) {
        self.simulation = simulation
        self.late = late
        random = SplitMix64(seed: seed ^ 0x6564_6974)
        let count = Int.random(in: 1...4, using: &random)
        articles = (0..<count).compactMap { try? ArticleID("article-\($0)") }
        pause = [300, 2_000, 8_000].randomElement(using: &random) ?? 2_000
    }

    /// Starts the editor of a machine.
    func startEditor(_ host: Host) {
        let next = Int64.random(in: 1...(2 * pause), using: &random)
        simulation.later(.milliseconds(next)) { [weak self] in
            guard let self, isWorking else { return }
            // A machine that is still joining cannot accept commands yet.
            if host.isRunning, host.process?.state.keyring.newsroomKey != nil { act(host) }
            startEditor(host)
        }
    }

    func stop() { isWorking = false }

    /// Schedules all remaining machines to join within `seconds`, regardless of other activity.
    func scheduleJoins(within seconds: Int64) {
        for _ in late {
            let next = Int64.random(in: 1...seconds * 1_000, using: &random)
            simulation.later(.milliseconds(next)) { [weak self] in
                if let self, isWorking { join() }
            }
        }
    }

    /// Returns the host that issues a membership command. Under `quorum` it is an admin, so that
    /// the command has an effect.
    private func decider(_ host: Host) -> Host {
        guard simulation.options.policy == .quorum else { return host }
        let admins = simulation.newsroomHosts.filter {
            $0.process?.state.roster.members[$0.member]?.role == .admin
        }
        return admins.randomElement(using: &random) ?? host
    }

    private func act(_ host: Host) {
        let isForced = Int.random(in: 0..<4, using: &random) == 0
        switch Int.random(in: 0..<100, using: &random) {
        case 0..<40: ask(.claim(article(), ClaimDetails(), offline: isForced), host)
        case 40..<52: ask(.take(article(), ClaimDetails(), offline: isForced, .confirmed), host)
        case 52..<80: releaseSomething(host)
        case 80..<84: join()
        case 84..<94: emit(host)
        case 94: grant(decider(host))
        case 95: remove(decider(host))
        case 96: rekey(host)
        case 97: inviteTwo(host)
        default: break  // The editor only reads.
        }
    }

    /// Releases one of the host's articles with its last revision. A host that holds nothing tries
    /// to release an article anyway.
    private func releaseSomething(_ host: Host) {
        let held = host.process?.state.locks.map(\.claim).filter { $0.member == host.member }
        guard let claim = held?.randomElement(using: &random) else {
            return ask(.release(article()), host)
        }
        let revision = try? Text("r\(claim.id.lamport.value)", limit: NewsroomLimits.revisionBytes)
        ask(.release(claim.article, revision: revision), host)
    }

    /// Requests a promotion to admin. Usually only the founder succeeds, and other members are
    /// refused.
    private func grant(_ host: Host) {
        if let other = simulation.hosts.randomElement(using: &random) {
            ask(.grant(other.member), host)
        }
    }

    /// Removes a random member, unless only a few are left.
    private func remove(_ host: Host) {
        guard let state = host.process?.state, state.roster.members.count > 3,
            simulation.options.policy == .quorum || Int.random(in: 0..<3, using: &random) == 0,
            let other = state.roster.orderedIDs.randomElement(using: &random)
        else { return }
        ask(.remove(other), host)
    }

    /// Simulates a stolen machine: its editor continues on another machine with a new key.
    private func rekey(_ host: Host) {
        guard let state = host.process?.state, state.roster.members.count > 3,
            let other = state.roster.orderedIDs.randomElement(using: &random)
        else { return }
        if let successor = simulation.rekey(other, by: host, using: &random) {
            startLater(successor)
        }
    }

    /// Simulates a leaked invite: two machines receive the same code.
    private func inviteTwo(_ host: Host) {
        let joiners = simulation.invite(2, by: host, using: &random) { .invite($0) }
        for joiner in joiners { startLater(joiner) }
    }

    /// Starts a new machine after a random delay.
    private func startLater(_ joiner: Host) {
        simulation.later(.milliseconds(.random(in: 0...20_000, using: &random))) { [weak self] in
            guard let self, isWorking else { return }
            simulation.start(joiner)
            startEditor(joiner)
        }
    }

    private func emit(_ host: Host) {
        guard let type = try? Text("story/filed", limit: NewsroomLimits.actionTypeBytes) else {
            return
        }
        let length = Int.random(in: 0...60, using: &random)
        ask(.emit(type, Array(repeating: 0x2e, count: length)), host)
    }

    /// Starts a new machine that has only an invite code.
    private func join() {
        guard let index = late.popLast() else { return }
        let founded = simulation.founded
        let host = simulation.addHost(
            identity: founded.identities[index], newsroom: founded.newsroom,
            disk: Disk(facts: [], newsroomKey: nil), signatures: simulation.options.signatures)
        simulation.invite(host, with: founded.codes[index - 1])
        simulation.start(host)
        startEditor(host)
    }

    private func ask(_ command: Command, _ host: Host) { simulation.ask(command, host) }

    /// Returns a random article. The first is chosen at least half of the time.
    private func article() -> ArticleID {
        Bool.random(using: &random)
            ? articles[0] : articles.randomElement(using: &random) ?? articles[0]
    }
}
