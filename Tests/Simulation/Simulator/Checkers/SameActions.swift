internal import Newsroom
internal import Replication

/// I19: connected nodes give a new page the same actions, and none that is over a day old.
///
/// Exempt are actions within ten minutes of their expiry, authors who are no longer members, and
/// the machines that ``Reliability`` exempts.
final class SameActions: Checker {
    private static let margin = Span.seconds(600)

    private let reliability = Reliability()

    func observe(_ observation: Observation, in simulation: Simulation) {
        reliability.observe(observation, in: simulation)
        switch observation {
        case .pauses(let host) where !reliability.isExempt(host):
            _ = youngActions(of: host, simulation)
        case .settled, .converged, .finished: compare(simulation)
        default: return
        }
    }

    private func compare(_ simulation: Simulation) {
        let hosts = simulation.newsroomHosts.filter { !reliability.isExempt($0) }
        let pages = hosts.map { youngActions(of: $0, simulation) }
        for (host, page) in zip(hosts, pages) {
            guard let missing = pages.joined().filter({ !page.contains($0) }).min() else {
                continue
            }
            simulation.fail(
                .sameActions,
                "a new page of node \(host.index) lacks action \(missing.lamport.value) of "
                    + "\(TraceText.short(missing.member)), which another node gives")
        }
    }

    /// Returns the actions that a new page gets and that are far from their expiry. Reports one
    /// that has long expired.
    private func youngActions(of host: Host, _ simulation: Simulation) -> Set<StampID> {
        guard host.isRunning, let state = host.process?.state else { return [] }
        let actions = simulation.actionsForNewPage(on: state)
        guard !actions.isEmpty else { return [] }
        let exemptAuthors = simulation.hosts.filter(reliability.isExempt).map(\.member)
        let roster = simulation.knownFacts.roster
        var young: Set<StampID> = []
        for action in actions
        where roster.includes(action.id.member) && !exemptAuthors.contains(action.id.member) {
            let age = state.now.wall.lead(over: action.emitted) ?? .zero
            if age + Self.margin < NewsroomLimits.actionAge { young.insert(action.id) }
            guard age > NewsroomLimits.actionAge + Self.margin else { continue }
            simulation.fail(
                .sameActions,
                "a new page of node \(host.index) gets action \(action.id.lamport.value), which is "
                    + "\(age.milliseconds / 3_600_000) hours old")
        }
        return young
    }
}
