internal import Newsroom
internal import Replication

/// Checks that each daemon run delivers every member's application actions to its subscribers once,
/// in the author's order, and that no action is sent before it is on the author's disk.
final class Actions: Checker {
    private struct Ear: Hashable {
        let host: Int
        let author: MemberID
    }

    /// The actions that were confirmed to each author as emitted, in ascending stamp order.
    private var emitted: [MemberID: [StampID]] = [:]
    /// The actions that each host's current run has delivered, by author.
    private var heard: [Ear: [LamportStamp]] = [:]
    private var doubtful: Set<Int> = []

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .carriesOut(let host, .answer(_, .emitted(let id))) where !host.hasMisbehaved:
            // A member that floods its peers with versions can hide its own actions among them.
            emitted[host.member, default: []].append(id)
        case .carriesOut(let host, .notify(.action(let action))): deliver(action, host, simulation)
        case .carriesOut(let host, .multicast(.entries(let entries))):
            for entry in entries { said(entry, host, simulation) }
        case .reduced(let host, .refused, _), .tainted(let host): doubtful.insert(host.index)
        case .starts(let host, _): heard = heard.filter { $0.key.host != host.index }
        case .finished: judge(simulation)
        default: return
        }
    }

    private func deliver(
        _ action: ApplicationAction, _ host: Host, _ simulation: Simulation
    ) {
        let ear = Ear(host: host.index, author: action.id.member)
        let last = heard[ear]?.last ?? .zero
        if action.id.lamport <= last && !doubtful.contains(host.index) {
            simulation.fail(
                .actions,
                "node \(host.index) delivered action \(action.id.lamport.value) of "
                    + "\(TraceText.short(action.id.member)) after \(last.value)")
        }
        heard[ear, default: []].append(action.id.lamport)
    }

    private func said(_ entry: NewsroomEntry, _ host: Host, _ simulation: Simulation) {
        guard entry.member == host.member, host.isHonest,
            case .action(let action) = entry.payload.body, !host.disk.holds(action.id)
        else { return }
        simulation.fail(
            .actions,
            "node \(host.index) sent action \(action.id.lamport.value) before it was on disk")
    }

    /// Checks that every action emitted in the last day reached every node. A clock jump can make
    /// an action expire, so authors whose clocks jumped are skipped.
    private func judge(_ simulation: Simulation) {
        // A node that was removed or joined late receives the actions that its peers have then.
        let authors = simulation.newsroomHosts.filter {
            $0.clock.leap == 0 && $0.clock.wallOffset == 0 && !doubtful.contains($0.index)
        }
        for author in authors {
            for host in simulation.newsroomHosts where !doubtful.contains(host.index) {
                let ear = Ear(host: host.index, author: author.member)
                let got = Set(heard[ear] ?? [])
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
