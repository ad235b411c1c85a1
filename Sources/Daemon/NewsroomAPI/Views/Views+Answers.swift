internal import BylineClient
internal import LocalAPI
internal import Newsroom
internal import Replication

/// Converts the core's replies to commands into API responses, each with a message for people.
extension Views {
    /// - Parameter revision: The revision that the caller's copy is based on.
    func answer(
        to command: Command, _ reply: Reply, having revision: Text? = nil
    ) throws(APIError) -> LockAnswer {
        let article = command.requirements.article.map { "\($0)" } ?? "the article"
        var answer = try basicAnswer(to: command, about: article, reply, having: revision)
        let words = wording(about: article)
        var warnings: [String?] = []
        if answer.warning != nil, let id = command.requirements.article {
            warnings = self.warnings(about: id, having: revision, in: words)
            let similar = colleaguesClaims(similarTo: id).map { "\($0.article)" }
            if !similar.isEmpty { answer.similarLocks = similar }
        }
        answer.editorText = words.text(of: answer, warnings: warnings)
        if case .pending(let claim) = reply, let rival = rivalBeyondSplit(of: claim) {
            answer.editorText = words.text(of: .claimPending, name: words.subject(rival))
        }
        return command.requirements.article.map { mentioningAbsence(in: answer, about: $0) }
            ?? answer
    }

    private func basicAnswer(
        to command: Command, about article: String, _ reply: Reply, having revision: Text?
    ) throws(APIError) -> LockAnswer {
        switch reply {
        case .held(let claim): return held(claim, having: revision)
        case .pending(let claim): return pending(claim, having: revision)
        case .released(let claim): return released(claim, by: command)
        case .saved(let claim):
            let rest =
                claim.isHeld && claim.changes?.state == .unsaved
                ? "; it still has unsaved changes" : ""
            return LockAnswer(
                .saved, "your save of \(article) is recorded\(rest)", lock: lock(of: claim.article))
        case .reported(let claim):
            let verb = claim.isUnsaved ? claim.mayHave(or: "have") : "have no"
            return LockAnswer(
                .reported, "you \(verb) unsaved changes in \(article)", lock: lock(for: command))
        case .refused(let claim, let reason):
            return refused(command, for: claim, reason).naming(
                reason == .unsaved ? blockage(by: claim).time : nil)
        case .waiting(_, let place): return waiting(for: command, article, at: place)
        case .leftLine:
            let isAsked =
                switch command {
                case .unwait, .release: true
                default: false
                }
            return LockAnswer(
                isAsked ? .left : .refused, "you left the line for \(article)",
                lock: lock(for: command), refusal: isAsked ? nil : .notInLine)
        case .asked(let claim): return asked(claim)
        case .heard(let heard):
            let event = answer(heard)
            let isOver = event.answer != .later
            let refusal: RefusalWord = heard.isExpiry ? .expired : .declined
            return LockAnswer(
                isOver ? .refused : .asked, event.text, lock: event.lock,
                refusal: isOver ? refusal : nil, question: event.notice)
        case .answered(let claim, let asker):
            let asker = holder(asker)
            return LockAnswer(.answered, "you answered \(asker)", lock: lock(claim), next: asker)
        case .free: return LockAnswer(.free, free(article, command), lock: nil)
        case .mine, .kept, .notWaiting, .absent, .noMember, .enoughGifts, .notAsked, .askedByMany,
            .superseded, .nothingToUndo, .awaitedHere:
            return refused(command, article, reply)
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
        default: "this machine holds \(limit) articles; release some"
        }
    }

    /// Returns the article's lock, or else its first pending claim.
    private func lock(for command: Command) -> Lock? {
        command.requirements.article.flatMap { lockOrPending(of: $0) }
    }

    // MARK: Holding

    private func held(_ claim: Claim, having revision: Text?) -> LockAnswer {
        let lock = lock(claim)
        let suffix = lock.state == .unverified ? ", unverified" : ""
        let why =
            state.locking.claims.unverifiedReason(about: claim).map {
                explanation(of: $0, about: claim)
            }
            ?? aloneNote
        let held = "you hold \(claim.article) (token \(lock.token)\(suffix))"
        let last = lock.lastRevision.map {
            TimedText(
                "\(held); the last revision is \($0.revision), saved by \($0.by) at ", $0.at,
                now: timestamp(state.now.wall))
        }
        return LockAnswer(
            .held, (last?.text ?? held) + (why.map { "; " + $0 } ?? ""),
            lock: lock, warning: warning(claim, having: revision)
        ).naming(last?.time)
    }

