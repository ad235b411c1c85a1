internal import Newsroom
internal import Replication

/// Checks that each daemon run delivers every member's application actions to its subscribers once,
/// in the author's order, and that no action is sent before it is on the author's disk.
final class Actions: Checker {
    private struct DeliveryKey: Hashable {
        let host: Int
        let author: MemberID
    }

    /// The actions that were confirmed to each author as emitted, in ascending stamp order.
    private var emitted: [MemberID: [StampID]] = [:]
    /// The actions that each host's current run has delivered, by author.
    private var delivered: [DeliveryKey: [LamportStamp]] = [:]
    private var exemptHosts: Set<Int> = []
    /// The hosts that started with a wrong clock, which may have been corrected since.
    private var wrongClocks: Set<Int> = []

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .performs(let host, .answer(_, .emitted(let id))) where !host.hasMisbehaved:
            // A member that floods its peers with versions can hide its own actions among them.
            emitted[host.member, default: []].append(id)
        case .performs(let host, .notify(.action(let action))): deliver(action, host, simulation)
        case .performs(let host, .multicast(.entries(let entries))):
            for entry in entries { checkSent(entry, host, simulation) }
        case .reduced(let host, .refused, _), .tainted(let host): exemptHosts.insert(host.index)
        case .starts(let host, _):
            delivered = delivered.filter { $0.key.host != host.index }
            if host.clock.wallOffset != 0 { wrongClocks.insert(host.index) }
        case .finished: checkAllDelivered(simulation)
        default: return
        }
    }

    private func deliver(
        _ action: ApplicationAction, _ host: Host, _ simulation: Simulation
    ) {
        let ear = DeliveryKey(host: host.index, author: action.id.member)
        let last = delivered[ear]?.last ?? .zero
        if action.id.lamport <= last && !exemptHosts.contains(host.index) {
            simulation.fail(
                .actions,
                "node \(host.index) delivered action \(action.id.lamport.value) of "
                    + "\(TraceText.short(action.id.member)) after \(last.value)")
        }
        delivered[ear, default: []].append(action.id.lamport)
    }

    private func checkSent(_ entry: NewsroomEntry, _ host: Host, _ simulation: Simulation) {
        guard entry.member == host.member, host.isHonest,
            case .action(let action) = entry.payload.body, !host.disk.holds(action.id)
        else { return }
        simulation.fail(
            .actions,
            "node \(host.index) sent action \(action.id.lamport.value) before it was on disk")
    }

    /// Checks that every action emitted in the last day reached every node. A clock jump can make
    /// an action expire, so authors whose clocks jumped are skipped.
    private func checkAllDelivered(_ simulation: Simulation) {
        // A node that was removed or joined late receives the actions that its peers have then.
        let authors = simulation.newsroomHosts.filter {
            $0.clock.leap == 0 && $0.clock.wallOffset == 0 && !exemptHosts.contains($0.index)
                && !wrongClocks.contains($0.index)
        }
        for author in authors {
            for host in simulation.newsroomHosts where !exemptHosts.contains(host.index) {
                let ear = DeliveryKey(host: host.index, author: author.member)
                let got = Set(delivered[ear] ?? [])
                // A node that was away receives only the newest window of actions.
                let window = emitted[author.member]?.suffix(NewsroomLimits.actionWindow)
                let missed = window?.first { !got.contains($0.lamport) }
                if let missed {
                    simulation.fail(
                        .actions,
                        "node \(host.index) never delivered action \(missed.lamport.value) of "
                            + "node \(author.index)")
                }
            }
        }
    }
}
