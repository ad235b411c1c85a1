internal import Newsroom
internal import Replication

/// I4, under `advisory`: once a partition heals, an article has one holder, no rival of the
/// holder's term remains, and the holder's token beats every token that a rival may have presented
/// to the CMS. Until then, two claims can have the same token, but a node permits a save only under
/// the claim that it knows as the lock.
///
/// The final check exempts runs with a restored or copied disk, which has lost its promises.
final class Tokens: Checker {
    /// The tokens that holders may have presented, each with its member.
    private var shown: [ArticleID: Set<StampID>] = [:]
    /// The few articles for which two claims had the same token. Only these are checked for equal
    /// tokens.
    private var ambiguous: Set<ArticleID> = []
    private var absences = Absences()
    /// When claims were released, by their owner's clock.
    private var released: [StampID: Moment] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard simulation.options.policy == .advisory else { return }
        let isBack = absences.endsLongAbsence(observation)
        switch observation {
        case .reduced(let host, _, _):
            // A node that was away for longer than the horizon has dropped its claims, and no peer
            // remembers them.
            if isBack { forget(host) }
            guard simulation.changedHost != nil, let process = host.process else { return }
            recordTokens(process)
            checkEqualTokens(at: process, simulation)
        case .performs(let host, .write(_, let records)):
            // Each simulated machine has its own clock.
            let now = host.clock.time(at: simulation.now).monotonic
            for case .ownClaim(let claim, _) in records where !claim.isHeld {
                released[claim.id] = released[claim.id] ?? now
            }
            for case .forgetOwnClaim(let article) in records {
                shown[article] = shown[article]?.filter { claim in
                    claim.member != host.member
                        || released[claim].map { now - $0 <= NewsroomLimits.horizon } ?? false
                }
            }
        case .stopped(let host): forgetUnwritten(by: host)
        case .starts(let host, let boot):
            let wall = host.clock.time(at: simulation.now).wall.millisecondsSinceEpoch
            let away = wall - (boot.lastAlive?.millisecondsSinceEpoch ?? wall)
            if away > NewsroomLimits.horizon.milliseconds { forget(host) }
        case .finished: for host in simulation.newsroomHosts { checkFinalState(host, simulation) }
        default: return
        }
    }

    private func recordTokens(_ process: Process) {
        // order-free: a set
        for contest in process.state.locking.claims.lockTable.contests.values {
            guard let lock = contest.lock?.claim, lock.member == process.state.member else {
                continue
            }
            guard shown[lock.article, default: []].insert(lock.id).inserted else { continue }
            let isAmbiguous =
                shown[lock.article]?.contains { other in
                    other != lock.id && other.lamport == lock.id.lamport
                } ?? false
            if isAmbiguous { ambiguous.insert(lock.article) }
        }
    }

    /// Checks that the node permits no save under another claim with the same token as the lock.
    private func checkEqualTokens(at process: Process, _ simulation: Simulation) {
        // order-free: any of them
        for article in ambiguous {
            guard let lock = process.state.locking.claims.lockTable.contests[article]?.lock?.claim,
                let others = shown[article]
            else { continue }
            for other in others
            where other.lamport == lock.id.lamport && other != lock.id
                && simulation.permits(lock.article, other, on: process.state)
            {
                simulation.fail(
                    .tokens,
                    "\(TraceText.name(other)) may save although \(TraceText.name(lock)) is the lock"
                )
            }
        }
    }

    private func forget(_ host: Host) {
        for article in shown.keys.sorted() {
            shown[article] = shown[article]?.filter { $0.member != host.member }
        }
    }

    /// Forgets the tokens that never reached the disk. They existed only for the duration of a
    /// write, and have no guarantee.
    private func forgetUnwritten(by host: Host) {
        for article in shown.keys.sorted() {
            let written = host.disk.ownClaim(article)?.id
            shown[article] = shown[article]?.filter {
                $0.member != host.member || $0.lamport <= written?.lamport ?? .zero
            }
        }
    }

    private func checkFinalState(_ host: Host, _ simulation: Simulation) {
        guard let state = host.process?.state, host.isHonest else { return }
        for article in state.locking.claims.lockTable.contests.keys.sorted() {
            guard let contest = state.locking.claims.lockTable.contests[article],
                let lock = contest.lock?.claim,
                !simulation.isExempt(from: .tokens)
            else { continue }
            // order-free: sorted below
            let rivals = contest.contenders.values.map(\.claim).filter {
                $0.member != lock.member && $0.term == lock.term && $0.isHeld
            }
            if let rival = rivals.min(by: { $0.id < $1.id }) {
                simulation.fail(
                    .tokens,
                    "\(TraceText.name(rival)) still competes with \(TraceText.name(lock))")
            }
            // A member that is removed during a partition may have a higher token than the next
            // holder, because no node accepts its stamps. So only current members are compared.
            let members = state.roster.members
            let highest = shown[article]?.filter {
                $0.member != lock.member && members[$0.member] != nil
            }.max()
            if let highest, highest.lamport >= lock.id.lamport {
                simulation.fail(
                    .tokens,
                    "the token of \(TraceText.name(lock)) does not beat \(highest.lamport.value)")
            }
        }
    }
}
