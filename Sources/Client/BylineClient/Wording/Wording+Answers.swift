/// The answers to an editor's requests about a lock.
extension Wording {
    /// Nil for an outcome or a refusal without a wording of its own.
    package func text(of answer: LockAnswer, _ facts: AnswerFacts = AnswerFacts()) -> String? {
        guard let text = result(answer, facts) else { return nil }
        return join([
            text, facts.hasEndedAwayNote ? t("Your away note has ended.") : nil,
            facts.isWithheld && answer.outcome != .refused ? withheld : nil,
        ])
    }

    package var withheld: String {
        t("This machine's disk is full, so colleagues learn of this only when there is room.")
    }

    private func result(_ answer: LockAnswer, _ facts: AnswerFacts) -> String? {
        if let absence = facts.absence, let lock = answer.lock {
            return text(of: answer, whileGone: absence, lock)
        }
        if let heard = detail(facts.heard) { return heard }
        guard answer.outcome == .refused else { return outcome(answer, facts).map(join) }
        let linking = "if that machine is yours, link it with `byline devices`"
        return (detail(cause(of: answer, facts)).map { [$0] } ?? refusal(answer)).map {
            join($0 + [facts.isNamesake ? detail(linking) : nil])
        }
    }

    /// - Parameter absence: what becomes of the lock if its holder is offline.
    package func text(of explanation: Explanation, absence: GoneHolder?) -> String {
        guard let lock = explanation.lock else { return t("Nobody holds {article}.") }
        let waiters = lock.line.map { name($0.who) }.joined(separator: ", ")
        let losers = explanation.lost.map { lost -> String? in
            if isYou(lost.holder) { return t("Your claim has ended.") }
            return t("The claim by {name} has ended.", ["name": name(lost.holder)])
        }
        let takeover =
            lock.reason.map { t("It was taken over, saying \"{reason}\".", ["reason": $0]) }
            ?? t("It was taken over.")
        let facts: [String?] = [
            holding(lock),
            explanation.rule == .takeover ? takeover : nil,
            lock.isUnsaved && absence == nil ? unsavedChanges(in: lock) : nil,
            lock.state == .unverified ? t("This is not confirmed.") : nil,
            lock.reserved == true ? t("It is reserved.") : nil,
            waiters.isEmpty ? nil : t("In line: {names}.", ["names": waiters]),
        ]
        let rest = [lock.notableHandover.map(text(of:)), absence.map { text(of: $0, from: lock) }]
        return join(facts + losers + rest)
    }

    /// What the asker is told. It matches what the holder is told.
    package func outlook(forAsker outlook: AskOutlook?) -> String {
        switch outlook ?? .kept {
        case .passes: t("An agent holds it. People come first, so it passes to you in a moment.")
        case .passesIfIdle:
            // Translators: It follows "They have {time} to answer". "They" is one colleague.
            t("After that it passes to you, unless they have answered or edited it.")
        case .keptWhileUnsaved:
            t(
                "Without an answer, the article stays with them, because they may have unsaved "
                    + "changes."
            )
        default: t("Without an answer, the article stays with them.")
        }
    }

    private func outcome(_ answer: LockAnswer, _ facts: AnswerFacts) -> [String?]? {
        let lock = answer.lock
        let next = ["name": name(answer.next)]
        let left = "your unsaved changes are only on this machine"
        let unsaved = facts.leavesUnsavedChanges ? detail(left) : nil
        switch answer.outcome {
        case .held: return held(lock, facts)
        case .pending where isForTerminal:
            return [
                "your claim of \(article) is waiting for \(facts.missingAcks)",
                "it stays pending until then, or until you release it",
                facts.rival.map {
                    "\($0.editor) may still be editing, and then gets no time to save"
                },
            ]
        case .pending:
            return [
                facts.rival.flatMap { text(of: .claimPending, name: subject($0)) }
                    ?? t(
                        "Your claim of {article} is waiting until most colleagues' machines "
                            + "confirm it.")
            ]
        case .released where lock?.holder.isSelf == true:
            return [t("You released {article}."), detail("the user has it open, and now holds it")]
        case .released where lock != nil:
            return [t("You withdrew your claim."), holding(lock), unsaved]
        case .released:
            let nextInLine = answer.next.map { t("{name} is next in line.", ["name": subject($0)]) }
            let free = facts.isWithheld || facts.unheardReservation != nil ? nil : t("It is free.")
            return [t("You released {article}."), nextInLine ?? free, unsaved]
        case .given: return [t("You gave {article} to {name}.", next), unsaved]
        case .free: return free(facts)
        case .waiting:
            let place = answer.place ?? 1
            let isPending = lock?.state == .pending
            return [
                t("You are number {place} in line for {article}.", ["place": "\(place)"]),
                detail(lock?.line.prefix(place - 1).last.map { "\(name($0.who)) is ahead of you" }),
                detail(
                    facts.doubt
                        ?? lock.map {
                            "\(holder(of: $0)) \(isPending ? "has a pending claim on" : "holds") it"
                        }),
            ]
        case .left: return [t("You are no longer waiting for {article}.")]
        case .asked:
            return [
                t("You asked {name} for {article}.", ["name": name(lock?.holder)]),
                answer.seconds.map {
                    t("They have {time} to answer.", ["time": length(seconds: $0)])
                },
                answer.ifUnanswered.map(outlook(forAsker:)),
            ]
        case .answered: return [reply(to: next, needing: facts.secondsNeeded)]
        case .saved:
            let rest = facts.leavesUnsavedChanges ? detail("it still has unsaved changes") : nil
            return [t("Your save of {article} is recorded."), rest]
        case .reported where isForTerminal:
            let isUnsaved = lock?.changes?.state.isUnsaved == true
            return [
                isUnsaved ? unsavedState(of: lock) : "you have no unsaved changes in \(article)"
            ]
        case .reported:
            return [t("Your colleagues now know whether {article} has unsaved changes.")]
        default: return nil
        }
    }

