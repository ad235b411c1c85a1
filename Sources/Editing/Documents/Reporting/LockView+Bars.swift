package import BylineClient

/// The lock messages for a window, which shows each as a bar with buttons and reloads by itself.
/// The editor may never have used a terminal, so no bar names a command or the daemon.
extension LockView {
    package var bars: [Message] {
        guard !file.isDaemonAway else {
            return [dangerBar, waitingBar, absenceBar].compactMap(\.self)
        }
        let danger = dangerBar
        let outdated = danger?.code == .stale ? nil : outdatedBufferBar
        return [danger, outdated, holderBar, waitingBar, claimBar, handoverBar]
            .compactMap(\.self)
            + askers.map(bar)
    }

    /// Why the window must not save, as an English clause; nil if it may.
    package var saveRefusal: String? {
        buffer.refusal { hasShortName($0) ? $0.editor : "\($0)" }?.withoutControls
    }

    package var words: Wording { Wording(about: "", now: now, language: language) }

    private func hasShortName(_ holder: Holder) -> Bool {
        holder.kind != .agent && !holder.isSelf && !namesakes.contains(holder.editor)
    }

    /// The values for a sentence that begins with the holder's name.
    private func values(_ holder: Holder, at time: Timestamp? = nil, note: String? = nil)
        -> [String: String]
    {
        [
            "name": hasShortName(holder) ? holder.editor : words.subject(holder),
            "time": time.map(words.time) ?? "", "note": note ?? "",
        ]
    }

    var absenceBar: Message {
        let text = words.join([
            words.t("Byline is not running, so a colleague may be editing this document too."),
            file.articleView.blockingLock.map { words.t("{name} had it last.", values($0.holder)) },
        ])
        var bar = Message(.unverified, .warning, text)
        bar.actions = [Offer(.start, words.t("Start Byline"))]
        return bar
    }

    /// The error bar for unsaved changes that must not be saved to the file.
    private var dangerBar: Message? {
        let advice = words.t("Save a copy to keep your changes.")
        let isLockedOut = file.claim.isLost || file.articleView.blockingLock != nil
        var bar: Message
        if buffer.window?.saving == .refused, saveRefusal != nil {
            bar = Message(.refused, .error, words.join([refusalText, advice]))
        } else if isDirty, isLockedOut {
            var time = keptAt
            if case .answered(.copied, let moment)? = buffer.window?.yield {
                time = Timestamp(since1970: file.now.wall - file.age(of: moment))
            }
            let kept = time.map {
                words.t("Byline kept your text at {time}.", ["time": words.time($0)])
            }
            let loss = words.t("Your changes are not in the file.")
            bar = Message(.lost, .error, words.join([loss, kept, advice]))
        } else if isDirty, buffer.isBehindFile, !buffer.isSaving {
            bar = Message(.stale, .error, words.join([changeText, advice]))
        } else {
            return nil
        }
        bar.offersCopy = true
        return bar
    }

    /// The bar that warns a code editor that its buffer is, or may be, older than the file.
    ///
    /// A window gets no such bar, because it reloads by itself. The bar appears after a short
    /// delay, because a code editor also reloads if it notices the change.
    private var outdatedBufferBar: Message? {
        guard buffer.window == nil else { return nil }
        if buffer.isBehindFile {
            if let written = file.written, file.age(of: written) < DocumentLimits.flicker {
                return nil
            }
            // Give no advice for unsaved text, because the bar about the lost lock does that.
            let advice = isDirty ? nil : words.t("Reload the file before you edit it.")
            return Message(.stale, .warning, words.join([changeText, advice]))
        }
        return guessedBaseBar
    }

    var guessedBaseBar: Message? {
        guard buffer.isBaseGuessed, let save = file.othersSave(of: file.revision) else {
            return nil
        }
        let text = words.t(
            "Your text may lack what {name} saved at {time}.",
            ["name": words.name(save.by), "time": words.time(save.at)])
        var bar = Message(.stale, .warning, text)
        bar.offersCopy = true
        return bar
    }

    private var refusalText: String {
        guard let holder = file.blockingHolder else {
            return words.t(
                "The document was not saved, because the file may have changed since you opened it."
            )
        }
        let name = hasShortName(holder) ? holder.editor : words.name(holder)
        return words.t("The document was not saved, because {name} holds it.", ["name": name])
    }

    var changeText: String {
        guard let save = file.othersSave(of: file.revision) else {
            return words.t("The file may have changed since you opened it.")
        }
        let values = values(save.by, at: save.at)
        if save.by.isThisEditor { return words.t("You saved a newer version at {time}.", values) }
        return words.t("{name} saved a newer version at {time}.", values)
    }

