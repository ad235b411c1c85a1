internal import Newsroom
internal import Replication

/// An editor who claims an article, asks once a second whether she may save it, and sooner or later
/// saves and releases it. She follows the advice in a refusal.
final class OfficeEditor {
    private struct Work {
        let article: ArticleID
        /// She has been at her desk on a healthy network ever since she claimed it.
        var isUninterrupted: Bool
        /// The number of losses that her daemon had reported before the claim.
        let earlierLosses: Int
    }

    let host: Host
    /// Since when the office network has been healthy. Nil while it is unhealthy.
    var healthyFrom: Instant? = Instant(microseconds: 0)

    private unowned let simulation: Simulation
    private let store: ArticleStore
    private let losses: LossLog
    private var random: SplitMix64
    private var work: Work?
    private var isInOffice = false
    /// Increments whenever she sits down or stands up, which cancels older timers.
    private var sittings = 0

    init(_ simulation: Simulation, host: Host, store: ArticleStore, seed: UInt64) {
        self.simulation = simulation
        self.host = host
        self.store = store
        losses = LossLog(of: host)
        random = SplitMix64(seed: seed)
        simulation.watch(with: [losses])
    }

    func sitDown(inOffice: Bool) {
        sittings += 1
        isInOffice = inOffice
        keepWorking(sittings)
    }

    func standUp() {
        sittings += 1
        work?.isUninterrupted = false
        simulation.observe(.pauses(host))
    }

    private func keepWorking(_ sitting: Int) {
        simulation.later(.milliseconds(.random(in: 500...1_500, using: &random))) { [weak self] in
            guard let self, sittings == sitting else { return }
            if let work { tryToSave(work) } else if happens(oneIn: 3) { begin() }
            keepWorking(sitting)
        }
    }

    private func begin() {
        guard let article = store.articles.randomElement(using: &random) else { return }
        let copy = store.revision(of: article)
        let earlierLosses = losses.notices.count
        claim(article, from: copy)
        guard
            host.process?.state.locking.claims.lockTable.contests[article]?.contenders[host.member]?
                .claim
                .isHeld
                == true
        else { return }
        work = Work(
            article: article, isUninterrupted: host.hasNetwork, earlierLosses: earlierLosses)
        simulation.observe(.pauses(host))
    }

    private func claim(_ article: ArticleID, from copy: Text?, above token: LamportStamp? = nil) {
        var details = ClaimDetails()
        details.revision = copy
        details.above = token
        simulation.ask(.claim(article, details, offline: false), host)
    }

    private func tryToSave(_ current: Work) {
        let article = current.article
        // The CMS notifies her when the text has changed, and she reloads it.
        let copy = store.revision(of: article)
        simulation.dispatch(.checked(article, revision: copy), to: host)
        guard
            let verdict = host.process?.ask({
                $0.locking.claims.check(article, nil, revision: copy)
            })
        else {
            return
        }
        // Under the policy `quorum` an editor must wait for a majority.
        let isHealthy =
            isInOffice && host.hasNetwork && simulation.options.policy == .advisory
            && healthyFrom.map { $0 <= simulation.now } ?? false
        if !isHealthy { work?.isUninterrupted = false }
        let refusal = respond(to: verdict, current, copy)
        simulation.observe(isHealthy ? .triesToSave(host, refusal: refusal) : .pauses(host))
    }

    /// Acts on a verdict. Returns the refusal, or nil if she may save or has legitimately lost the
    /// article.
    private func respond(to verdict: Verdict, _ current: Work, _ copy: Text?) -> String? {
        let article = current.article
        switch verdict {
        case .current(let lock):
            if let token = store.fence(against: lock.claim) {
                claim(article, from: copy, above: token)
                return "the store has seen token \(token.value)"
            }
            guard happens(oneIn: 12) else { return nil }
            simulation.ask(.release(article, revision: store.save(under: lock.claim)), host)
            if let type = try? Text("story/filed", limit: NewsroomLimits.actionTypeBytes) {
                simulation.ask(.emit(type, []), host)
            }
            work = nil
            return nil
        case .staleCopy(_, let last):
            if case .unknown? = host.process?.ask({
                $0.locking.claims.status(ofCopy: copy, of: article)
            }) {
                // Her text is the newest, and the member who saved it is away.
                simulation.ask(.release(article, revision: copy), host)
                work = nil
            }
            return "the newest text of \(article) counts as older than revision \(last.name)"
        case .unverified(_, let uncertainty):
            if uncertainty == .unconfirmed { claim(article, from: copy) }
            return "\(article) is unverified: \(uncertainty)"
        case .pending: return "\(article) is pending"
        case .free, .stale, .otherClaim, .orphaned:
            let loss = losses.notices.dropFirst(current.earlierLosses).last {
                $0.article == article
            }
            // A lock may go to a colleague who wants the article, but not to nobody.
            guard work?.isUninterrupted == false || loss?.winner?.isHeld == true else {
                return "\(article) was lost although nobody else wanted it"
            }
            work = nil
            return nil
        }
    }

    private func happens(oneIn count: Int) -> Bool {
        Int.random(in: 0..<count, using: &random) == 0
    }
}

/// The losses that one machine reported to its editor.
private final class LossLog: Checker {
    private let index: Int
    private(set) var notices: [Notice] = []

    init(of host: Host) { index = host.index }

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard case .performs(let host, .notify(.lost(let notice))) = observation,
            host.index == index
        else { return }
        notices.append(notice)
    }
}
