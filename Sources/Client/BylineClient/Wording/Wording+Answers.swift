/// The answers to an editor's requests about a lock.
extension Wording {
    /// Nil for an outcome or a refusal without a wording of its own.
    ///
    /// - Parameter warnings: the editor's wording of the answer's warning.
    package func text(of answer: LockAnswer, warnings: [String?] = []) -> String? {
        (answer.outcome == .refused ? refusal(answer) : outcome(answer)).map { join($0 + warnings) }
    }

    package func text(of explanation: Explanation) -> String {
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
            lock.changes?.state.isUnsaved == true ? unsavedChanges(in: lock) : nil,
            lock.state == .unverified ? t("This is not confirmed.") : nil,
            waiters.isEmpty ? nil : t("In line: {names}.", ["names": waiters]),
        ]
        return join(facts + losers + [lock.handover.map(text(of:))])
    }

    /// What the asker is told. It matches what the holder is told.
    package func outlook(forAsker outlook: AskOutlook?) -> String {
        switch outlook ?? .kept {
        case .passes: t("An agent gives way to a person, so it passes to you in a moment.")
        case .passesIfIdle:
            // Translators: It follows "They have {time} to answer". "They" is one colleague.
            t("If they don't and have been idle for two minutes, it passes to you.")
        case .keptWhileUnsaved:
            t("Without an answer, they keep it while they may have unsaved changes.")
        default: t("They keep it unless they give it.")
        }
    }

    private func outcome(_ answer: LockAnswer) -> [String?]? {
        let lock = answer.lock
        let next = ["name": name(answer.next)]
        switch answer.outcome {
        case .held:
            let doubt =
                lock?.state == .unverified
                ? t("This is not confirmed, so a colleague may be editing it too.") : nil
            let handover = lock?.handover.flatMap {
                $0.state == .unknown && $0.note == nil ? nil : $0
            }
            return [t("You now hold {article}."), doubt, handover.map(text(of:))]
        case .pending:
            return [
                t("Your claim of {article} is waiting until most colleagues' machines confirm it.")
            ]
        case .released where lock != nil: return [t("You withdrew your claim."), holding(lock)]
        case .released:
            let nextInLine = answer.next.map { t("{name} is next in line.", ["name": subject($0)]) }
            return [t("You released {article}."), nextInLine ?? t("It is free.")]
        case .given: return [t("You gave {article} to {name}.", next)]
        case .free: return [t("{article} is free.")]
        case .waiting:
            let place = ["place": "\(answer.place ?? 1)"]
            return [t("You are number {place} in line for {article}.", place)]
        case .left: return [t("You left the line for {article}.")]
        case .asked:
            return [
                t("You asked {name} for {article}.", ["name": name(lock?.holder)]),
                answer.seconds.map {
                    t("They have {time} to answer.", ["time": length(seconds: $0)])
                },
                answer.ifUnanswered.map(outlook(forAsker:)),
            ]
        case .answered: return [t("You answered {name}.", next)]
        case .saved: return [t("Your save of {article} is recorded.")]
        case .reported:
            return [t("Your colleagues now know whether {article} has unsaved changes.")]
        default: return nil
        }
    }

    private func refusal(_ answer: LockAnswer) -> [String?]? {
        guard let refusal = answer.refusal else { return nil }
        let held = holding(answer.lock)
        let who = ["name": subject(answer.lock?.holder)]
        let withNote = ["name": holder(of: answer.lock)]
        return switch refusal {
        case .heldByOther, .agentMustForce: [held, t("Ask for it, wait in line, or take it over.")]
        case .pendingOther: [t("{name} has just claimed {article}. Wait, or take it over.", who)]
        case .keptForOther:
            [
                t("{article} is reserved for {name}.", ["name": name(answer.next)]),
                t("Wait in line, or take it over."),
            ]
        case .cutOff:
            [
                t("{name} was the last known holder of {article}, and cannot be reached.", who),
                t("Wait for a colleague, or take it over anyway."),
            ]
        case .needsConfirmation:
            [
                t("{name} holds {article} and may be working on it.", withNote),
                t("Ask for it, or take it over anyway."),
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
                t("Your claim of {article} has ended."),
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

    private func unsavedChanges(in lock: Lock?) -> String {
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
            t("Wait until they are saved, or take the article over without them."),
        ])
    }

    private func holding(_ lock: Lock?) -> String {
        if isYou(lock?.holder) { return t("You hold {article}.") }
        return t("{name} holds {article}.", ["name": holder(of: lock)])
    }
}
