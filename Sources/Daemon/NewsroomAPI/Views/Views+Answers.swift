internal import BylineClient
internal import LocalAPI
internal import Newsroom
internal import Replication

/// Converts the core's replies to commands into API responses. ``Wording`` makes their texts.
extension Views {
    /// - Parameters:
    ///   - revision: The revision that the caller's copy is based on.
    ///   - wasAway: Whether the user had an away note before the command.
    func answer(
        to command: Command, _ reply: Reply, having revision: Text? = nil, wasAway: Bool = false
    ) throws(APIError) -> LockAnswer {
        let id = command.requirements.article
        var facts = AnswerFacts()
        facts.request = AnswerFacts.Request(command)
        facts.isWithheld = isWithheld
        facts.isByAgent = state.locking.isByAgent(command)
        if case .take(_, let details, _, _) = command { facts.isUndo = details.takesBack }
        facts.hasEndedAwayNote = wasAway && !state.isAway
        facts.unheardReservation = unheardReservation(after: command, reply)
        var answer = try fields(of: reply, to: command, &facts)
        if [.heldByOther, .unsaved, .needsConfirmation].contains(answer.refusal)
            || answer.outcome.isOpen && answer.place != nil
        {
            facts.absence = id.flatMap(absence(ofHolderOf:))
            if facts.absence != nil { answer.holderGone = true }
        }
        let article = id?.description ?? "the article"
        let terminal = terminalWording(about: article)
        let editor = wording(about: article)
        let isClaimed = answer.outcome == .held || answer.outcome == .pending
        func allWarnings(in words: Wording) -> [String] {
            let others =
                isClaimed ? id.map { warnings(about: $0, having: revision, in: words) } : nil
            return [facts.unheardReservation.map(words.text(of:))].compactMap(\.self)
                + (others ?? [])
        }
        var advice: [String] = []
        if case let warnings = allWarnings(in: terminal), !warnings.isEmpty {
            answer.warning = terminal.join(warnings).withoutControls
            advice = allWarnings(in: editor)
        }
        if let id, isClaimed {
            let similar = colleaguesClaims(similarTo: id).map { "\($0.article)" }
            if !similar.isEmpty { answer.similarLocks = similar }
        }
        answer.text = terminal.text(of: answer, facts)?.withoutControls ?? ""
        answer.editorText = editor.join([editor.text(of: answer, facts)] + advice)
        let time =
            answer.outcome == .held ? answer.lock?.lastRevision?.at : answer.lock?.changes?.since
        answer.textTime = terminal.place(of: time) { [answer] in $0.text(of: answer, facts) }
        return answer
    }

    /// Whether this machine's changes wait for its disk. Under `advisory` they are sent unwritten,
    /// until the reserved stamps run out.
    var isWithheld: Bool { state.policy == .quorum ? state.log.isDiskRefusing : state.log.isMute }

