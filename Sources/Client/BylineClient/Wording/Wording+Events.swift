/// The events that concern an editor personally.
extension Wording {
    /// Nil for an event without a wording of its own.
    package func text(of event: Event, _ facts: EventFacts = EventFacts()) -> String? {
        let values = values(of: event)
        switch event.name {
        case .asked:
            let request =
                event.message == nil
                ? t("{name} would like {article}.", values)
                : t("{name} would like {article}, \"{message}\".", values)
            return join([request, outlook(forHolder: event)])
        case .missed: return missedRequest(event)
        case .answered: return answer(event, facts)
        case .given: return join([gift(event)] + details(ofReceived: event.lock))
        case .lost where event.reason == .takenOver:
            let subject = detail("you lost \(article): ") ?? ""
            return join([subject + takeover(event)] + aftermath(of: event, facts))
        case .lost:
            guard let reason = event.reason, let loss = loss(reason, to: event.by) else {
                return nil
            }
            return join([loss] + aftermath(of: event, facts))
        case .yield:
            let values = [
                "name": name(event.to), "duration": length(seconds: event.seconds ?? 0),
            ]
            if event.seconds == nil {
                return t("Save {article} now: it goes to {name}.", values)
            }
            return t("Save {article} now: it goes to {name} within {duration}.", values)
        case .blocked: return join([t("You stay in line."), blockage(by: event.lock)])
        case .moved where event.goesOn == .nowhere:
            return t("You no longer hold {article}, but a program still has it open.")
        case .moved where isForTerminal:
            return event.goesOn == .here
                ? "your lock of \(article) has moved back to one of your earlier sessions"
                : "your lock of \(article) has moved to another of your sessions until that "
                    + "session ends"
        case .moved: return t("{article} has moved to another of your windows.")
        case .revisionForked:
            guard let saves = event.saves, saves.count == 2 else { return nil }
            let fork = [
                "name": name(event.by), "first": time(saves[0].at), "second": time(saves[1].at),
            ]
            let revisions =
                "you saved revision \(saves[0].revision) of \(article) and \(name(event.by)) saved "
                + "\(saves[1].revision), both from "
                + (saves[0].base.map { "revision \($0)" } ?? "the same revision")
            return join([
                detail(event.conflict == true ? nil : revisions)
                    ?? t(
                        "You saved {article} at {first}, and {name} saved it at {second}. You both "
                            + "began with the same version.",
                        fork),
                t("Compare the two, because one may lack the other's changes."),
            ])
        case .overlapped where facts.isOwnMachine:
            return join([
                t(
                    "You also worked on {article} on {device} while this machine held it.",
                    ["device": event.by?.device ?? ""]),
                t("Check that your text has those changes before you save."),
            ])
        case .overlapped:
            return join([
                t("{name} also worked on {article} while you held it.", values),
                t("Check that your text has their changes before you save."),
            ])
        case .cloned: return text(of: .copiedKey, about: event.by)
        default: return membership(event)
        }
    }

    private func values(of event: Event) -> [String: String] {
        [
            "name": subject(event.by), "message": event.message ?? "", "reason": event.why ?? "",
            "duration": length(seconds: event.seconds ?? 0), "time": event.since.map(time) ?? "",
        ]
    }

    private func missedRequest(_ event: Event) -> String {
        let values = ["asker": name(event.by), "message": event.message ?? ""]
        return event.message == nil
            ? t("You missed a request from {asker} for {article}.", values)
            : t("You missed a request from {asker} for {article}, \"{message}\".", values)
    }

    private func membership(_ event: Event) -> String? {
        let values = values(of: event)
        switch event.name {
        case .joined: return t("{name} has joined the newsroom.", ["name": subject(event.member)])
        case .promoted where event.by == nil && event.member?.isSelf == false:
            return t(
                "The recovery code was used to make {name} the most senior admin.",
                ["name": name(event.member)])
        case .promoted where event.by == nil || isYou(event.by): return t("You are an admin now.")
        case .promoted: return t("{name} made you an admin.", values)
        case .removed where event.why == nil:
            return t("{name} removed you from the newsroom.", values)
        case .removed:
            return t("{name} removed you from the newsroom, saying \"{reason}\".", values)
        case .rekeyed:
            let revocation =
                event.why == nil
                ? t("{name} revoked this machine's key.", values)
                : t("{name} revoked this machine's key, saying \"{reason}\".", values)
            return join([revocation, t("Ask for the new invitation.")])
        default: return nil
        }
    }

    private func outlook(forHolder event: Event) -> String {
        let values = values(of: event)
        return switch event.ifUnanswered ?? .kept {
        case .passes where event.seconds == nil: t("It passes from your agent to them.")
        case .passes: t("It passes from your agent to them within {duration}.", values)
        case .passesIfIdle where event.seconds == nil:
            t("Unless you answer or continue editing, the article passes to them.")
        case .passesIfIdle:
            t(
                "Unless you answer or continue editing, the article passes to them in {duration}.",
                values)
        case .keptWhileUnsaved:
            t(
                "You keep it, because you may have unsaved changes. When you have finished, hand "
                    + "it over or close the document.")
        default: t("You keep it unless you hand it over.")
        }
    }