    private func reply(to asker: [String: String], needing seconds: Int?) -> String {
        guard let seconds else {
            return t("You told {name} that you are keeping {article}.", asker)
        }
        guard seconds < 7_200 || !seconds.isMultiple(of: 3_600) else {
            return tn(
                "You told {name} that you need one more hour.",
                "You told {name} that you need {count} more hours.", seconds / 3_600, asker)
        }
        return tn(
            "You told {name} that you need one more minute.",
            "You told {name} that you need {count} more minutes.", (seconds + 59) / 60, asker)
    }

    private func held(_ lock: Lock?, _ facts: AnswerFacts) -> [String?] {
        let isUnverified = lock?.state == .unverified
        let isReserved = lock?.reserved == true
        let isKnown = facts.unheardReservation == nil
        guard isForTerminal else {
            let doubt = t("This is not confirmed, so a colleague may be editing it too.")
            let handover = lock?.handover.flatMap { $0.isInformative ? $0 : nil }
            let reservation =
                isKnown
                ? t("You reserved {article}. It stays yours while you are offline.")
                : t("You reserved {article}.")
            return [
                isReserved ? reservation : t("You now hold {article}."), isUnverified ? doubt : nil,
                handover.map(text(of:)),
            ]
        }
        let promise = isKnown ? ". It stays yours even while this machine is off" : ""
        let holder = lock?.holder.agent == nil ? "you hold" : "\(name(lock?.holder)) holds"
        let holding = "\(holder) \(article)" + (facts.isUndo ? " again" : "")
        return [
            isReserved ? "you reserved \(article)\(promise)" : holding,
            lock?.lastRevision.map {
                "the last revision is \($0.revision), saved by \(name($0.by)) at \(time($0.at))"
            },
            facts.doubt,
        ]
    }

    private func free(_ facts: AnswerFacts) -> [String?] {
        guard let rival = facts.rival, facts.request == nil else {
            return [t("Nobody holds {article}."), detail(step(atFreeArticle: facts))]
        }
        return [
            t("{name} is offline, and cannot answer.", ["name": subject(rival)]),
            t("You can claim {article} without asking."),
        ]
    }

    private func step(atFreeArticle facts: AnswerFacts) -> String {
        switch facts.request {
        case .release: "there is nothing to release"
        case .answer: "there is nothing to answer"
        case .save: "claim it before you record a save"
        case .report: "claim it before you report changes"
        case .give: "claim it before you hand it over"
        case nil: "you can claim it"
        }
    }

    /// A terminal's text for a refusal, if the facts say more than the refusal's code.
    private func cause(of answer: LockAnswer, _ facts: AnswerFacts) -> String? {
        let askers = facts.askers.map(name).joined(separator: ", ")
        return switch (facts.refusal, answer.refusal) {
        case (.awaitedHere, _):
            "another program on this machine is in line for \(article). Try again later"
        case (.leftLine, _): t("You are no longer waiting for {article}.")
        case (.recipient(nil), _):
            "the recipient of \(article) is no longer a member. Name someone else"
        case (.recipient(let who), _):
            "\(name(who)) is offline, and so cannot get \(article). Release it, or give it to "
                + "someone else"
        case (.enoughGifts(let who, let limit), _):
            "\(name(who)) still has \(limit) articles from you, which is the limit. Release "
                + "\(article), and ask them to claim it"
        case (_, .cutOff?): facts.doubt
        case (_, .exclusive?)
        where facts.isByAgent && (answer.lock?.holder.agent == nil || facts.request == .give):
            "the user of this machine is working on \(article), and an agent cannot share or end "
                + "that lock. Try again when the user has finished"
        case (_, .pendingOther?):
            "\(holder(of: answer.lock)) claimed \(article), and is waiting for other machines to "
                + "confirm that"
        case (_, .agentMustForce?):
            "\(holding(answer.lock)), and people have priority over agents"
        case (_, .heldBySelf?) where facts.request == .give:
            "you hold \(article) yourself. Name someone else as the recipient"
        case (.notWaiting, .heldBySelf?): "you hold \(article), so you are not in line for it"
        case (_, .heldBySelf?): "you hold \(article) yourself, so there is no need to ask for it"
        case (_, .askedByMany?):
            "several colleagues are asking for \(article). Name the one whom you answer: \(askers)"
        case (_, .notAsked?) where askers.isEmpty: "nobody is asking you for \(article)"
        case (_, .notAsked?): "that member is not asking for \(article). Answer \(askers) instead"
        case (_, .nothingToUndo?):
            "you have not lost \(article) in the last 10 minutes. Claim it, or take it over"
        default: nil
        }
    }

