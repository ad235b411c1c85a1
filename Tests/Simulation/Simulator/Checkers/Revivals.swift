internal import Newsroom
internal import Replication

/// I16: neither time nor a departure lets a beaten claim be the lock, or pass on its note, again.
///
/// Exempt are a release that a restored backup lacks, a void removal, and claims that a removal's
/// author did not know.
final class Revivals: Checker {
    /// The author of the latest release that beat each held claim.
    private var beaten: [StampID: MemberID] = [:]
    /// The claims that a departing member had beaten, each with her removal.
    private var mustStayEnded: [StampID: FactID] = [:]
    private var checked: Set<FactID> = []

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .reduced(let host, _, _):
            guard let process = host.process, process.state.membership.isStaging else { return }
            for fact in process.state.membership.stagedFacts
            where checked.insert(fact.id).inserted {
                follow(fact, stagedIn: process.state)
            }
        case .settled, .converged, .finished:
            for host in simulation.newsroomHosts { check(host, simulation) }
        default: return
        }
    }

    private func follow(_ fact: Fact, stagedIn state: NewsroomState) {
        guard case .removal(let removal) = fact.body else { return }
        beaten = beaten.filter { $0.value != removal.member }
        for (article, contest) in state.locking.claims.lockTable.contests {
            guard let last = contest.contenders[removal.member],
                state.policy == .advisory || last.isEstablished || last.isPastEstablished
            else { continue }
            // order-free: builds a dictionary
            let known = contest.contenders.values.map(\.claim)
            for loser in known + state.log.dormantClaims(of: article)
            where loser.term < last.claim.certified.term
                && (loser.isHeld || loser.handoverNote != nil)
            {
                mustStayEnded[loser.id] = fact.id
            }
        }
    }

    private func check(_ host: Host, _ simulation: Simulation) {
        guard let state = host.process?.state else { return }
        let contests = state.locking.claims.lockTable.contests
        for article in contests.keys.sorted() {
            guard let contest = contests[article],
                let last = state.locking.claims.lastClaim(of: article)
            else { continue }
            if let revival = revival(of: last, in: state, simulation) {
                simulation.fail(
                    .revivals, "\(TraceText.name(last)) \(revival) again on node \(host.index)")
            }
            guard !last.isHeld else { continue }
            // order-free: builds a dictionary
            for loser in contest.contenders.values where loser.claim.term < last.term {
                beaten[loser.claim.id] = last.member
            }
        }
    }

    private func revival(of last: Claim, in state: NewsroomState, _ simulation: Simulation)
        -> String?
    {
        guard last.isHeld || last.handoverNote != nil else { return nil }
        if let removal = mustStayEnded[last.id], state.facts.counted.contains(removal) {
            return last.isHeld ? "is the lock" : "passes on its note"
        }
        guard last.isHeld, let author = beaten[last.id], state.roster.includes(author),
            state.peers.connectivity == .connected,
            !simulation.hosts.contains(where: { $0.member == author && $0.isTainted })
        else { return nil }
        return "is the lock"
    }
}
