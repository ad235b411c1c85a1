internal import Newsroom
internal import Replication

/// Checks that a holder is told of a colleague who saved the article while both held it, and never
/// of one who had stopped holding it before she began (`advisory` policy).
///
/// She need not be told if she has named or saved a revision since, because her text may then have
/// that save. Exempt are the machines that ``Reliability`` exempts, and runs with a copy or a liar.
final class ColleaguesWork: Checker {
    private struct Desk: Hashable {
        let member: MemberID
        let article: ArticleID
    }

    private struct Work {
        /// When the editor last stopped holding the article; nil while she holds it.
        var until: WallTime? = .unknown
        /// The saves that she made while she held it.
        var saves: [Revision] = []
        /// When she last named or saved a revision.
        var lastRevisionUse = WallTime.unknown
        /// When she was last told of each colleague.
        var told: [MemberID: WallTime] = [:]
    }

    private let reliability = Reliability()
    private var work: [Desk: Work] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard simulation.options.policy == .advisory else { return }
        reliability.observe(observation, in: simulation)
        switch observation {
        case .starts(let host, let boot):
            // A crash can undo a release.
            for claim in boot.ownClaims where claim.isHeld { self[host, claim.article].until = nil }
        case .reduced(let host, let action, let effects) where !effects.isEmpty || action.isCheck:
            let now = host.clock.time(at: simulation.now).wall
            if let article = action.articleWithRevision {
                self[host, article].lastRevisionUse = now
            }
            for effect in effects { follow(effect, on: host, at: now, simulation) }
        case .settled, .finished: simulation.newsroomHosts.forEach { expectNotices($0, simulation) }
        default: return
        }
    }

    private subscript(host: Host, article: ArticleID) -> Work {
        get { work[Desk(member: host.member, article: article)] ?? Work() }
        set { work[Desk(member: host.member, article: article)] = newValue }
    }

    private func follow(_ effect: Effect, on host: Host, at now: WallTime, _ simulation: Simulation)
    {
        if case .notify(.revisionForked(let fork)) = effect {
            self[host, fork.article].told[fork.other.member] = now
        }
        guard case .write(_, let records) = effect else { return }
        for case .ownClaim(let claim, _) in records {
            var own = self[host, claim.article]
            let held = claim.isHeld || own.until == nil
            if held, let save = claim.revision, save.member == host.member, save.at == now {
                own.saves.append(save)
            }
            own.until = claim.isHeld ? nil : own.until ?? now
            self[host, claim.article] = own
        }
        for case .notice(let notice) in records {
            guard case .overlapped = notice.announcement else { continue }
            self[host, notice.article].told[notice.claim.member] = now
            expectCause(of: notice, on: host, simulation)
        }
    }

    private func isChecked(_ members: MemberID..., in simulation: Simulation) -> Bool {
        !simulation.isExempt(from: .colleaguesWork)
            && !simulation.hosts.contains {
                members.contains($0.member) && reliability.isExempt($0)
            }
    }

    private func expectCause(of notice: Notice, on host: Host, _ simulation: Simulation) {
        let colleague = Desk(member: notice.claim.member, article: notice.article)
        guard let mine = host.heldClaims.first(where: { $0.article == notice.article }),
            let until = work[colleague]?.until, until < mine.began,
            isChecked(host.member, colleague.member, in: simulation)
        else { return }
        simulation.fail(
            .colleaguesWork,
            "node \(host.index) is told that \(TraceText.short(colleague.member)) worked on "
                + "\(notice.article), who had stopped holding it before")
    }

    private func expectNotices(_ host: Host, _ simulation: Simulation) {
        guard let claims = host.process?.state.locking.claims else { return }
        for mine in host.heldClaims {
            let own = self[host, mine.article]
            for save in claims.savedRevisions(of: mine.article) where save.member != host.member {
                let colleague = work[Desk(member: save.member, article: mine.article)]
                guard colleague?.saves.contains(save) == true, save.at > mine.began,
                    own.lastRevisionUse < save.at, own.told[save.member] ?? .unknown < mine.began,
                    isChecked(host.member, save.member, in: simulation)
                else { continue }
                simulation.fail(
                    .colleaguesWork,
                    "node \(host.index) keeps \(mine.article), and was not told that "
                        + "\(TraceText.short(save.member)) saved \(save.name) meanwhile")
            }
        }
    }
}

extension Action {
    fileprivate var isCheck: Bool { if case .checked = self { true } else { false } }

    /// The article of which the editor names or saves a revision.
    fileprivate var articleWithRevision: ArticleID? {
        switch self {
        case .checked(let article, _?), .command(_, .saved(let article, _)): article
        case .command(_, .claim(let article, let details, _)),
            .command(_, .take(let article, let details, _, _)),
            .command(_, .wait(let article, let details, _)):
            details.revision == nil ? nil : article
        default: nil
        }
    }
}