    var holderBar: Message? {
        guard let lock = file.articleView.blockingLock else { return nil }
        let holder = values(lock.holder, at: lock.since, note: lock.away?.note)
        let hasSaved = buffer.window?.savedForTenure == lock.since && !isDirty
        let state = HolderState(lock, file.articleView.holderFacts)
        let name = holder["name"] ?? ""
        let tenure =
            state.isVerified
            ? words.t("{name} has had this document since {time}.", holder)
            : words.t("{name} had it last.", holder)
        let sentences: [String?] = [
            hasSaved ? words.t("{name} took over at {time}.", holder) : tenure,
            hasSaved ? words.t("Your changes were saved.") : nil,
            words.changes(under: lock, name: name), words.text(of: state, name: name),
            lock.away == nil ? nil : words.t("{name} is away: \"{note}\".", holder),
            placeText(in: lock), lock.note.map { words.t("Note: \"{note}\"", ["note": $0]) },
        ]
        let severityIfClean: Severity = hasSaved ? .information : .warning
        var bar = Message(.held, isDirty ? .error : severityIfClean, words.join(sentences))
        bar.actions = offers(about: lock, leaving: words.t("Stop waiting"), title: words.title)
        return bar
    }

    private func placeText(in lock: Lock) -> String? {
        guard let placeInLine else { return nil }
        let place = ["place": "\(placeInLine)"]
        let hasAsked = lock.line.contains { $0.who.isThisEditor && $0.asks }
        if hasAsked { return words.t("You asked for it, and are number {place} in line.", place) }
        return words.t("You are number {place} in line.", place)
    }

    /// The bar for a reason to wait other than a lock: another window, or a save on its way.
    private var waitingBar: Message? {
        let reason = buffer.readOnlyReason
        var bar: Message
        if reason == .laterViewer {
            let text = words.t("A colleague has opened this document too. Nobody holds it.")
            bar = Message(.held, .information, text)
        } else if let since = buffer.window?.markedSince,
            file.age(of: since) > DocumentLimits.reopening
        {
            bar = Message(.held, .warning, markerText)
        } else if let save = file.missingSave, reason != .held {
            bar = Message(.stale, .warning, text(ofMissing: save))
        } else {
            return nil
        }
        if [.laterViewer, .marker, .missingSave].contains(reason) {
            let title = reason == .laterViewer ? words.t("Edit") : words.t("Edit anyway")
            bar.actions = [Offer(.edit, title)]
        }
        return bar
    }

    func text(ofMissing save: Revision) -> String {
        let values = values(save.by, at: save.at)
        if save.isUnnamed {
            return words.t(
                "{name} saved a newer version at {time}, which may not have reached this machine "
                    + "yet.",
                values)
        }
        return words.t(
            "{name} saved a newer version at {time}, which has not reached this machine yet.",
            values)
    }

    private var markerText: String {
        if let last = lock?.handover?.from, file.articleView.viewers.contains(last.member) {
            return words.t(
                "{name} still has this document open. You can edit it once that window is closed.",
                values(last))
        }
        guard let user = file.openOutside?.user else {
            return words.t("This document may be open in another window, or was when that crashed.")
        }
        return words.t(
            "This document may be open in another window ({name}), or was when that crashed.",
            ["name": user])
    }

    /// The bar for a claim of this editor that is unverified, pending or has failed.
    var claimBar: Message? {
        guard file.articleView.blockingLock == nil else { return nil }
        if lock?.state == .unverified {
            return Message(
                .unverified, .warning,
                words.t("Not confirmed: a colleague may be editing this document too."))
        }
        if file.claim.isPending {
            return Message(
                .pending, .information,
                words.t("This document is yours once your colleagues' machines have confirmed it."))
        }
        guard file.claim.problem != nil, file.claim.isRequested else { return nil }
        let text = words.t(
            "Byline could not tell your colleagues, so a colleague may be editing this document "
                + "too.")
        return Message(.unprotected, .error, text)
    }

    /// Shows the previous holder's note and unsaved changes, until this editor's first save.
    private var handoverBar: Message? {
        guard let lock, lock.isEditorsOwn, let handover = lock.handover, !handover.from.isSelf
        else { return nil }
        if let save = lock.lastRevision, save.by.isSelf, save.at >= lock.since { return nil }
        let last = values(handover.from, note: handover.note)
        let changes: String? =
            switch handover.state {
            case .unsaved: words.t("{name} has changes that are not in this document.", last)
            case .possiblyUnsaved:
                words.t("{name} may have changes that are not in this document.", last)
            default: nil
            }
        let note = handover.note == nil ? nil : words.t("{name} left a note: \"{note}\"", last)
        guard changes != nil || note != nil else { return nil }
        return Message(
            .note, changes == nil ? .information : .warning, words.join([changes, note]))
    }

    func bar(for asker: Holder) -> Message {
        let message = messages[asker.member]
        let values = values(asker, note: message)
        let text =
            message == nil
            ? words.t("{name} asks you for this document.", values)
            : words.t("{name} asks you for this document: \"{note}\"", values)
        let later = words.t("In {minutes} min", ["minutes": "\(DocumentLimits.laterMinutes)"])
        // Byline can make a window save before the hand-over, but not a code editor.
        let needsSave = isDirty && buffer.window == nil
        let advice = needsSave ? words.t("Save first: you have unsaved changes.") : nil
        let give = needsSave ? words.t("Give without saving") : words.t("Give")
        var bar = Message(.asked, .warning, words.join([text, advice]))
        bar.actions = [
            Offer(.give, give, asker.member), Offer(.decline, words.t("Decline"), asker.member),
            Offer(.later, later, asker.member),
        ]
        return bar
    }
}