    private func answer(_ event: Event, _ facts: EventFacts) -> String? {
        let values = values(of: event)
        // A card outlasts her place in the line.
        let line = detail(facts.isInLine ? "you stay in line" : nil)
        let note = event.message.map {
            detail("they said \"\($0)\"") ?? t("Note: \"{note}\"", ["note": $0])
        }
        switch event.answer {
        case .decline? where event.message == nil:
            return t("{name} declined your request for {article}.", values)
        case .decline?:
            return t("{name} declined your request for {article}, saying \"{message}\".", values)
        case .later?:
            let estimate =
                event.message == nil
                ? t("{name} expects to finish {article} in {duration}.", values)
                : t("{name} expects to finish {article} in {duration}, \"{message}\".", values)
            return join([estimate, line])
        case .busy? where event.lock?.changes?.state.isUnsaved == true:
            let who = ["name": holder(of: event.lock)]
            let keeping =
                event.lock?.changes?.state == .unsaved
                ? t("{name} has unsaved changes in {article} and is keeping it.", who)
                : t("{name} may have unsaved changes in {article} and is keeping it.", who)
            return join([keeping, note])
        case .busy?:
            let silence = t("{name} did not answer, and may be working on {article}.", values)
            return join([silence, detail(note)])
        case .expired?:
            let isHers = event.lock?.holder.isSelf == true
            let holding = isHers ? "you hold" : event.lock.map { "\(name($0.holder)) holds" }
            return join([
                t("Your request for {article} expired."),
                line ?? detail(isHers ? nil : "you are no longer in line"),
                facts.isCurrent ? detail(holding.map { $0 + " it now" } ?? "it is free now") : nil,
            ])
        default: return nil
        }
    }

    private func gift(_ event: Event) -> String {
        if event.reason == .takenOver { return t("You took over {article}.") }
        if event.by == nil { return t("You waited for {article}, and it is your turn.") }
        return event.reason == .unanswered
            ? t("{name} did not answer, so {article} is yours.", values(of: event))
            : t("{name} gave {article} to you.", values(of: event))
    }

    private func details(ofReceived lock: Lock?) -> [String?] {
        [
            lock?.reserved == true ? t("It stays reserved until you release it.") : nil,
            lock?.notableHandover.map(text(of:)),
        ]
    }

    private func takeover(_ event: Event) -> String {
        let values = values(of: event)
        return switch (event.takenBack == true, event.since, event.why) {
        case (false, nil, nil): t("{name} took over.", values)
        case (false, nil, _): t("{name} took over, saying \"{reason}\".", values)
        case (false, _, nil): t("{name} took over at {time}.", values)
        case (false, _, _): t("{name} took over at {time}, saying \"{reason}\".", values)
        case (true, nil, nil): t("{name} took it back.", values)
        case (true, nil, _): t("{name} took it back, saying \"{reason}\".", values)
        case (true, _, nil): t("{name} took it back at {time}.", values)
        case (true, _, _): t("{name} took it back at {time}, saying \"{reason}\".", values)
        }
    }

    /// The message for a loss that is no take-over.
    private func loss(_ reason: LossReason, to holder: Holder?) -> String? {
        let winner = ["name": name(holder), "device": holder?.device ?? ""]
        return switch reason {
        case .tie: t("You lost {article}: {name} had claimed it too.", winner)
        case .away: t("You lost {article}: {name} claimed it while you were offline.", winner)
        case .outvoted: t("Your claim of {article} lost to a claim by {name}.", winner)
        case .unanswered:
            t("You lost {article}: {name} asked for it, and you did not answer.", winner)
        case .continued where holder == nil:
            t("Your lock of {article} has moved to another of your machines.")
        case .continued: t("Your lock of {article} has moved to {device}.", winner)
        case .expired: t("You lost {article}: this machine was offline for more than seven days.")
        case .unwritten:
            t(
                "You lost {article}: your claim is missing from this machine's database, after a "
                    + "crash or because the database was replaced. Claim it again.")
        case .removed: t("You lost {article}: this machine is no longer a member of the newsroom.")
        case .ended:
            t(
                "You lost {article} to another machine. {name} has since removed that machine.",
                winner)
        case .undone: t("Byline has released {article}, as you requested before it stopped.")
        default: nil
        }
    }

    private func aftermath(of event: Event, _ facts: EventFacts) -> [String?] {
        let own: String? =
            switch event.changes {
            case .saved?: t("Your changes were saved.")
            case .unsaved?: t("Your unsaved changes are only on this machine.")
            case .possiblyUnsaved?: t("Any unsaved changes are only on this machine.")
            default: nil
            }
        let theirs = event.lock.flatMap { lock in
            lock.holder == event.by && !lock.holder.isSelf && event.reason != .continued
                ? changes(under: lock, name: subject(lock.holder)) : nil
        }
        guard let saver = event.savedBy else {
            let isUnsaved = event.changes?.isUnsaved == true
            return [own, isUnsaved ? detail("no newer revision is recorded") : nil, theirs]
        }
        let revision = facts.laterRevision.map { "\(name(saver)) has saved revision \($0) since" }
        return [
            own, detail(revision) ?? t("{name} has saved it since.", ["name": subject(saver)]),
            theirs,
        ]
    }
}
