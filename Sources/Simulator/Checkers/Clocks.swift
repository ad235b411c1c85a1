internal import Newsroom
internal import Replication

/// A node's clock is never behind what it has taken in (Lamport 1978, "Logical Clocks"): else its
/// next claim would lose against one that it knows.
final class Clocks: Checker {
    func observe(_ observation: Observation, in simulation: Simulation) {
        guard case .reduced(let host, let event, _) = observation, let process = host.process else {
            return
        }
        for entry in event.entries where entry.member != host.member {
            let clock = process.state.clock.now
            guard entry.lamport > clock,
                let held = process.state.replica.entry(entry.member, entry.key),
                // A member that misbehaves signs two writes of one version.
                held.payload.statement == entry.payload.statement
            else { continue }
            simulation.fail(
                .clocks,
                "node \(host.index) holds what was written at \(entry.lamport.value), and its "
                    + "clock is at \(clock.value)")
        }
    }
}

extension Event {
    /// The entries that came with it.
    fileprivate var entries: [NewsroomEntry] {
        switch self {
        case .datagram(.entries(let entries), _), .message(_, .entries(let entries)): entries
        case .message(_, .deltas(let deltas)): deltas.flatMap(\.entries)
        default: []
        }
    }
}
