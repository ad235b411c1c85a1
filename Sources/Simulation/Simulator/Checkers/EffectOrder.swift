internal import Newsroom

/// Checks that no answer delays the datagram with an action's new entries.
final class EffectOrder: Checker {
    func observe(_ observation: Observation, in simulation: Simulation) {
        guard case .reduced(let host, _, let effects) = observation else { return }
        var hasAnswered = false
        for effect in effects {
            switch effect {
            case .answer: hasAnswered = true
            case .multicast(.entries) where hasAnswered:
                simulation.fail(.effectOrder, "node \(host.index) answers before it multicasts")
            default: continue
            }
        }
    }
}
