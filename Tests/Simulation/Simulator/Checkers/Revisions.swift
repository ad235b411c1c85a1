internal import Newsroom

/// Checks that a holder cannot overwrite its predecessor's save. Once an article is released with a
/// revision, the next holder's node permits no save of an older copy for that whole tenure.
final class Revisions: Checker {
    /// The checker's state for one node.
    private struct Known {
        /// The claims that other members released with a revision, as of before the current action.
        var released: [ArticleID: Claim] = [:]
        /// The start times of the node's own tenures that followed such a release.
        var successors: [ArticleID: WallTime] = [:]
    }

    private var known = PerHost<Known>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, _), .tainted(let host): known[host.index] = nil
        case .reduced(let host, let action, _):
            guard simulation.changedHost != nil, let process = host.process else { return }
            var known = known[host.index].take() ?? Known()
            // order-free: each article on its own
            for (article, contest) in process.state.locking.claims.lockTable.contests {
                checkArticle(at: article, contest, action, host, process, &known, simulation)
            }
            self.known[host.index] = known
        default: return
        }
    }

    private func checkArticle(
        at article: ArticleID, _ contest: Contest, _ action: Action, _ host: Host,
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
        // Skip a release that the node forgot in the same action.
        if let last = known.released.removeValue(forKey: article),
            case .command(_, .claim) = action, contest.contenders[last.member]?.claim == last
        {
            known.successors[article] = mine.since
        }
        guard host.isHonest, known.successors[article] == mine.since,
            // A node that is alone permits a revision that it has never seen.
            process.state.peers.connectivity == .connected,
            let older = try? Text("older", limit: 8),
            process.ask({ simulation.permits(article, mine.id, revision: older, on: $0) })
        else { return }
        simulation.fail(
            .revisions, "saving a stale copy is permitted under \(TraceText.name(mine))")
    }
}
