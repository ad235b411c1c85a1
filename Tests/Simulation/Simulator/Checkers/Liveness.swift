internal import Newsroom
internal import Replication
internal import Wire

/// Checks progress after the faults stop: connected nodes converge within ten seconds, and at the
/// end every lock has one live, acknowledged holder.
final class Liveness: Checker {
    /// How long a new entry may take to reach every node. See Architecture.md, Invariants.
    private static let propagation = Delay.seconds(2)

    /// When a holder last answered an ask. Asks time out by themselves, also after the faults.
    private var lastAnswer: Instant?

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .performs(_, .write(_, let records)):
            if records.contains(where: isAnswer) { lastAnswer = simulation.now }
        case .converged: checkConvergence(simulation)
        case .finished where !isAnswerInFlight(simulation):
            converged("at the end", simulation)
            settled(simulation)
        default: return
        }
    }

    private func isAnswer(_ record: Record) -> Bool {
        switch record {
        case .ownAnswer: true
        case .notice(let notice): notice.reason == .unanswered
        default: false
        }
    }

    private func isAnswerInFlight(_ simulation: Simulation) -> Bool {
        lastAnswer.map { Liveness.propagation > simulation.now - $0 } ?? false
    }

    private func checkConvergence(_ simulation: Simulation) {
        guard isAnswerInFlight(simulation) else {
            return converged("10 s after the last fault", simulation)
        }
        simulation.later(Liveness.propagation) { [weak self, weak simulation] in
            if let simulation { self?.checkConvergence(simulation) }
        }
    }

    private func converged(_ moment: String, _ simulation: Simulation) {
        let hosts = simulation.newsroomHosts
        let digests = hosts.compactMap { host in
            host.process?.state.log.digest(hash: host.signer.hash)
        }
        let isBusy = hosts.contains { host in
            guard let state = host.process?.state else { return false }
            return state.locking.claims.isCollecting || state.facts.voters.isDeciding
        }
        if Set(digests).count > 1 && !isBusy {
            simulation.fail(
                .liveness, "nodes have different state \(moment): \(difference(among: hosts))")
        }
        for host in hosts {
            let here = host.process?.state.peers.membersHere.count ?? 0
            if here != hosts.count {
                simulation.fail(
                    .liveness, "node \(host.index) sees \(here) of \(hosts.count) members \(moment)"
                )
            }
        }
    }

    /// Describes the members whose entries differ between nodes, and each node's progress on them.
    private func difference(among hosts: [Host]) -> String {
        let members = Set(hosts.flatMap { $0.process?.state.roster.orderedIDs ?? [] }).sorted()
        var lines: [String] = []
        for member in members {  // order-free: sorted above
            let seen = hosts.map { host in
                let log = host.process?.state.log.replica.namespaces[member]
                let digest = (log?.current?.entries(above: .zero) ?? []).reduce(into: Mixer()) {
                    $0.mix($1.payload.statement.content)
                }
                let instance = "\(log?.current?.instance.start.value ?? 0)"
                let incoming =
                    log?.incoming.map { " then \($0.instance.start.value)/\($0.contiguous.number)" }
                    ?? ""
                let mark = String(digest.value, radix: 16).prefix(4)
                return "\(instance)/\(log?.current?.contiguous.number ?? 0)#\(mark)\(incoming)"
            }
            if Set(seen).count > 1 {
                lines.append("\(TraceText.short(member)): \(seen.joined(separator: " "))")
            }
        }
        let facts = Set(hosts.compactMap { $0.process?.state.facts.digest }).count
        return (facts > 1 ? ["\(facts) sets of facts"] : []).joined()
            + lines.joined(separator: "; ")
    }

    private func settled(_ simulation: Simulation) {
        for host in simulation.newsroomHosts {
            guard let state = host.process?.state else { continue }
            if let other = (state.log.membersWithStalledSync + state.peers.unsyncableMembers).first
            {
                simulation.fail(
                    .liveness, "node \(host.index) warns about \(TraceText.short(other)) at the end"
                )
            }
            for article in state.locking.claims.lockTable.contests.keys.sorted() {
                let own = state.locking.claims.lockTable.contests[article]?.contenders[host.member]?
                    .claim
                let lock = state.locking.claims.lock(of: article)
                if own?.isHeld == true && lock?.claim.member != host.member {
                    checkWaiting(article, state, host, simulation)
                }
                if let lock, lock.condition != .held {
                    simulation.fail(
                        .liveness,
                        "\(article) is \(lock.condition.rawValue) for node \(host.index) at the end"
                    )
                }
            }
        }
    }

    /// Checks that a held claim that does not decide is pending, and only while no majority is
    /// present.
    private func checkWaiting(
        _ article: ArticleID, _ state: NewsroomState, _ host: Host, _ simulation: Simulation
    ) {
        guard
            let pending = state.locking.claims.pending(of: article).first(where: {
                $0.missing != nil
            })
        else {
            // A node that lost its promises with its disk may have let two claims of one term be
            // certified.
            let isExcused =
                simulation.options.policy == .quorum
                && simulation.hosts.contains(where: \.isTainted)
            if isExcused { return }
            return simulation.fail(
                .liveness, "node \(host.index) still claims \(article), which it lost")
        }
        guard let voters = state.facts.voters.current?.configuration,
            voters.hasMajority(in: state.peers.membersHere)
        else { return }
        let missing = pending.waitingFor.map(TraceText.short).joined(separator: " ")
        simulation.fail(
            .liveness, "\(TraceText.name(pending.claim)) still waits for \(missing) at the end")
    }
}