    /// Returns the answer without its texts, and adds to the facts for them.
    private func fields(of reply: Reply, to command: Command, _ facts: inout AnswerFacts)
        throws(APIError) -> LockAnswer
    {
        let id = command.requirements.article
        switch reply {
        case .held(let claim):
            let reason = state.locking.claims.unverifiedReason(about: claim)
            facts.doubt = reason.map { explanation(of: $0, about: claim, as: "it") } ?? aloneNote
            return LockAnswer(.held, "", lock: lock(claim))
        case .pending(let claim):
            let lock = ownPending(of: claim.article)
            facts.missingAcks = Warnings.acks(lock?.missing)
            facts.rival = rivalBeyondSplit(of: claim)
            return LockAnswer(.pending, "", lock: lock)
        case .released(let claim):
            facts.leavesUnsavedChanges = claim.changes?.state == .unsaved
            let isGift = facts.request == .give || facts.request == .answer
            return LockAnswer(
                isGift ? .given : .released, "", lock: lock(of: claim.article),
                next: claim.offer.map { holder($0.member) })
        case .saved(let claim):
            facts.leavesUnsavedChanges = claim.isHeld && claim.changes?.state == .unsaved
            return LockAnswer(.saved, "", lock: lock(of: claim.article))
        case .reported: return LockAnswer(.reported, "", lock: lock(for: command))
        case .refused(let claim, let reason):
            facts.doubt = reason == .cutOff ? offlineRefusal(of: claim) : nil
            facts.isNamesake = namesakes.contains(claim.member)
            let word =
                reason == .heldByOther && facts.request != nil ? .notHeld : RefusalWord(reason)
            return LockAnswer(.refused, "", lock: lock(claim), refusal: word)
        case .waiting(_, let place):
            facts.doubt = id.flatMap(state.locking.lockBeyondSplit).map(offlineRefusal)
            // The command may also have ended an away note, which changes the order.
            let place = id.flatMap { state.locking.place(of: state.member, for: $0) } ?? place
            return LockAnswer(.waiting, "", lock: lock(for: command), place: place)
        case .asked(let claim): return asked(claim)
        case .heard(let heard): return answer(after: heard, &facts)
        case .answered(let claim, let asker):
            if case .answer(_, _, .later(let delay)?, _, _) = command {
                facts.secondsNeeded = Int(delay.milliseconds / 1_000)
            }
            return LockAnswer(.answered, "", lock: lock(claim), next: holder(asker))
        case .free:
            facts.rival = id.flatMap { lock(of: $0)?.holder }
            return LockAnswer(.free, "", lock: nil)
        case .mine, .kept, .notWaiting, .absent, .noMember, .enoughGifts, .notAsked, .askedByMany,
            .superseded, .nothingToUndo, .awaitedHere, .leftLine:
            return refusal(reply, of: command, &facts)
        case .noSession: throw .noSession(command.requirements.session?.description ?? "")
        case .forbidden:
            throw forbidden(
                .excluded,
                "this machine was removed from the newsroom, or is not a member; ask an "
                    + "admin for an invite code, and join again")
        case .cloned: throw forbidden(.copiedKey, Warnings.duplicate(of: state.member, in: state))
        case .full(let limit): throw .limit(message(forLimit: limit, of: command))
        case .tokenTooHigh(let limit):
            throw .limit(
                """
                the token to exceed is too far ahead of this machine's clock, which can advance \
                to at most \(limit.value), and by that much only once a minute; check the number
                """)
        case .adopted, .noInvite, .emitted, .session, .seen, .noted, .devices, .batch, .blocked,
            .diskRefused:
            throw .internal(
                "the daemon produced a reply that does not match the request; check the log")
        }
    }

    private func answer(after heard: ReceivedAnswer, _ facts: inout AnswerFacts) -> LockAnswer {
        let event = answer(heard)
        facts.heard = event.text
        let refusal: RefusalWord? =
            event.answer == .later ? nil : heard.isExpiry ? .expired : .declined
        return LockAnswer(
            refusal == nil ? .asked : .refused, "", lock: event.lock, refusal: refusal,
            question: event.notice)
    }

    private func forbidden(_ cause: WarningCode, _ message: String) -> APIError {
        var error = APIError.forbidden(message)
        error.editorText = wording(about: nil).text(of: cause, about: nil)
        return error
    }

    /// Describes the limit that a command has reached. The core reports only its value.
    private func message(forLimit limit: Int, of command: Command) -> String {
        switch command {
        case .wait, .ask, .answer:
            "this machine has reached the limit of \(limit) articles waited for, now or in the "
                + "last seven days; stop waiting for some"
        case .emit where limit == LamportStamp.max.value:
            "this machine's logical clock has reached its maximum of \(limit), so it cannot emit "
                + "actions; tell an admin"
        case .emit: "the action exceeds the limit of \(limit) bytes; shorten it"
        default: "one machine can hold at most \(limit) articles; release some first"
        }
    }

