internal import BylineClient
internal import Newsroom
internal import Replication

/// Converts the core's announcements into API events, each with a message for people.
extension Views {
    /// Returns the event for an announcement, or nil if it is no longer relevant.
    func event(_ announcement: Announcement) -> Event? {
        basicEvent(announcement).map(addingEditorText)
    }

    private func basicEvent(_ announcement: Announcement) -> Event? {
        switch announcement {
        case .claimed(let claim): return change(.claimed, claim)
        case .released(let claim): return release(of: claim)
        case .uncertified(let claim):
            let text =
                "the claim of \(claim.article) by \(short(holder(of: claim))) needs a majority "
                + "again"
            return event(.released, text + ". Nobody holds it until then", of: claim)
        case .orphaned(let claim): return change(.orphaned, claim)
        case .restored(let claim): return change(.restored, claim)
        case .amended(let claim):
            return Event(.refreshed, "the lock of \(claim.article) has new details") {
                $0.locks = locks(of: claim.article)
            }
        case .yield(let claim, let recipient): return yield(claim, to: recipient)
        case .blocked(let claim): return personal(.blocked, of: claim.article) { _ in }
        case .unverified(let claim): return unverified(claim)
        case .revisionForked(let fork): return notice(of: fork)
        case .verified(let claim): return change(.verified, claim)
        case .withdrawn(let claim): return change(.withdrawn, claim, by: holder(of: claim))
        case .pending(let claim):
            let view = state.locking.claims.pending(of: claim.article).first {
                $0.claim.member == claim.member
            }
            return view.map {
                .change(
                    .pending, of: "\(claim.article)", desk: claim.desk?.description, lock: lock($0),
                    by: nil, naming: short)
            }
        case .taken(let claim, _):
            let text =
                "\(short(holder(of: claim))) took \(claim.article) "
                + (claim.takesBack ? "back" : "over") + saying(claim.reason)
            return event(.taken, text, of: claim)
        case .offered(let claim, let recipient):
            let recipient = holder(recipient)
            let giver = short(holder(of: claim))
            let text =
                state.claim(of: claim.article, by: claim.member)?.loss == nil
                ? "\(giver) gave \(claim.article) to \(short(recipient))"
                : "\(giver) did not answer, so \(short(recipient)) gets \(claim.article)"
            return event(.offered, text, of: claim) { $0.to = recipient }
        case .given(let claim, let giver): return gift(claim, by: giver)
        case .asked(let waitRequest): return question(waitRequest)
        case .answered(let heard): return answer(heard)
        case .line(let article): return line(article)
        case .lost(let notice): return loss(notice)
        case .overlapped(let release, let time): return overlap(with: release, at: time)
        case .lockNotice(let notice): return event(notice)
        case .seen(let ids):
            return Event(.seen, "you have seen \(ids.count) of your notices") {
                $0.notices = ids.map { "\($0)" }
            }
        case .cloned(let notice): return duplicate(notice)
        case .forked(let id):
            return Event(.forked, Warnings.fork(by: id, in: state)) { $0.by = holder(id) }
        case .inviteOverused(let redeemers):
            return Event(.inviteOverused, overuse(by: redeemers))
        case .moved(let article, let session, let place):
            return personal(.moved, of: article) {
                $0.lock = nil
                $0.session = session.description
                $0.goesOn = .init(place)
            }
        case .caughtUp: return Event(.caughtUp, "your daemon is in sync with the newsroom")
        case .membership(let id, let fact): return membership(of: id, by: fact)
        case .renamed(let id, let names): return renaming(of: id, from: names)
        case .memberHere(let id): return member(id, isHere: true)
        case .memberGone(let id): return member(id, isHere: false)
        case .action(let action): return emitted(action).map(Event.emitted)
        }
    }

    // MARK: Initial events

    /// Returns the first events for a new subscriber: a snapshot, the unseen notices, the
    /// unanswered asks, and `caughtUp` if the daemon has synced.
    ///
    /// - Parameters:
    ///   - daemon: The daemon's status.
    ///   - isGap: Whether the subscriber asked to resume and has missed events.
    func initialEvents(_ filters: [EventFilter], of daemon: DaemonSummary, isGap: Bool) -> [Event] {
        let snapshot = snapshot(filters, of: daemon, isGap: isGap)
        guard filters.contains(where: \.hasNews) else { return [snapshot] }
        return [snapshot] + unseen + state.locking.allOpenAsks.map(question)
            + (state.peers.detector.isCaughtUp ? [.caughtUp] : []).compactMap(event)
    }

