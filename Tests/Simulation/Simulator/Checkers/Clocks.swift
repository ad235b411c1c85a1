internal import Newsroom
internal import Replication

/// Checks that a node's clock is never behind an entry that it has accepted (Lamport 1978, "Logical
/// Clocks"). Otherwise its next claim would lose to a claim that it already knows.
final class Clocks: Checker {
    func observe(_ observation: Observation, in simulation: Simulation) {
        guard case .reduced(let host, let action, _) = observation, let process = host.process
        else {
            return
        }
        for entry in action.entries where entry.member != host.member {
            let clock = process.state.node.clock.now
            guard entry.lamport > clock,
                let held = process.state.log.replica.entry(entry.member, entry.key),
                // A Byzantine member can sign two entries with the same version.
                held.payload.statement == entry.payload.statement
            else { continue }
            simulation.fail(
                .clocks,
                "node \(host.index) has an entry with stamp \(entry.lamport.value), but its "
                    + "clock is at \(clock.value)")
        }
    }
}

extension Action {
    fileprivate var entries: [NewsroomEntry] {
        switch self {
        case .datagram(.entries(let entries), _), .message(_, .entries(let entries)): entries
        case .message(_, .deltas(let deltas)): deltas.flatMap(\.entries)
        default: []
        }
    }
}
