/// The answers to an editor's requests about a lock.
extension Wording {
    /// Nil for an outcome or a refusal without a wording of its own.
    package func text(of answer: LockAnswer) -> String? {
        (answer.outcome == .refused ? refusal(answer) : outcome(answer)).map {
            join($0 + [answer.warning])
        }
    }

    package func text(of explanation: Explanation) -> String {
        guard let lock = explanation.lock else { return join(["nobody holds \(article)"]) }
        let waiters = lock.line.map { name($0.who) }.joined(separator: ", ")
        let losers = explanation.lost.map { "the claim by \(name($0.holder)) has ended" }
        let facts: [String?] = [
            holding(lock),
            explanation.rule == .takeover ? "it was taken over" + saying(lock.reason) : nil,
            lock.changes?.state.isUnsaved == true ? unsavedChanges(in: lock) : nil,
            lock.state == .orphaned ? "the holder is gone" : nil,
            lock.state == .unverified ? "this is not confirmed" : nil,
            waiters.isEmpty ? nil : "in line: " + waiters,
        ]
        return join(facts + losers + (lock.handover?.clauses(self) ?? []))
    }

    /// What the asker is told. It matches what the holder is told.
    package func outlook(forAsker outlook: AskOutlook?) -> String {
        switch outlook ?? .kept {
        case .passes: "an agent gives way to a person, so it passes to you in a moment"
        case .passesIfIdle:
            "if they don't and have been idle for two minutes, it passes to you"
        case .keptWhileUnsaved:
            "without an answer, they keep it while they may have unsaved changes"
        default: "they keep it unless they give it"
        }
    }

    private func outcome(_ answer: LockAnswer) -> [String?]? {
        let lock = answer.lock
        switch answer.outcome {
        case .held:
            let doubt = "this is not confirmed, so a colleague may be editing it too"
            let handover = lock?.handover.flatMap {
                $0.state == .unknown && $0.note == nil ? nil : $0
            }
            return ["you now hold \(article)", lock?.state == .unverified ? doubt : nil]
                + (handover?.clauses(self) ?? [])
        case .pending:
            return [
                "your claim of \(article) is waiting until most colleagues' machines confirm it"
            ]
        case .released where lock != nil: return ["you withdrew your claim", holding(lock)]
        case .released:
            return [
                "you released \(article)",
                answer.next.map { "\(name($0)) is next in line" } ?? "it is free",
            ]
        case .given: return ["you gave \(article) to \(name(answer.next))"]
        case .free: return ["\(article) is free"]
        case .waiting:
            let isBlocked = lock?.state == .orphaned && lock?.changes?.state.isUnsaved == true
            return ["you are number \(answer.place ?? 1) in line for \(article)"]
                + (isBlocked ? blockage(by: lock) : [])
        case .left: return ["you left the line for \(article)"]
        case .asked:
            return [
                "you asked \(name(lock?.holder)) for \(article)",
                answer.seconds.map { "they have \(Self.length(seconds: $0)) to answer" },
                answer.ifUnanswered.map(outlook(forAsker:)),
            ]
        case .answered: return ["you answered \(name(answer.next))"]
        case .saved: return ["your save of \(article) is recorded"]
        case .reported: return ["your colleagues now know whether \(article) has unsaved changes"]
        default: return nil
        }
    }

    private func refusal(_ answer: LockAnswer) -> [String?]? {
        guard let refusal = answer.refusal else { return nil }
        let (held, holder) = (holding(answer.lock), name(answer.lock?.holder))
        return switch refusal {
        case .heldByOther, .agentMustForce: [held, "ask for it, wait in line, or take it over"]
        case .pendingOther: ["\(holder) has just claimed \(article)", "wait, or take it over"]
        case .keptForOther:
            ["\(article) is reserved for \(name(answer.next))", "wait in line, or take it over"]
        case .cutOff:
            [
                "\(holder) was the last known holder of \(article), and cannot be reached",
                "wait for a colleague, or take it over anyway",
            ]
        case .needsConfirmation:
            [held + " and may be working on it", "ask for it, or take it over anyway"]
        case .notHeld: [held + ", not you"]
        case .heldBySelf: ["you hold \(article) yourself"]
        case .notInLine: ["you are not in line for \(article)"]
        case .absent:
            ["that colleague cannot take \(article) now", "release it, or give it to someone else"]
        case .notAsked: ["the request for \(article) has ended"]
        case .askedByMany: ["several colleagues are asking for \(article)", "answer one of them"]
        case .declined: ["\(holder) is keeping \(article)"]
        case .expired: ["your request for \(article) expired"]
        case .superseded:
            [
                "your claim of \(article) has ended",
                "keep a copy of your text, and reload the article",
            ]
        case .unsaved: blockage(by: answer.lock)
        case .exclusive where answer.lock?.holder.agent != nil:
            [held, "wait until it has finished, or take it over"]
        case .exclusive:
            ["another program on this machine is using \(article)", "close it there first"]
        case .nothingToUndo:
            ["it is too late to take \(article) back", "claim it, or take it over"]
        default: nil
        }
    }

    func unsavedChanges(in lock: Lock?) -> String {
        let has = isYou(lock?.holder) ? "have" : "has"
        let verb = lock?.changes?.state == .unsaved ? has : "may have"
        return "\(holder(of: lock)) \(verb) unsaved changes in \(article)"
    }

    func blockage(by lock: Lock?) -> [String?] {
        [
            unsavedChanges(in: lock),
            "wait until they are saved, or take the article over without them",
        ]
    }

    /// The holder's name, with any away note.
    package func holder(of lock: Lock?) -> String {
        name(lock?.holder) + (lock?.away.map { " (away: \"\($0.note)\")" } ?? "")
    }

    private func holding(_ lock: Lock?) -> String {
        "\(holder(of: lock)) \(isYou(lock?.holder) ? "hold" : "holds") \(article)"
    }

    private func isYou(_ holder: Holder?) -> Bool { holder?.isSelf == true && holder?.agent == nil }
}