    /// The unseen notices, oldest first.
    var unseen: [Event] { state.locking.claims.unseen.compactMap(event) }

    private func snapshot(
        _ filters: [EventFilter], of daemon: DaemonSummary, isGap: Bool
    ) -> Event {
        let actions = emitted(filters)
        guard filters.contains(where: \.hasNews) else {
            return Event(.snapshot, "\(actions.count) actions are in the window") {
                $0.actions = actions
                $0.gap = isGap ? true : nil
            }
        }
        let presence = presence()
        let desks = filters.compactMap(\.desk)
        let articles = Set(filters.compactMap(\.article).compactMap { try? ArticleID($0) }).sorted()
        let locks = locks(desks: desks, among: articles.isEmpty ? nil : articles)
        let words = terminalWording(about: "")
        let here = presence.filter { $0.state == .here }.map {
            $0.isSelf ? "\($0.editor) (you)" : words.name(of: ($0.editor, $0.device))
        }
        let held = locks.map { lock in
            let state = lock.state == .pending ? ", pending" : ""
            return "\(lock.article) (\(words.name(lock.holder))\(state))"
        }
        let text =
            "online: \(Self.list(here.sorted(), "members")). Held: \(Self.list(held, "articles"))"
        return Event(.snapshot, text) {
            $0.presence = presence
            $0.locks = locks
            $0.daemon = daemon
            $0.actions = actions
            $0.gap = isGap ? true : nil
        }
    }

    /// The maximum number of names in a message. A longer list is replaced by its count.
    private static let listed = 20

    static func list(_ names: [String], _ what: String) -> String {
        guard !names.isEmpty else { return "nothing" }
        return names.count > listed ? "\(names.count) \(what)" : names.joined(separator: ", ")
    }

    // MARK: Articles

    private func change(_ name: EventName, _ claim: Claim, by: Holder? = nil) -> Event {
        .change(
            name, of: "\(claim.article)", desk: claim.desk?.description,
            lock: lock(of: claim.article), by: by, naming: short)
    }

    private func event(
        _ name: EventName, _ text: String, of claim: Claim, fill: (inout Event) -> Void = { _ in }
    ) -> Event {
        Event(name, text, of: "\(claim.article)") {
            $0.desk = claim.desk?.description
            $0.lock = lock(of: claim.article)
            fill(&$0)
        }
    }

    /// A lock also ends without a release, for example when its holder is removed.
    private func release(of claim: Claim) -> Event {
        guard let last = state.claim(of: claim.article, by: claim.member), !last.isHeld,
            last.loss == nil
        else { return change(.released, claim) }
        return event(.released, "\(short(holder(of: claim))) released \(claim.article)", of: claim)
    }

    private func unverified(_ claim: Claim) -> Event {
        guard let uncertainty = state.locking.claims.unverifiedReason(about: claim) else {
            return change(.unverified, claim)
        }
        let why = explanation(of: uncertainty, about: claim)
        let text = Wording.terminal.join(["your lock of \(claim.article) is not confirmed", why])
        return event(.unverified, text, of: claim) {
            $0.why = why
        }
    }

    private func line(_ article: ArticleID) -> Event {
        let waiters = line(of: article)
        let names = waiters.map { "\(short($0.who))\($0.asks ? " (asked for it)" : "")" }
        let text =
            names.isEmpty
            ? "nobody is waiting for \(article) any more"
            : "waiting for \(article): \(names.joined(separator: ", "))"
        return Event(.line, text, of: "\(article)") {
            $0.desk = state.contests[article]?.deciding?.claim.desk?.description
            $0.line = waiters
            $0.lock = lock(of: article)
        }
    }

    private func member(_ id: MemberID, isHere: Bool) -> Event? {
        state.locking.presence(of: id).map { .member(presence($0), isHere: isHere) }
    }

    private func gift(_ claim: Claim, by giver: MemberID?) -> Event {
        personal(.given, of: claim.article) {
            $0.desk = claim.desk?.description
            $0.by = giver.map { holder($0) }
            // A take-over also ends her wait, and the programs that wait must hear of it.
            if giver == nil, claim.isTakeover { $0.reason = .takenOver }
            let given = giver.flatMap { state.claim(of: claim.article, by: $0) }
            if given?.loss?.reason == .unanswered { $0.reason = .unanswered }
            let notices = state.locking.claims.inbox.lockNotices[claim.article]
            if let notice = notices?.first(where: \.isArrival) {
                $0.notice = "\(notice.id)"
                $0.at = timestamp(notice.at)
            }
        }
    }

