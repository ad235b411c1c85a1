/// The events that concern an editor personally.
extension Wording {
    /// Nil for an event without a wording of its own.
    package func text(of event: Event) -> String? { clauses(of: event).map(join) }

    private func clauses(of event: Event) -> [String?]? {
        let who = name(event.by)
        switch event.name {
        case .asked:
            return [
                "\(who) would like \(article)\(quoted(event.message))", outlook(forHolder: event),
            ]
        case .answered: return answer(event)
        case .given: return [gift(event)] + (event.lock?.handover?.clauses(self) ?? [])
        case .lost: return loss(event).map { [$0] + aftermath(of: event) }
        case .yield:
            return ["save \(article) now: it goes to \(name(event.to))\(within(event.seconds))"]
        case .blocked: return ["you stay in line"] + blockage(by: event.lock)
        case .moved where event.goesOn == .nowhere:
            return ["you no longer hold \(article), but a program still has it open"]
        case .moved: return ["\(article) has moved to another of your windows"]
        case .revisionForked:
            guard let saves = event.saves, saves.count == 2 else { return nil }
            return [
                "you saved \(article) at \(time(saves[0].at)) and \(who) at \(time(saves[1].at)), "
                    + "both from the same text",
                "compare the two, because one may lack the other's changes",
            ]
        case .cloned: return warning(.copiedKey, about: event.by)
        case .joined: return ["\(name(event.member)) has joined the newsroom"]
        case .promoted:
            return [event.by == nil ? "you are an admin now" : "\(who) made you an admin"]
        case .removed: return ["\(who) removed you from the newsroom\(saying(event.why))"]
        case .rekeyed:
            return [
                "\(who) revoked this machine's key\(saying(event.why))",
                "ask for the new invitation",
            ]
        default: return nil
        }
    }

    private func outlook(forHolder event: Event) -> String {
        switch event.ifUnanswered ?? .kept {
        case .passes: "it passes from your agent to them\(within(event.seconds))"
        case .passesIfIdle:
            "if you stay idle and don't answer\(within(event.seconds)), it passes to them"
        case .keptWhileUnsaved:
            "you keep it while you may have unsaved changes, so give it or close the document "
                + "when you have finished"
        default: "you keep it unless you give it"
        }
    }

    private func answer(_ event: Event) -> [String?]? {
        let (who, said) = (name(event.by), quoted(event.message))
        let line = event.lock?.line.contains(where: \.who.isSelf) == true ? "you stay in line" : nil
        switch event.answer {
        case .decline?: return ["\(who) declines to hand over \(article)\(said)"]
        case .later?:
            let delay = Self.length(seconds: event.seconds ?? 0)
            return ["\(who) will hand over \(article) in \(delay)\(said)", line]
        case .busy? where event.lock?.changes?.state.isUnsaved == true:
            return ["\(unsavedChanges(in: event.lock)) and is keeping it\(said)"]
        case .busy?: return ["\(who) did not answer, and may be working on \(article)"]
        case .expired?: return ["your request for \(article) expired", line]
        default: return nil
        }
    }

    private func gift(_ event: Event) -> String {
        if event.reason == .takenOver { return "you took over \(article)" }
        guard let giver = event.by else { return "you waited for \(article), and it is your turn" }
        return event.reason == .unanswered
            ? "\(name(giver)) did not answer, so \(article) is yours"
            : "\(name(giver)) handed \(article) over to you"
    }

    private func loss(_ event: Event) -> String? {
        guard event.reason == .takenOver else {
            return event.reason.flatMap { loss($0, to: event.by) }
        }
        let verb = event.takenBack == true ? "took it back" : "took over"
        return "\(name(event.by)) \(verb)" + (event.since.map { " at \(time($0))" } ?? "")
            + saying(event.why)
    }

    /// The clause for a loss that is no take-over.
    package func loss(_ reason: LossReason, to holder: Holder?) -> String? {
        let (lost, who) = ("you lost \(article): ", name(holder))
        switch reason {
        case .tie: return lost + "\(who) had claimed it too"
        case .away: return lost + "\(who) claimed it while you were away"
        case .outvoted: return "your claim of \(article) lost to a claim by \(who)"
        case .unanswered: return lost + "\(who) asked for it, and you did not answer"
        case .continued:
            return "\(article) has moved to \(holder?.device ?? "another of your devices")"
        case .expired: return lost + "this machine was away for more than seven days"
        case .unwritten:
            return lost + "your claim is missing from this machine's database, after a crash or "
                + "because the database was replaced; claim it again"
        case .removed: return lost + "this machine is no longer a member of the newsroom"
        case .undone: return "\(article) is released, as you requested before Byline stopped"
        default: return nil
        }
    }

    private func aftermath(of event: Event) -> [String?] {
        let own: String? =
            switch event.changes {
            case .saved?: "your changes were saved"
            case .unsaved?: "your unsaved changes are only on this machine"
            case .possiblyUnsaved?: "any unsaved changes are only on this machine"
            default: nil
            }
        return [own, event.savedBy.map { "\(name($0)) has saved it since" }]
    }

    func saying(_ reason: String?) -> String { reason.map { ", saying \"\($0)\"" } ?? "" }

    private func quoted(_ message: String?) -> String { message.map { ", \"\($0)\"" } ?? "" }

    private func within(_ seconds: Int?) -> String {
        seconds.map { " within \(Self.length(seconds: $0))" } ?? ""
    }
}
