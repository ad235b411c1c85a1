internal import Newsroom
internal import Replication

/// Checks the wait line and hand-overs: no waiter is lost, the article goes to the member whose
/// turn it is, and no other member claims an article offered to a member who is present.
///
/// I23: no turn supersedes a release that names a winner within two seconds of its arrival, while
/// the node lacks that winner's claim.
final class Lines: Checker {
    private struct Wait {
        let stamp: LamportStamp
    }

    private struct Offered {
        let claim: StampID
        let offer: Offer
        /// When the node saw the offer, by its own clock, which it uses to time turns.
        let at: Moment
    }

    /// The articles that each host's daemon is waiting for.
    private var waits = PerHost<[ArticleID: Wait]>()
    /// The open offers that each node knows of.
    private var offered = PerHost<[ArticleID: Offered]>()
    /// The releases whose offer the recipient has accepted with a claim. If that claim is dropped,
    /// for example after the horizon, the release decides again but no longer offers the article.
    private var answered = PerHost<Set<StampID>>()
    /// When each node received the releases that name a winner, by its own clock.
    private var losses = PerHost<[StampID: Moment]>()
    /// The `since` of each claim that a node has had. Its table keeps only each member's newest.
    private var knownClaims = PerHost<[ArticleID: Set<WallTime>]>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, let boot): start(host, boot)
        case .stopped(let host), .tainted(let host): forget(host)
        case .reduced(let host, let action, let effects):
            guard !host.isTainted, let process = host.process else { return }
            if simulation.changedHost === host { trackLosses(host, process.state) }
            if host.isHonest { check(action, effects, host, process, simulation) }
            // Track dishonest hosts too: they may be checked later against this history.
            trackWaitsAndOffers(host, process)
        case .finished: finish(simulation)
        default: return
        }
    }

    private func forget(_ host: Host) {
        waits[host.index] = nil
        offered[host.index] = nil
        answered[host.index] = nil
        losses[host.index] = nil
        knownClaims[host.index] = nil
    }

    /// Initializes a new run's waits from its disk.
    private func start(_ host: Host, _ boot: Boot) {
        forget(host)
        for wait in boot.waits {
            waits[host.index, default: [:]][wait.entry.article] = Wait(
                stamp: wait.entry.lamport)
        }
    }

    // MARK: Tracking a node

    private func check(
        _ action: Action, _ effects: [Effect], _ host: Host, _ process: Process,
        _ simulation: Simulation
    ) {
        if case .command(_, .claim(let article, _, offline: false)) = action {
            check(article, effects, host, process.state, simulation)
        }
        guard let waits = waits[host.index], !waits.isEmpty else { return }
        if case .command(_, .wait(let article, _, _)) = action, waits[article] != nil,
            !process.state.peers.detector.isVerified,
            let own = process.state.locking.claims.lockTable.contests[article]?.contenders[
                host.member]?
                .claim,
            effects.contains(where: { writes(own.id, $0) })
        {
            simulation.fail(
                .lines, "node \(host.index) claims \(article) before it has synced")
        }
        for article in waits.keys.sorted()
        where process.state.locking.waitQueue.waits[article] == nil {
            checkWaitEnded(article, host, process.state, simulation)
        }
        switch action {
        case .command(_, .claim), .command(_, .take): return
        default: checkTurns(in: effects, host, process.state, simulation)
        }
    }

    private func trackLosses(_ host: Host, _ state: NewsroomState) {
        var arrivals: [StampID: Moment] = [:]
        var known = knownClaims[host.index].take() ?? [:]
        // order-free: each claim on its own
        for contest in state.locking.claims.lockTable.contests.values {
            for claim in contest.contenders.values.lazy.map(\.claim) {
                known[claim.article, default: []].insert(claim.since)
                guard claim.loss?.winnerSince != nil else { continue }
                arrivals[claim.id] = losses[host.index]?[claim.id] ?? state.now.monotonic
            }
        }
        losses[host.index] = arrivals
        knownClaims[host.index] = known
    }

    private func checkTurns(
        in effects: [Effect], _ host: Host, _ state: NewsroomState, _ simulation: Simulation
    ) {
        for case .write(_, let records) in effects {
            for case .ownClaim(let turn, _) in records
            where turn.since == state.now.wall && waits[host.index]?[turn.article] != nil {
                let contest = state.locking.claims.lockTable.contests[turn.article]
                let known = knownClaims[host.index]?[turn.article] ?? []
                let claims = contest?.contenders.values.map(\.claim) ?? []  // order-free: any fails
                for release in claims where turn.supersedes.contains(release.id) {
                    guard let arrival = losses[host.index]?[release.id],
                        state.now.monotonic - arrival < .seconds(2),
                        let winner = release.loss?.winnerSince, !known.contains(winner)
                    else { continue }
                    simulation.fail(
                        .lines,
                        "I23: node \(host.index) took its turn for \(turn.article) before it had "
                            + "the winner's claim")
                }
            }
        }
    }

    private func trackWaitsAndOffers(_ host: Host, _ process: Process) {
        if !process.state.locking.waitQueue.waits.isEmpty || waits[host.index]?.isEmpty == false {
            waits[host.index] = process.state.locking.waitQueue.waits.mapValues {
                Wait(stamp: $0.entry.lamport)
            }
        }
        let known = offered[host.index] ?? [:]
        for article in known.isEmpty ? [] : known.keys.sorted() {
            let left = known[article]
            let deciding = process.state.locking.claims.lockTable.contests[article]?.deciding?.claim
            // An offer lapses if its author claims again and loses.
            if deciding?.id != left?.claim || deciding?.offer != left?.offer {
                offered[host.index]?[article] = nil
                if let left, deciding?.member == left.offer.member {
                    answered[host.index, default: []].insert(left.claim)
                }
            }
        }
        // order-free: each article on its own
        for (article, contest) in process.state.locking.claims.lockTable.contests
        where contest.deciding?.claim.offer != nil && offered[host.index]?[article] == nil {
            guard let claim = contest.deciding?.claim, let offer = claim.offer,
                answered[host.index]?.contains(claim.id) != true
            else { continue }
            offered[host.index, default: [:]][article] = Offered(
                claim: claim.id, offer: offer, at: process.state.now.monotonic)
        }
    }

    /// Checks that a wait ended for a valid reason: a claim with a later stamp, a cancellation by
    /// the editor, the holder's answer, the end of the membership, or a sleep longer than the
    /// horizon.
    private func checkWaitEnded(
        _ article: ArticleID, _ host: Host, _ state: NewsroomState, _ simulation: Simulation
    ) {
        guard let wait = waits[host.index]?[article], !state.membership.isOutsider else { return }
        if state.locking.claims.lockTable.contests[article]?.lock?.claim.member == host.member {
            return
        }
        let own = state.locking.claims.lockTable.contests[article]?.contenders[host.member]?.claim
        if let own, own.id.lamport > wait.stamp { return }
        let isWithdrawn =
            state.log.replica.entry(host.member, .wish(article))?.payload.body == .withdrawnWish
        // After the horizon the namespace starts a new instance, without the wait request.
        let isForgotten = state.log.replica.entry(host.member, .wish(article)) == nil
        if isWithdrawn || isForgotten { return }
        simulation.fail(
            .lines, "node \(host.index) stopped waiting for \(article) without getting it")
    }

    // MARK: Claims that bypass the line

    private func check(
        _ article: ArticleID, _ effects: [Effect], _ host: Host, _ state: NewsroomState,
        _ simulation: Simulation
    ) {
        guard let left = offered[host.index]?[article], left.offer.member != host.member,
            state.now.monotonic - left.at < Lines.turn
        else { return }
        for effect in effects {
            let claim: Claim
            switch effect {
            case .answer(_, .held(let held)): claim = held
            case .answer(_, .pending(let pending)): claim = pending
            default: continue
            }
            guard claim.supersedes.contains(left.claim), claim.since == state.now.wall,
                effects.contains(where: { writes(claim.id, $0) }),
                isWaiting(left.offer, for: article, as: state, simulation)
            else { continue }
            simulation.fail(
                .lines,
                "node \(host.index) claimed \(article), which was offered to a present member")
        }
    }

    /// Returns whether the effect writes the claim. This distinguishes a new claim from a recent
    /// one that is still waiting for acks.
    private func writes(_ claim: StampID, _ effect: Effect) -> Bool {
        guard case .write(_, let records) = effect else { return false }
        for case .ownClaim(let written, _) in records where written.id == claim { return true }
        return false
    }

    /// Returns whether the recipient of an offer is present and still wants the article.
    private func isWaiting(
        _ offer: Offer, for article: ArticleID, as state: NewsroomState, _ simulation: Simulation
    ) -> Bool {
        guard state.peers[offer.member]?.status == .here, !state.peers.isCutOff,
            let other = simulation.hosts.first(where: { $0.member == offer.member }),
            other.isHonest, !other.isTainted, other.isRunning, let theirs = other.process?.state,
            !state.membership.isOutsider, !simulation.isRemoved(other)
        else { return false }
        guard let stamp = offer.waitID else { return true }
        // The recipient withdrew its request, but a crash before the write restored it.
        let written = state.log.replica.entry(offer.member, .wish(article))?.payload.body
        if written == .withdrawnWish { return false }
        return theirs.locking.waitQueue.waits[article]?.entry.lamport == stamp
    }

    /// Slightly less than a successor's turn, to allow for one tick and for clock drift.
    private static let turn = Span.milliseconds(NewsroomLimits.offerTurn.milliseconds - 500)

    // MARK: Final checks

    private func finish(_ simulation: Simulation) {
        let hosts = simulation.newsroomHosts.filter { $0.isHonest && !$0.hasMisbehaved }
        guard !hosts.contains(where: \.isTainted) else { return }
        for host in hosts {
            guard let state = host.process?.state else { continue }
            for article in state.locking.waitQueue.waits.keys.sorted() {
                guard let wait = state.locking.waitQueue.waits[article] else { continue }
                for other in hosts { checkLineOrder(at: other, wait, of: host, simulation) }
                checkTurn(article, host, state, simulation)
            }
        }
    }

    /// Checks that `other` sees the host in the line, and that both see the same order.
    private func checkLineOrder(
        at other: Host, _ wait: Newsroom.Wait, of host: Host, _ simulation: Simulation
    ) {
        guard let state = other.process?.state, let own = host.process?.state else { return }
        let article = wait.entry.article
        let line = state.locking.line(of: article).map(\.member)
        if !line.contains(host.member) {
            simulation.fail(
                .lines, "node \(other.index) does not see node \(host.index) wait for \(article)")
        }
        if line != own.locking.line(of: article).map(\.member) {
            simulation.fail(
                .lines, "nodes \(other.index) and \(host.index) see different lines for \(article)")
        }
    }

    /// Checks that the host is not first in line for a free article, which it should have claimed
    /// by now.
    private func checkTurn(
        _ article: ArticleID, _ host: Host, _ state: NewsroomState, _ simulation: Simulation
    ) {
        guard state.locking.claims.lock(of: article) == nil,
            state.locking.claims.pending(of: article).isEmpty,
            !state.peers.isCutOff,
            state.locking.line(of: article).first?.member == host.member
        else { return }
        simulation.fail(
            .lines, "node \(host.index) is first in line for \(article), which is free at the end")
    }
}