    private func event(_ notice: LockNotice) -> Event? {
        guard case .missedRequest(let message) = notice.kind else {
            return state.heldClaim(of: notice.article).map { gift($0, by: notice.colleague) }
        }
        return personal(.missed, of: notice.article) {
            $0.by = notice.colleague.map { holder($0) }
            $0.message = message?.description
            $0.notice = "\(notice.id)"
            $0.at = timestamp(notice.at)
        }
    }

    // MARK: Asks

    /// What happens if nobody answers an ask. The asker and the holder are both told this.
    func outlook(for waitRequest: WaitEntry) -> AskOutlook {
        guard let claim = state.locking.claims.lock(of: waitRequest.article)?.claim else {
            return .passesIfIdle
        }
        if state.locking.yieldsToPerson(waitRequest) { return .passes }
        if claim.isReserved { return .kept }
        // Only the holder's machine knows how a claim was made. Others go by its context, which
        // Byline's programs for files and for agents add.
        let isAgentProgram =
            claim.member != state.member && claim.agent != nil && claim.context != nil
        if isAgentProgram, !state.locking.isAgentRequest(waitRequest) { return .passes }
        let isByHand =
            claim.member == state.member
            ? state.locking.isFileClaimedByHand(claim, askedBy: waitRequest.member)
            : claim.context == nil
                && state.locking.isFile(claim.article, watchedBy: claim.member, waitRequest.member)
        if !state.locking.isAgentClaim(claim), isByHand || state.locking.isAgentRequest(waitRequest)
        {
            return .kept
        }
        return claim.isUnsaved ? .keptWhileUnsaved : .passesIfIdle
    }

    private func question(_ waitRequest: WaitEntry) -> Event {
        let time =
            state.locking.yieldsToPerson(waitRequest)
            ? NewsroomLimits.yieldDeadline : state.locking.timeLeft(for: waitRequest)
        return personal(.asked, of: waitRequest.article) {
            $0.by = holder(waitRequest.member, agent: waitRequest.agent?.description)
            $0.ifUnanswered = outlook(for: waitRequest)
            $0.message = waitRequest.ask?.message?.description
            $0.seconds = time.map { Int(($0.milliseconds + 999) / 1_000) }
        }
    }

    /// The notice of an expired request describes the article as it is when the notice is read.
    func answer(_ heard: ReceivedAnswer) -> Event {
        let detector = state.peers.detector
        var facts = EventFacts()
        facts.isInLine = state.ownWait(for: heard.answer.article) != nil
        facts.isCurrent =
            detector.isVerified && detector.isCaughtUp
            && state.peers.connectivity.cutOffReason == nil
        return personal(.answered, of: heard.answer.article, facts) {
            $0.notice = "\(heard.id)"
            $0.at = timestamp(heard.at)
            guard !heard.isExpiry else {
                $0.by = $0.lock?.holder ?? holder(state.member)
                $0.answer = .expired
                return
            }
            $0.by = holder(heard.by)
            $0.message = heard.answer.message?.description
            switch heard.answer.word {
            case .declined: $0.answer = .decline
            case .busy: $0.answer = .busy
            case .later(let span):
                $0.answer = .later
                $0.seconds = Int(span.milliseconds / 1_000)
            }
        }
    }

    // MARK: Copied keys

    private func duplicate(_ notice: DuplicateNotice) -> Event {
        let member = notice.id.member
        return Event(.cloned, Warnings.duplicate(of: member, in: state)) {
            $0.by = holder(member)
            $0.hosts = state.peers.hosts(ofDuplicated: member)
            $0.notice = "\(notice.id)"
            $0.at = timestamp(notice.at)
        }
    }

    // MARK: Invites

    func overuse(by redeemers: [MemberID]) -> String {
        let names = Self.list(redeemers.map { "\(holder($0))" }, "machines")
        return "an invite was used by more machines than it allows: \(names). An admin should "
            + "remove any machine that nobody recognises"
    }

    // MARK: Formatting

    func saying(_ reason: Text?) -> String { reason.map { ", saying \"\($0)\"" } ?? "" }
}
