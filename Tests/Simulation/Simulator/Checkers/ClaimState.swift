internal import Newsroom

/// Each part of `ClaimLayer` keeps the invariant that its type states.
///
/// A broken table stays broken for many actions, so a sample of them is enough.
final class ClaimState: Checker {
    private static let sampling: UInt64 = 16

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard case .reduced(let host, _, _) = observation,
            simulation.actions.isMultiple(of: Self.sampling),
            let part = host.process?.state.locking.claims.brokenPart
        else { return }
        simulation.fail(.claimState, "node \(host.index) breaks the invariant of \(part)")
    }
}
