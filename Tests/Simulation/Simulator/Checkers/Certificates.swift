internal import Newsroom
internal import Replication

/// I3, under `quorum`: a term has one certificate, tokens rise with terms, and a tenure overlaps an
/// earlier one only if it names it.
///
/// Claims are recorded when their claimants send them. A late ack can certify a lower-term claim
/// that a higher-term claim already names. The lower claim never decides, so the check only
/// requires that it is named.
///
/// A run is exempt once a disk was restored or copied, or a member has broken the protocol.
final class Certificates: Checker {
    private var certified: [ArticleID: [Term: Claim]] = [:]
    private var named: [StampID: [StampID]] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard simulation.options.policy == .quorum,
            case .performs(let host, let effect) = observation,
            host.newsroom == simulation.founded.newsroom
        else { return }
        switch effect {
        case .multicast(.entries(let entries)), .send(.entries(let entries), _):
            for entry in entries { recordSent(entry, host, simulation) }
        case .send(.deltas(let deltas), _):
            for delta in deltas where delta.member == host.member {
                for entry in delta.entries { recordSent(entry, host, simulation) }
            }
        default: return
        }
    }

    private func recordSent(
        _ entry: NewsroomEntry, _ host: Host, _ simulation: Simulation
    ) {
        guard entry.member == host.member, case .claim(let claim) = entry.payload.body else {
            return
        }
        named[claim.id] = claim.supersedes
        if claim.certificate != nil && claim.past == nil { certified(claim, simulation) }
    }

    private func certified(_ claim: Claim, _ simulation: Simulation) {
        // No majority protocol tolerates a node that lost its promises with its disk or broke them,
        // so the rest of such a run is exempt.
        guard !simulation.isExempt(from: .certificates) else { return }
        let others = certified[claim.article] ?? [:]
        if let before = others[claim.term] {
            if before.id != claim.id {
                simulation.fail(
                    .certificates,
                    "\(TraceText.name(before)) and \(TraceText.name(claim)) share a term")
            }
            return
        }
        certified[claim.article, default: [:]][claim.term] = claim
        for term in others.keys.sorted() {
            guard let other = others[term] else { continue }
            let isInOrder = (term < claim.term) == (other.id.lamport < claim.id.lamport)
            if !isInOrder {
                simulation.fail(
                    .certificates,
                    "the tokens of \(TraceText.name(other)) and \(TraceText.name(claim)) do not "
                        + "rise with their terms")
            }
        }
        guard let below = others.keys.filter({ $0 < claim.term }).max(), let last = others[below],
            // Removal also ends a tenure, because it voids all of the member's claims.
            simulation.hosts.contains(where: { isHeld(last, by: $0) && !simulation.isRemoved($0) }),
            !chain(of: claim).contains(last.id)
        else { return }
        simulation.fail(
            .certificates,
            "\(TraceText.name(claim)) was certified while \(TraceText.name(last)) was held, and "
                + "does not name it")
    }

    /// Returns whether the claimant still holds this exact claim, or will hold it after a restart.
    private func isHeld(_ claim: Claim, by host: Host) -> Bool {
        guard host.member == claim.member else { return false }
        let own =
            host.process?.state.locking.claims.lockTable.contests[claim.article]?.contenders[
                host.member]?
            .claim
            ?? host.disk.ownClaim(claim.article)
        return own?.id == claim.id && own?.isHeld == true
    }

    private func chain(of claim: Claim) -> Set<StampID> {
        var found: Set<StampID> = []
        var open = claim.supersedes
        while let next = open.popLast() {
            if found.insert(next).inserted { open += named[next] ?? [] }
        }
        return found
    }
}
