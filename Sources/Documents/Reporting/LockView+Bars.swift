internal import BylineClient

/// The same for a window, which shows each message as a bar with buttons, and reloads by itself.
extension LockView {
    package var bars: [Message] {
        let general = diagnostics.filter { ![.held, .lost, .stale, .asked].contains($0.code) }
        guard !document.isDaemonAway else {
            return [dangerBar, waitingBar].compactMap(\.self) + general
        }
        return [dangerBar, holderBar, waitingBar].compactMap(\.self) + general + askers.map(bar)
    }

    /// Why her changes cannot go into the file.
    private var dangerBar: Message? {
        let advice = "Save a copy to keep your changes."
        var bar: Message
        if case .refused(let cause)? = document.window?.saving {
            bar = Message(
                .refused, .error, "The document was not saved, because \(cause). \(advice)")
        } else if document.claim.isLost {
            let isKept =
                if case .answered(.copied, _)? = document.window?.yield { true } else { false }
            let kept = isKept ? "Byline has kept your text as it was then. " : ""
            bar = Message(
                .lost, .error, "You lost this document before it was saved. " + kept + advice)
        } else if isDirty, document.isBehindFile, !document.isSaving {
            let change = document.othersSave(of: document.revision).map {
                "\($0.by) saved a newer version at \($0.at.minute(now: now))"
            }
            bar = Message(
                .stale, .error,
                "\(change ?? "The file may have changed since you opened it"). \(advice)")
        } else {
            return nil
        }
        bar.offersCopy = true
        return bar
    }

    private var holderBar: Message? {
        guard let lock = document.newsroom.obstacle else { return nil }
        let note = lock.note.map { " Note: \"\($0)\"" } ?? ""
        var bar = Message(.held, isDirty ? .error : .warning, describe(lock) + note)
        let take = lock.claim == unreachableClaim ? "Take over anyway" : "Take over"
        let titles: [LockAction: String] = [.ask: "Ask", .wait: "Wait", .take: take]
        bar.actions = actions.map { ($0.action, titles[$0.action] ?? $0.title, $0.member) }
        bar.offersCopy = isDirty && dangerBar == nil
        return bar
    }

    /// Why she should not edit a document that no colleague holds.
    private var waitingBar: Message? {
        let reason = document.readOnlyReason
        var bar: Message
        if reason == .laterViewer {
            bar = Message(
                .held, .information, "A colleague has opened this document too. Nobody holds it.")
        } else if let since = document.window?.markedSince,
            document.age(of: since) > DocumentLimits.reopening
        {
            let user = document.openOutside?.user.map { " (\($0))" } ?? ""
            bar = Message(
                .held, .warning,
                "This document may be open in another window\(user), or was when that crashed.")
        } else if let save = document.missingSave, reason != .held {
            bar = Message(
                .stale, .warning,
                "\(save.by) saved a newer version at \(save.at.minute(now: now)), which "
                    + "has not reached this machine yet."
            )
        } else {
            return nil
        }
        if [.laterViewer, .marker, .missingSave].contains(reason) {
            bar.actions = [(.edit, reason == .laterViewer ? "Edit" : "Edit anyway", nil)]
        }
        return bar
    }

    private func bar(for asker: Holder) -> Message {
        let message = messages[asker.member].map { ": \"\($0)\"" } ?? "."
        var bar = Message(.asked, .warning, "\(asker) asks you for this document\(message)")
        bar.actions = [
            (.give, "Give", asker.member), (.decline, "Decline", asker.member),
            (.later, "In \(DocumentLimits.laterMinutes) min", asker.member),
        ]
        return bar
    }
}
