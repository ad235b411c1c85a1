internal import Newsroom
internal import Replication

/// I7: an editor who loses a lock is notified once, and what the editor was told is true after the
/// newsroom settles.
///
/// An editor's tenure of an article begins with the reply "held". It ends with exactly one of the
/// reply "released" and a loss notice. An article whose claim or release was answered, and then
/// lost in a crash, is not followed.
/// Nor is a machine that has broken the protocol, or whose disk was restored or copied.
final class Notices: Checker {
    private enum End {
        case released
        case lost
        /// The daemon crashed before the claim was on disk, or was away for longer than the
        /// horizon.
        case forgotten
    }

    private struct EditorTenure {
        let article: ArticleID
        /// The stamp of the first claim. The holder may have claimed again since.
        var start: LamportStamp
        let since: WallTime
        var end: End?
        /// The stamp of the released claim, if the release was reported to the editor. A later
        /// claim begins a new tenure, even within the same millisecond.
        var released: LamportStamp?
    }

    private var tenures: [Int: [EditorTenure]] = [:]
    private var absences = Absences()
    /// The stamp below which each host's claims were dropped. A reply that was waiting for a slow
    /// disk can arrive afterwards.
    private var dropped: [Int: LamportStamp] = [:]
    /// The articles for which an editor's request failed, so the claim may or may not stand.
    private var uncertainArticles: [Int: Set<ArticleID>] = [:]
    /// The reservations whose answers wait for the disk.
    private var reservations: [Int: Set<RequestID>] = [:]
    private var reportedLosses: Set<StampID> = []
    /// Losses whose notice is being written to disk.
    private var noticed: Set<StampID> = []
    /// Losses that may be reported twice.
    private var repeatableLosses: Set<StampID> = []
    /// Whether the winner held the article when the loss was detected. The notice is delivered once
    /// it is on disk, and the winner may have been removed by then.
    private var winnerHeld: [StampID: Bool] = [:]
    /// Whether any member waits in line or gives articles away, so that daemons also claim without
    /// a request.
    private var hasLines = false
    /// The locks as each node's subscribers would derive them from announcements alone.
    private var watched: [Int: [ArticleID: MemberID]] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        if absences.endsLongAbsence(observation), case .reduced(let host, _, _) = observation {
            forgetOpenTenures(host)
        }
        if case .reduced(_, .command(_, let command), _) = observation { detectLines(command) }
        switch observation {
        case .performs(let host, let effect):
            if isWatched(host) { handleEffect(effect, host, simulation) }
        case .stopped(let host):
            // A claim or release is answered before it is on disk, so a crash can undo it.
            uncertainArticles[host.index, default: []].formUnion(host.unwritten)
            reservations[host.index] = nil
        case .reduced(let host, let event, let effects) where isWatched(host):
            if case .refused(_, let records) = event { refused(records, host) }
            if case .started = event { watchLastKnownLocks(of: host) }
            recordWinners(effects, host)
            // A removal ends all tenures and has its own announcement. Another removal can overrule
            // it.
            if simulation.changedHost != nil,
                host.process?.ask({ $0.membership.isOutsider }) == true
            {
                forgetOpenTenures(host)
            }
        case .starts(let host, let boot) where isWatched(host): started(host, boot, simulation)
        case .finished:
            for host in simulation.newsroomHosts where isWatched(host) {
                checkFinalState(host, simulation)
            }
        default: return
        }
    }

    /// Adds the peers' locks loaded from disk. They are not announced: subscribers get them from
    /// the snapshot.
    private func watchLastKnownLocks(of host: Host) {
        for lock in host.process?.state.locking.claims.locks ?? []
        where lock.claim.member != host.member {
            watched[host.index, default: [:]][lock.claim.article] = lock.claim.member
        }
    }

    private func detectLines(_ command: Command) {
        switch command {
        // A member that continues under a new key also claims automatically.
        case .wait, .give, .ask, .answer, .rekey: hasLines = true
        default: return
        }
    }

    private func handleEffect(_ effect: Effect, _ host: Host, _ simulation: Simulation) {
        switch effect {
        case .answer(let request, .diskRefused):
            if let command = host.process?.waiting[request] { failed(command, host) }
        case .prepareAnswer(let request):
            // A reservation's tenure begins now, although its answer waits for the disk.
            guard case .claim(let article, _, _)? = host.process?.waiting[request],
                let claim = host.process?.state.claim(of: article, by: host.member)
            else { return }
            began(claim, host)
            reservations[host.index, default: []].insert(request)
        case .answer(let request, let reply):
            if reservations[host.index]?.remove(request) == nil { answered(reply, host) }
        case .notify(let announcement): announced(announcement, host, simulation)
        case .write(_, let records):
            if simulation.options.hasSessions { written(records, host) }
        default: return
        }
    }

    private func isWatched(_ host: Host) -> Bool { !host.hasMisbehaved && !host.isTainted }

    /// Marks the open tenures as forgotten. A node drops its claims when it is removed or was away
    /// for longer than the horizon.
    private func forgetOpenTenures(_ host: Host) {
        dropped[host.index] = host.process?.state.node.instance.start
        for place in (tenures[host.index] ?? []).indices
        where tenures[host.index]?[place].end == nil {
            tenures[host.index]?[place].end = .forgotten
        }
    }

    private func recordWinners(_ effects: [Effect], _ host: Host) {
        for case .write(_, let records) in effects {
            for case .notice(let notice) in records where notice.isLoss {
                winnerHeld[notice.claim] = notice.winner.map { isHolder($0, host) } ?? false
            }
        }
    }

    /// Records a failed write. Until a retry succeeds, a crash can lose a release or a notice that
    /// the editor has already seen. The daemon prefers to notify twice rather than never.
    private func refused(_ records: [Record], _ host: Host) {
        for record in records {
            switch record {
            case .ownClaim(let claim, _):
                uncertainArticles[host.index, default: []].insert(claim.article)
            case .notice(let notice) where notice.isLoss: repeatableLosses.insert(notice.claim)
            default: continue
            }
        }
    }

    /// Records a command that was answered with a disk error. The daemon's claim may still stand.
    private func failed(_ command: Command, _ host: Host) {
        switch command {
        case .unwait: return
        case .claimAll(let articles, _, _), .releaseAll(let articles, _, _):
            uncertainArticles[host.index, default: []].formUnion(articles)
        default:
            uncertainArticles[host.index, default: []].formUnion(
                [command.requirements.article].compactMap(\.self))
        }
    }

    private func answered(_ reply: Reply, _ host: Host) {
        switch reply {
        case .held(let claim), .pending(let claim): began(claim, host)
        case .batch(let items): for item in items { answered(item.reply, host) }
        // An agent has left the article to the user, whose claim goes on.
        case .released(let claim) where claim.isHeld: return
        case .released(let claim):
            if let place = place(of: claim.id, claim.article, host),
                tenures[host.index]?[place].since == claim.since
            {
                tenures[host.index]?[place].end = .released
                tenures[host.index]?[place].released = claim.id.lamport
            } else if hasLines {
                // The disk is slow, so the claim made at the editor's turn is not announced yet.
                began(claim, host, end: .released)
            }
        default: return
        }
    }

    private func began(_ claim: Claim, _ host: Host, end: End? = nil) {
        // Claiming an article that is already held changes nothing, and a released claim can be
        // announced late.
        if let place = place(of: claim.id, claim.article, host),
            let spell = tenures[host.index]?[place],
            spell.end == nil || spell.end == .released, spell.since == claim.since,
            claim.id.lamport <= spell.released ?? .max
        {
            return
        }
        let isDropped = dropped[host.index].map { claim.id.lamport < $0 } ?? false
        // The claim made at the editor's turn can be announced after the reply to a later wait
        // request.
        let later = tenures[host.index]?.firstIndex {
            $0.article == claim.article && $0.start > claim.id.lamport
        }
        // The reply may have been for a later claim of the same tenure.
        if let later, tenures[host.index]?[later].since == claim.since {
            tenures[host.index]?[later].start = claim.id.lamport
            return
        }
        tenures[host.index, default: []].insert(
            EditorTenure(
                article: claim.article, start: claim.id.lamport, since: claim.since,
                end: end ?? (isDropped ? .forgotten : nil)),
            at: later ?? tenures[host.index]?.count ?? 0)
    }

    private func announced(
        _ announcement: Announcement, _ host: Host, _ simulation: Simulation
    ) {
        let index = host.index
        // A flood of gifts also causes claims without a request.
        hasLines = hasLines || simulation.hosts.contains { $0.misconduct?.kind == .floodGifts }
        switch announcement {
        case .claimed(let claim):
            if watched[index]?[claim.article] == claim.member {
                simulation.fail(
                    .notices,
                    "node \(index) announces \(TraceText.name(claim)) as claimed by its holder")
            }
            watched[index, default: [:]][claim.article] = claim.member
            if hasLines && claim.member == host.member { began(claim, host) }
        case .taken(let claim, let from):
            if watched[index]?[claim.article] != from.member {
                simulation.fail(
                    .notices,
                    "node \(index) announces \(TraceText.name(claim)) as taken from a non-holder")
            }
            watched[index, default: [:]][claim.article] = claim.member
            if hasLines && claim.member == host.member { began(claim, host) }
        case .released(let claim), .offered(let claim, _), .uncertified(let claim):
            if watched[index]?[claim.article] == nil {
                simulation.fail(
                    .notices,
                    "node \(index) announces \(TraceText.name(claim)) as released, but it was free")
            }
            watched[index, default: [:]][claim.article] = nil
            if announcement != .uncertified(claim) { ended(claim, host, simulation) }
        case .lost(let notice): lost(notice, host, simulation)
        case .withdrawn(let claim): ended(claim, host, simulation)
        case .pending(let claim):
            if hasLines && claim.member == host.member { began(claim, host) }
        case .unverified, .verified, .moved, .orphaned, .restored, .cloned,
            .memberHere, .memberGone, .caughtUp, .action, .line, .asked, .answered,
            .given, .membership, .renamed, .inviteOverused, .forked, .revisionForked, .seen,
            .amended, .yield, .blocked, .overlapped, .lockNotice:
            return
        }
    }

    /// Ends a tenure that was released with its session, without a release request.
    private func ended(_ claim: Claim, _ host: Host, _ simulation: Simulation) {
        guard simulation.options.hasSessions, claim.member == host.member,
            let place = place(of: claim.id, claim.article, host),
            tenures[host.index]?[place].end == nil
        else { return }
        tenures[host.index]?[place].end = .released
    }

    /// Ends tenures from the written releases. If the editor also waits in line, an article
    /// released with its session can be claimed again at once, with no announcement.
    private func written(_ records: [Record], _ host: Host) {
        for case .notice(let notice) in records where notice.isLoss { noticed.insert(notice.claim) }
        for case .ownClaim(let claim, _) in records
        where !claim.isHeld && !noticed.contains(claim.id) {
            // On a slow disk, the claim made at the editor's turn may not be announced yet.
            if hasLines { began(claim, host) }
            guard let place = place(of: claim.id, claim.article, host),
                let spell = tenures[host.index]?[place], spell.end == nil,
                spell.since == claim.since
            else { continue }
            tenures[host.index]?[place].end = .released
        }
    }

    private func lost(_ notice: Notice, _ host: Host, _ simulation: Simulation) {
        let index = host.index
        let name = TraceText.name(notice.claim)
        if !reportedLosses.insert(notice.claim).inserted && !repeatableLosses.contains(notice.claim)
        {
            simulation.fail(.notices, "node \(index) reports the loss of \(name) twice")
        }
        if watched[index]?[notice.article] == notice.claim.member {
            let isHeld =
                winnerHeld[notice.claim] ?? notice.winner.map { isHolder($0, host) } ?? false
            watched[index]?[notice.article] = isHeld ? notice.winner?.member : nil
        }
        if uncertainArticles[index]?.contains(notice.article) == true { return }
        guard let place = place(of: notice.claim, notice.article, host) else {
            return simulation.fail(
                .notices, "node \(index) reports the loss of \(name), which was never requested")
        }
        // A member whose turn it is can regain the article as it releases it, with no announcement.
        let isLater = hasLines && tenures[index]?[place].start != notice.claim.lamport
        // A notice can be loaded from disk after the sleep that made the claim expire.
        if let before = tenures[index]?[place].end, before != .forgotten, !isLater,
            !repeatableLosses.contains(notice.claim),
            uncertainArticles[index]?.contains(notice.article) != true
        {
            simulation.fail(
                .notices, "node \(index) reports the loss of \(name), which was already \(before)")
        }
        tenures[index]?[place].end = .lost
    }

    /// Reconciles the tenures with the disk. A run starts from its disk, regardless of earlier
    /// replies.
    private func started(_ host: Host, _ boot: Boot, _ simulation: Simulation) {
        let index = host.index
        watched[index] = [:]
        let wall = host.clock.time(at: simulation.now).wall.millisecondsSinceEpoch
        let away = wall - (boot.lastAlive?.millisecondsSinceEpoch ?? wall)
        for (place, spell) in (tenures[index] ?? []).enumerated() {
            let kept = boot.ownClaims.first { $0.article == spell.article }
            guard away <= NewsroomLimits.horizon.milliseconds, let kept,
                place == self.place(of: kept.id, spell.article, host)
            else {
                if spell.end == nil { tenures[index]?[place].end = .forgotten }
                continue
            }
            if kept.isHeld {
                // The daemon crashed after writing the claim but before reporting it.
                guard spell.since == kept.since else {
                    began(kept, host)
                    continue
                }
                tenures[index]?[place].end = nil
            } else if spell.end == nil {
                if !host.disk.holdsNotice(of: kept.id),
                    uncertainArticles[index]?.contains(kept.article) != true
                {
                    simulation.fail(
                        .notices, "node \(index) lost \(TraceText.name(kept)) without a notice")
                }
                tenures[index]?[place].end = .lost
            }
        }
    }

    private func checkFinalState(_ host: Host, _ simulation: Simulation) {
        guard let state = host.process?.state else { return }
        let all = tenures[host.index] ?? []
        let doubted = uncertainArticles[host.index] ?? []
        for article in Set(all.map(\.article)).subtracting(doubted).sorted() {
            let ofArticle = all.filter { $0.article == article && $0.end != .forgotten }
            let own = state.locking.claims.lockTable.contests[article]?.contenders[host.member]?
                .claim
            let waits = state.policy == .quorum && own?.isHeld == true
            let holds = waits || state.locking.claims.lock(of: article)?.claim.member == host.member
            if let last = ofArticle.last, (last.end == nil) != holds {
                let end = last.end.map { "\($0)" } ?? "held"
                simulation.fail(
                    .notices,
                    "the editor of node \(host.index) last saw \(article) as \(end); "
                        + "node holds it: \(holds)"
                )
            }
            if let open = ofArticle.dropLast().first(where: { $0.end == nil }) {
                simulation.fail(
                    .notices,
                    "the editor of node \(host.index) was never notified of losing \(article), "
                        + "claimed at \(open.start.value)")
            }
        }
        for article in state.locking.claims.lockTable.contests.keys.sorted()
        where watched[host.index]?[article] != state.locking.claims.lock(of: article)?.claim.member
        {
            simulation.fail(
                .notices, "subscribers of node \(host.index) have the wrong holder of \(article)")
        }
    }

    /// Returns whether the winner holds the article now. A claim that lost its certificate when a
    /// voter was removed can lose to a pending claim.
    private func isHolder(_ winner: Claim, _ host: Host) -> Bool {
        guard winner.isHeld, let state = host.process?.state else { return false }
        return state.policy == .advisory
            || winner.past == nil
                && winner.certificate.map { state.facts.voters.certifies($0, winner) } == true
    }

    private func place(of claim: StampID, _ article: ArticleID, _ host: Host) -> Int? {
        tenures[host.index]?.lastIndex { $0.article == article && $0.start <= claim.lamport }
    }
}
