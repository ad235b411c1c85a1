/// On a healthy office network, an editor who claimed an article today is never refused a save for
/// more than ten seconds. The invariants alone would hold for a daemon that refuses everything.
final class Usefulness: Checker {
    private var refusedSince = PerHost<Instant>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .pauses(let host), .triesToSave(let host, refusal: nil):
            refusedSince[host.index] = nil
        case .triesToSave(let host, let refusal?):
            let since = refusedSince[host.index] ?? simulation.now
            refusedSince[host.index] = since
            guard simulation.now - since > .seconds(10) else { return }
            simulation.fail(
                .usefulness, "node \(host.index) has refused saves for 10 s: \(refusal)")
        default: return
        }
    }
}