    private func refusal(_ answer: LockAnswer) -> [String?]? {
        guard let refusal = answer.refusal else { return nil }
        let held = holding(answer.lock)
        let who = ["name": subject(answer.lock?.holder)]
        let withNote = ["name": holder(of: answer.lock)]
        return switch refusal {
        case .heldByOther, .agentMustForce:
            [
                held + remarks(about: answer.lock),
                advice(t("Ask for it, wait in line, or take it over.")),
            ]
        case .pendingOther: [t("{name} has just claimed {article}. Wait, or take it over.", who)]
        case .keptForOther where isYou(answer.next): [t("It passes to you in a moment.")]
        case .keptForOther:
            [
                t("{name} gets {article} next.", ["name": subject(answer.next)]),
                advice(t("Wait in line, or take it over.")),
            ]
        case .cutOff:
            [
                t("{name} may still hold {article}.", who),
                t("Wait until you are connected to a colleague, or take it over anyway."),
            ]
        case .needsConfirmation where answer.lock?.state != .held && answer.lock?.isUnsaved == true:
            [blockage(by: answer.lock)]
        case .needsConfirmation where answer.lock?.isUnsaved == true:
            [unsavedChanges(in: answer.lock), advice(t("Ask for it, or take it over anyway."))]
        case .needsConfirmation:
            [
                t("{name} holds {article} and may be working on it.", withNote),
                advice(t("Ask for it, or take it over anyway.")),
            ]
        case .notHeld: [t("{name} holds {article}, not you.", withNote)]
        case .heldBySelf: [t("You hold {article} yourself.")]
        case .notInLine: [t("You are not in line for {article}.")]
        case .absent:
            [t("That colleague cannot take {article} now. Release it, or give it to someone else.")]
        case .notAsked: [t("The request for {article} has ended.")]
        case .askedByMany: [t("Several colleagues are asking for {article}. Answer one of them.")]
        case .declined: [t("{name} is keeping {article}.", who)]
        case .expired: [t("Your request for {article} expired.")]
        case .superseded:
            [
                t("Your claim of {article} has ended."), detail("it may have changed since"),
                t("Keep a copy of your text, and reload the article."),
            ]
        case .unsaved: [blockage(by: answer.lock)]
        case .exclusive where answer.lock?.holder.agent != nil:
            [held, t("Wait until it has finished, or take it over.")]
        case .exclusive:
            [t("Another program on this machine is using {article}. Close it there first.")]
        case .nothingToUndo:
            [t("It is too late to take {article} back. Claim it, or take it over.")]
        default: nil
        }
    }

    /// What a terminal adds to a colleague's lock, such as " (unsaved, idle 12 min)".
    private func remarks(about lock: Lock?) -> String {
        guard isForTerminal, let lock else { return "" }
        let idle = lock.activity == .idle && lock.away == nil ? idle(since: lock.lastActive) : nil
        let doubt = lock.state == .unverified ? "not confirmed" : nil
        let remarks = lock.warnings + [doubt, idle].compactMap(\.self)
        return remarks.isEmpty ? "" : " (\(remarks.joined(separator: ", ")))"
    }

    /// A terminal also learns on which machine they are, and since when.
    package func unsavedChanges(in lock: Lock?) -> String {
        guard isForTerminal, let lock else { return unsavedState(of: lock) }
        let since = lock.changes.map { ", since \(time($0.since))" }
        let member = (lock.holder.editor, lock.holder.device)
        let short = Wording(terminalAbout: article, now: now, members: [member])
        return "\(short.unsavedState(of: lock)) (on \(lock.holder.device)\(since ?? ""))"
    }

    package func unsavedState(of lock: Lock?) -> String {
        let who = ["name": holder(of: lock)]
        return switch (isYou(lock?.holder), lock?.changes?.state == .unsaved) {
        case (true, true): t("You have unsaved changes in {article}.")
        case (true, false): t("You may have unsaved changes in {article}.")
        case (false, true): t("{name} has unsaved changes in {article}.", who)
        case (false, false): t("{name} may have unsaved changes in {article}.", who)
        }
    }

    func blockage(by lock: Lock?) -> String {
        join([
            unsavedChanges(in: lock),
            t("You can wait until the changes are saved."),
            t("If you take the article over now, the changes stay on that machine."),
        ])
    }

    private func holding(_ lock: Lock?) -> String {
        if isYou(lock?.holder) { return t("You hold {article}.") }
        return t("{name} holds {article}.", ["name": holder(of: lock)])
    }
}
