internal import BylineClient

/// The lock messages for a window, which shows each as a bar with buttons and reloads by itself.
/// The editor may never have used a terminal, so no bar names a command or the daemon.
extension LockView {
    package var bars: [Message] {
        guard !document.isDaemonAway else {
            return [dangerBar, waitingBar, absenceBar].compactMap(\.self)
        }
        return [dangerBar, holderBar, waitingBar, claimBar, handoverBar].compactMap(\.self)
            + askers.map(bar)
    }

    /// Why the window must not save; nil if it may.
    package var saveRefusal: String? { document.refusal(naming: name)?.withoutControls }

    private func name(_ holder: Holder) -> String {
        let isPerson = holder.agent == nil && holder.kind != .agent && !holder.isSelf
        return isPerson && !namesakes.contains(holder.editor) ? holder.editor : "\(holder)"
    }

    /// Returns the holder's name, capitalized for the beginning of a sentence.
    private func subject(_ holder: Holder) -> String {
        let name = name(holder)
        return name.hasPrefix(holder.editor) ? name : name.prefix(1).uppercased() + name.dropFirst()
    }

    private var absenceBar: Message {
        let holder = document.newsroom.obstacle.map { " \(subject($0.holder)) had it last." }
        var bar = Message(
            .unverified, .warning,
            "Byline is not running, so a colleague may be editing this document too."
                + (holder ?? ""))
        bar.actions = [(.start, "Start Byline", nil)]
        return bar
    }

    /// The error bar for unsaved changes that must not be saved to the file.
    private var dangerBar: Message? {
        let advice = "Save a copy to keep your changes."
        let isLockedOut = document.claim.isLost || document.newsroom.obstacle != nil
        var bar: Message
        if document.window?.saving == .refused, let saveRefusal {
            bar = Message(
                .refused, .error, "The document was not saved, because \(saveRefusal). \(advice)")
        } else if isDirty, isLockedOut {
            var kept = ""
            if case .answered(.copied, let moment)? = document.window?.yield {
                let time = Timestamp(since1970: document.now.wall - document.age(of: moment))
                kept = "Byline kept your text at \(time.minute(now: now)). "
            }
            bar = Message(.lost, .error, "Your changes are not in the file. " + kept + advice)
        } else if isDirty, document.isBehindFile, !document.isSaving {
            let change = document.othersSave(of: document.revision).map(sentence)
            bar = Message(
                .stale, .error,
                "\(change ?? "The file may have changed since you opened it"). \(advice)")
        } else {
            return nil
        }
        bar.offersCopy = true
        return bar
    }

    private func sentence(about save: Revision) -> String {
        "\(subject(save.by)) saved a newer version at \(save.at.minute(now: now))"
    }

    private var holderBar: Message? {
        guard let lock = document.newsroom.obstacle else { return nil }
        let holder = subject(lock.holder)
        let since = lock.since.minute(now: now)
        let hasSaved = document.window?.savedForTenure == lock.since && !isDirty
        let isUnreachable = document.claim.mayTakeOffline(lock.claim)
        let beginning =
            hasSaved
            ? "\(holder) took over at \(since)" : "\(holder) has had this document since \(since)"
        let details = [
            beginning,
            lock.changes?.state == .unsaved ? "has unsaved changes" : nil,
            lock.changes?.state == .possiblyUnsaved ? "may have unsaved changes" : nil,
            lock.state == .orphaned ? "is offline" : nil,
            lock.away.map { "is away: \"\($0.note)\"" },
        ]
        let hasAsked = lock.line.contains { $0.who.isThisEditor && $0.asks }
        let sentences = [
            details.compactMap(\.self).joined(separator: ", and ") + ".",
            hasSaved ? "Your changes were saved." : nil,
            isUnreachable ? "\(holder) cannot be reached, and may still be editing." : nil,
            placeInLine.map {
                "You \(hasAsked ? "asked for it, and " : "")are number \($0) in line."
            },
            lock.note.map { "Note: \"\($0)\"" },
        ]
        let severityIfClean: Severity = hasSaved ? .information : .warning
        var bar = Message(
            .held, isDirty ? .error : severityIfClean,
            sentences.compactMap(\.self).joined(separator: " "))
        let take = isUnreachable ? "Take over anyway" : "Take over"
        let titles: [LockAction: String] = [.ask: "Ask", .wait: "Wait", .take: take]
        bar.actions = actions.map { ($0.action, titles[$0.action] ?? $0.title, $0.member) }
        return bar
    }

    /// The bar for a reason to wait other than a lock: another window, or a save on its way.
    private var waitingBar: Message? {
        let reason = document.readOnlyReason
        var bar: Message
        if reason == .laterViewer {
            bar = Message(
                .held, .information, "A colleague has opened this document too. Nobody holds it.")
        } else if let since = document.window?.markedSince,
            document.age(of: since) > DocumentLimits.reopening
        {
            bar = Message(.held, .warning, markerText)
        } else if let save = document.missingSave, reason != .held {
            bar = Message(
                .stale, .warning,
                "\(sentence(about: save)), which \(save.absence) yet.")
        } else {
            return nil
        }
        if [.laterViewer, .marker, .missingSave].contains(reason) {
            bar.actions = [(.edit, reason == .laterViewer ? "Edit" : "Edit anyway", nil)]
        }
        return bar
    }

    private var markerText: String {
        if let last = lock?.handover?.from, document.newsroom.viewers.contains(last.member) {
            return "\(subject(last)) still has this document open. You can edit it once that "
                + "window is closed."
        }
        let user = document.openOutside?.user.map { " (\($0))" } ?? ""
        return "This document may be open in another window\(user), or was when that crashed."
    }

    /// The bar for a claim of this editor that is unverified, pending or has failed.
    private var claimBar: Message? {
        guard document.newsroom.obstacle == nil else { return nil }
        let risk = "a colleague may be editing this document too."
        if lock?.state == .unverified {
            return Message(.unverified, .warning, "Not confirmed: \(risk)")
        }
        if document.claim.isPending {
            return Message(
                .pending, .information,
                "This document is yours once your colleagues' machines have confirmed it.")
        }
        guard document.claim.problem != nil, document.claim.isRequested else { return nil }
        return Message(.unprotected, .error, "Byline could not tell your colleagues, so \(risk)")
    }

    /// Shows the previous holder's note and unsaved changes, until this editor's first save.
    private var handoverBar: Message? {
        guard let lock, lock.isEditorsOwn, let handover = lock.handover, !handover.from.isSelf
        else { return nil }
        if let save = lock.lastRevision, save.by.isSelf, save.at >= lock.since { return nil }
        let last = subject(handover.from)
        let isUnsaved = handover.state.isUnsaved
        let verb = handover.state == .unsaved ? "has" : "may have"
        let sentences = [
            isUnsaved ? "\(last) \(verb) changes that are not in this document." : nil,
            handover.note.map { "\(last) left a note: \"\($0)\"" },
        ].compactMap(\.self)
        guard !sentences.isEmpty else { return nil }
        return Message(.note, isUnsaved ? .warning : .information, sentences.joined(separator: " "))
    }

    private func bar(for asker: Holder) -> Message {
        let message = messages[asker.member].map { ": \"\($0)\"" } ?? "."
        var bar = Message(
            .asked, .warning, "\(subject(asker)) asks you for this document\(message)")
        bar.actions = [
            (.give, "Give", asker.member), (.decline, "Decline", asker.member),
            (.later, "In \(DocumentLimits.laterMinutes) min", asker.member),
        ]
        return bar
    }
}
