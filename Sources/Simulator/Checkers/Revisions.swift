internal import Newsroom

/// Of two holders in a row, only the first may save what was made from one revision: once it has
/// released the article with another one, the next holder's node permits no older copy, for as long
/// as that tenure lasts.
final class Revisions: Checker {
    /// What a node knows.
    private struct Known {
        /// The articles that others released with a revision, as they were before what happens now.
        var released: [ArticleID: Claim] = [:]
        /// Since when own claims last that were made after such a release.
        var successors: [ArticleID: WallTime] = [:]
    }

    private var known = PerHost<Known>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, _), .tainted(let host): known[host.index] = nil
        case .reduced(let host, let event, _):
            guard simulation.changedHost != nil, let process = host.process else { return }
            var known = known[host.index].take() ?? Known()
            // order-free: each article on its own
            for (article, contest) in process.state.lockTable.contests {
                look(at: article, contest, event, host, process, &known, simulation)
            }
            self.known[host.index] = known
        default: return
        }
    }

    private func look(
        at article: ArticleID, _ contest: Contest, _ event: Event, _ host: Host,
        _ process: Process, _ known: inout Known, _ simulation: Simulation
    ) {
        guard let mine = contest.contenders[host.member]?.claim, mine.isHeld else {
            if !known.successors.isEmpty { known.successors[article] = nil }
            if let last = contest.deciding?.claim, !last.isHeld, last.revision != nil,
                last.member != host.member
            {
                known.released[article] = last
            } else if !known.released.isEmpty {
                known.released[article] = nil
            }
            return
        }
        // What is forgotten in the same moment, nobody can be held to.
        if let last = known.released.removeValue(forKey: article),
            case .command(_, .claim) = event, contest.contenders[last.member]?.claim == last
        {
            known.successors[article] = mine.since
        }
        guard host.isHonest, known.successors[article] == mine.since,
            // A node that is alone permits a revision that it has never seen.
            process.state.connectivity == .connected, let older = try? Text("older", limit: 8),
            process.ask({ simulation.permits(article, mine.id, revision: older, on: $0) })
        else { return }
        simulation.fail(
            .revisions, "an older copy may be saved over what \(TraceText.name(mine)) follows")
    }
}