    /// Returns the article's lock, or else its first pending claim.
    private func lock(for command: Command) -> Lock? {
        command.requirements.article.flatMap { lockOrPending(of: $0) }
    }

    /// Returns the colleague who loses her lock to a pending take-over when a split ends.
    private func rivalBeyondSplit(of claim: Claim) -> Holder? {
        guard claim.isTakeover, let lock = lock(of: claim.article), lock.state == .unverified,
            !lock.holder.isSelf
        else { return nil }
        return lock.holder
    }

    private func warnings(about article: ArticleID, having copy: Text?, in words: Wording)
        -> [String]
    {
        // Only a program names its copy's revision.
        let stale = warning(aboutCopy: copy, of: article).map(words.untranslated)
        let outside = openOutside.first { $0.article == "\(article)" }?.warning(in: words)
        let similar = similarLocksWarning(for: article, in: words)
        return [moveNote(in: words), stale, outside, similar].compactMap(\.self)
    }

    private func asked(_ claim: Claim) -> LockAnswer {
        let request = state.ownWait(for: claim.article)
        var answer = LockAnswer(
            .asked, "", lock: lock(claim),
            place: state.locking.place(of: state.member, for: claim.article),
            question: request?.ask.map { "\(StampID(lamport: $0.lamport, member: state.member))" },
            seconds: request?.ask.map { Int($0.within.milliseconds / 1_000) })
        answer.ifUnanswered = request.map(outlook)
        return answer
    }

    private func refusal(_ reply: Reply, of command: Command, _ facts: inout AnswerFacts)
        -> LockAnswer
    {
        let lock = lock(for: command)
        let word: RefusalWord
        switch (reply, command) {
        case (.leftLine, .unwait), (.leftLine, .release): return LockAnswer(.left, "", lock: lock)
        case (.kept(let next), _):
            return LockAnswer(.refused, "", lock: lock, refusal: .keptForOther, next: holder(next))
        case (.leftLine, _):
            word = .notInLine
            facts.refusal = .leftLine
        case (.mine, _): word = .heldBySelf
        case (.superseded, _): word = .superseded
        case (.nothingToUndo, _): word = .nothingToUndo
        case (.awaitedHere, _):
            word = .exclusive
            facts.refusal = .awaitedHere
        case (.absent(let who), _):
            word = .absent
            facts.refusal = .recipient(holder(who))
        case (.noMember, _):
            word = .absent
            facts.refusal = .recipient(nil)
        case (.enoughGifts(let who), _):
            word = .absent
            facts.refusal = .enoughGifts(to: holder(who), limit: NewsroomLimits.openGifts)
        case (.askedByMany(let all), _):
            word = .askedByMany
            facts.askers = all.map { holder($0) }
        case (.notAsked(let claim), _):
            word = .notAsked
            facts.askers = state.locking.openAsks(about: claim.article).map { holder($0.member) }
        default:
            word = lock?.holder.isSelf == true ? .heldBySelf : .notInLine
            facts.refusal = .notWaiting
        }
        return LockAnswer(.refused, "", lock: lock, refusal: word)
    }
}

extension AnswerFacts.Request {
    fileprivate init?(_ command: Command) {
        switch command {
        case .release: self = .release
        case .saved: self = .save
        case .reportChanges: self = .report
        case .answer: self = .answer
        case .give: self = .give
        default: return nil
        }
    }
}

extension LockAnswer {
    /// The final answer of a wait that timed out with this one.
    var afterTimeout: LockAnswer {
        guard !outcome.isSuccess, !outcome.isOpen, refusal != .expired else { return self }
        var answer = LockAnswer(
            outcome, Wording.terminal.join(["the time to wait is over", text]), lock: lock,
            refusal: refusal, next: next)
        answer.holderGone = holderGone
        return answer
    }
}
