internal import Newsroom

/// Checks that no answer delays an action's new entries, by multicast or on a link.
final class EffectOrder: Checker {
    func observe(_ observation: Observation, in simulation: Simulation) {
        guard case .reduced(let host, _, let effects) = observation else { return }
        var hasAnswered = false
        for effect in effects {
            switch effect {
            case .answer: hasAnswered = true
            case .multicast(.entries) where hasAnswered, .send(.entries, _) where hasAnswered:
                simulation.fail(.effectOrder, "node \(host.index) answers before it sends")
            default: continue
            }
        }
    }
}