    private func pending(_ claim: Claim, having revision: Text?) -> LockAnswer {
        let lock = ownPending(of: claim.article)
        let risk = rivalBeyondSplit(of: claim).map {
            "; \($0.editor) may still be editing, and then gets no time to save"
        }
        return LockAnswer(
            .pending,
            """
            your claim of \(claim.article) is waiting for \(Warnings.acks(lock?.missing)); it \
            stays pending until then, or until you release it\(risk ?? "")
            """,
            lock: lock, warning: warning(claim, having: revision))
    }

    /// Returns the colleague who loses her lock to a pending take-over when a split ends.
    private func rivalBeyondSplit(of claim: Claim) -> Holder? {
        guard claim.isTakeover, let lock = lock(of: claim.article), lock.state == .unverified,
            !lock.holder.isSelf
        else { return nil }
        return lock.holder
    }

    private func warning(_ claim: Claim, having copy: Text?) -> String? {
        let warnings = warnings(about: claim.article, having: copy, in: .terminal)
        return warnings.isEmpty ? nil : warnings.joined(separator: "; also, ")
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

    private func released(_ claim: Claim, by command: Command) -> LockAnswer {
        let article = claim.article
        let lock = lock(of: claim.article)
        let next = claim.offer.map { holder($0.member) }
        let unsaved =
            claim.changes?.state == .unsaved
            ? "; your unsaved changes are only on this machine" : ""
        switch command {
        case .give, .answer:
            let toRecipient = next.map { " to \($0)" } ?? ""
            return LockAnswer(
                .given, "you gave \(article)\(toRecipient)\(unsaved)", lock: lock, next: next)
        default:
            let text =
                lock.map { "you withdrew your claim of \(article), which \($0.holder) holds" }
                ?? "you released \(article); "
                + (next.map { "\($0) is next in line" } ?? "it is free")
            return LockAnswer(.released, text + unsaved, lock: lock, next: next)
        }
    }

    private func free(_ article: String, _ command: Command) -> String {
        switch command {
        case .release: return "nobody holds \(article), so there is nothing to release"
        case .saved: return "nobody holds \(article); claim it before you record a save"
        case .reportChanges: return "nobody holds \(article); claim it before you report changes"
        case .answer: return "nobody holds \(article), so there is nothing to answer"
        case .give: return "nobody holds \(article); claim it before you hand it over"
        default:
            let absent = command.requirements.article.flatMap { lock(of: $0)?.holder }
            return absent.map { "\($0), who holds \(article), is gone; claim it" }
                ?? "\(article) is free; claim it"
        }
    }

    // MARK: Waiting and asking

    private func waiting(
        for command: Command, _ article: String, at place: Int
    ) -> LockAnswer {
        let lock = lock(for: command)
        let ahead = lock?.line.prefix(place - 1).last.map { ", after \($0.who)" } ?? ""
        let holder =
            command.requirements.article.flatMap { state.locking.claims.lock(of: $0)?.claim }.map {
                "; \(self.holder(of: $0))\(awayRemark($0.member)) holds it"
            } ?? lock.map { "; \($0.holder) has a pending claim on it" } ?? ""
        let unheard = command.requirements.article.flatMap(state.locking.lockBeyondSplit)
        let rest = unheard.map { "; " + offlineRefusal(of: $0) } ?? holder
        let text = "you are number \(place) in line for \(article)\(ahead)\(rest)"
        return LockAnswer(.waiting, text, lock: lock, place: place)
    }

    private func asked(_ claim: Claim) -> LockAnswer {
        let article = claim.article
        let lock = lock(claim)
        let waitRequest = state.ownWait(for: article)
        let seconds = waitRequest?.ask.map { Int($0.within.milliseconds / 1_000) }
        let time = seconds.map(Wording.terminal.length(seconds:)) ?? "some time"
        let outlook = waitRequest.map(self.outlook)
        var answer = LockAnswer(
            .asked,
            "you asked \(lock.holder) for \(article); they have \(time) to answer; "
                + Wording.terminal.outlook(forAsker: outlook),
            lock: lock, place: state.locking.place(of: state.member, for: article),
            question: waitRequest?.ask.map {
                "\(StampID(lamport: $0.lamport, member: state.member))"
            },
            seconds: seconds)
        answer.ifUnanswered = outlook
        return answer
    }

    // MARK: Refusals

    private func refused(
        _ command: Command, for claim: Claim, _ reason: RefusalReason
    ) -> LockAnswer {
        let holder = "\(holder(of: claim))\(awayRemark(claim.member))"
        let article = "\(claim.article)"
        var word = RefusalWord(reason)
        let text: String
        switch (reason, command) {
        case (.cutOff, _): text = offlineRefusal(of: claim)
        case (.exclusive, _):
            text =
                claim.agent.map {
                    "your agent \($0) holds \(article); wait until it has finished, or take it over"
                } ?? "another program on this machine holds \(article); close it there first"
        case (.unsaved, _): text = blockage(by: claim).text
        case (.pendingOther, _):
            text =
                "\(holder) claimed \(article) and is waiting for acknowledgements; wait, "
                + "or take it over"
        case (.needsConfirmation, _):
            text =
                "\(holder) holds \(article) and may be working on it; ask for it, or take "
                + "it over anyway"
        case (.agentMustForce, _):
            text =
                "\(holder) holds \(article), and people have priority over agents; wait in "
                + "line for it, or force the take-over"
        case (.heldByOther, .release), (.heldByOther, .answer), (.heldByOther, .give),
            (.heldByOther, .saved), (.heldByOther, .reportChanges):
            word = .notHeld
            text = "\(holder) holds \(article), not you"
        case (.heldByOther, _):
            text = "\(holder) holds \(article); ask for it, wait in line, or take it over"
        }
        let mayBeHers = namesakes.contains(claim.member)
        let advice = mayBeHers ? "; if that machine is yours, link it with `byline devices`" : ""
        return LockAnswer(.refused, text + advice, lock: lock(claim), refusal: word)
    }

    private func refused(_ command: Command, _ article: String, _ reply: Reply) -> LockAnswer {
        let lock = lock(for: command)
        func refusal(_ word: RefusalWord, _ text: String, next: Holder? = nil) -> LockAnswer {
            LockAnswer(.refused, text, lock: lock, refusal: word, next: next)
        }
        switch reply {
        case .mine:
            let isGift = if case .give = command { true } else { false }
            let remedy =
                isGift
                ? "name someone else as the recipient" : "there is no need to ask for it"
            return refusal(.heldBySelf, "you hold \(article) yourself; \(remedy)")
        case .superseded:
            return refusal(
                .superseded,
                "your claim of \(article) has ended, and the article may have changed since; "
                    + "keep a copy of your text, and reload the article")
        case .awaitedHere:
            return refusal(
                .exclusive,
                "another program on this machine is in line for \(article); try again later")
        case .nothingToUndo:
            return refusal(
                .nothingToUndo,
                "you have not lost \(article) in the last 10 minutes; claim it, or take it over")
        case .kept(let recipient):
            let recipient = holder(recipient)
            let text =
                "\(article) is reserved for \(recipient), who is next in line; wait in line, or "
                + "take it over"
            return refusal(.keptForOther, text, next: recipient)
        case .absent(let recipient):
            return refusal(
                .absent,
                "\(holder(recipient)) is not here to take \(article); release it, or give it to "
                    + "someone else")
        case .enoughGifts(let recipient):
            return refusal(
                .absent,
                "\(holder(recipient)) still has \(NewsroomLimits.openGifts) articles from you, "
                    + "which is the limit; release \(article), and ask them to claim it")
        case .noMember:
            return refusal(
                .absent, "the recipient of \(article) is no longer a member; name someone else")
        case .askedByMany(let askers):
            let names = askers.map { "\(holder($0))" }.joined(separator: ", ")
            return refusal(
                .askedByMany,
                "several colleagues are asking for \(article); specify which one to "
                    + "answer: \(names)")
        case .notAsked:
            let askers =
                command.requirements.article.map { state.locking.openAsks(about: $0) } ?? []
            let names = askers.map { "\(holder($0.member))" }.joined(separator: ", ")
            let text =
                names.isEmpty
                ? "nobody is asking you for \(article)"
                : "that member is not asking for \(article); answer \(names) instead"
            return refusal(.notAsked, text)
        default:
            let text = "you are not in line for \(article)"
            return lock?.holder.isSelf == true
                ? refusal(.heldBySelf, text + "; you hold it") : refusal(.notInLine, text)
        }
    }
}
