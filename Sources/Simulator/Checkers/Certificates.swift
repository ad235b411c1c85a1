internal import Newsroom
internal import Replication

/// I3, quorum: a term has one certificate, tokens rise with terms, and no tenure begins while an
/// earlier one lasts that it does not name.
///
/// Claims are noted when their claimants say them. A late ack may certify a claim of a lower term
/// that one of a higher term names; that one never decides, so only what is named counts.
final class Certificates: Checker {
    private var certified: [ArticleID: [Term: Claim]] = [:]
    private var named: [StampID: [StampID]] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard simulation.options.policy == .quorum,
            case .carriesOut(let host, let effect) = observation,
            host.newsroom == simulation.founded.newsroom
        else { return }
        switch effect {
        case .multicast(.entries(let entries)), .send(.entries(let entries), _):
            for entry in entries { said(entry, host, simulation) }
        case .send(.deltas(let deltas), _):
            for delta in deltas where delta.member == host.member {
                for entry in delta.entries { said(entry, host, simulation) }
            }
        default: return
        }
    }

    private func said(
        _ entry: NewsroomEntry, _ host: Host, _ simulation: Simulation
    ) {
        guard entry.member == host.member, case .claim(let claim) = entry.payload.body else {
            return
        }
        named[claim.id] = claim.supersedes
        if claim.certificate != nil && claim.past == nil { certified(claim, simulation) }
    }

    private func certified(_ claim: Claim, _ simulation: Simulation) {
        // Whoever lost its promises with its disk, or never kept them, is excused with all that
        // follows: no protocol of majorities stands that.
        guard simulation.hosts.allSatisfy({ !$0.isTainted && !$0.hasMisbehaved }) else { return }
        let others = certified[claim.article] ?? [:]
        if let before = others[claim.term] {
            if before.id != claim.id {
                simulation.fail(
                    .certificates,
                    "\(TraceText.name(before)) and \(TraceText.name(claim)) are of one term")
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
            // A removal ends a tenure as a name does: all that its member claimed falls.
            simulation.hosts.contains(where: { isHeld(last, by: $0) && !simulation.isRemoved($0) }),
            !chain(of: claim).contains(last.id)
        else { return }
        simulation.fail(
            .certificates,
            "\(TraceText.name(claim)) was certified while \(TraceText.name(last)) held, which it "
                + "does not name")
    }

    /// Whether the claimant itself still holds this very claim, or will when it starts again.
    private func isHeld(_ claim: Claim, by host: Host) -> Bool {
        guard host.member == claim.member else { return false }
        let own =
            host.process?.state.lockTable.contests[claim.article]?.contenders[host.member]?.claim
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
