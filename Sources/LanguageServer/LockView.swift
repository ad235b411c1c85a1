internal import BylineClient
internal import DocumentIO
internal import Documents
internal import PrivateFiles

/// What the editor sees of one document's lock: its diagnostics and code actions.
struct LockView {
    let file: OpenFile
    let lock: Lock?
    /// Whether the daemon has been away for longer than a restart takes.
    let isDaemonAway: Bool
    /// The messages of colleagues' requests, by member id.
    let messages: [String: String]

    private var document: Document { file.document }
    private var article: String { document.article }

    /// The lock that keeps this editor out: a colleague's, or that of an agent on her machine.
    private var obstacle: Lock? {
        lock.flatMap { !$0.isEditorsOwn && $0.keepsOthersOut ? $0 : nil }
    }

    private var askers: [Holder] {
        lock?.isEditorsOwn == true ? lock?.line.filter(\.asks).map(\.who) ?? [] : []
    }

    private var placeInLine: Int? { lock?.line.firstIndex { $0.who.isSelf }.map { $0 + 1 } }

    var diagnostics: [Diagnostic] {
        guard !isDaemonAway else {
            let text =
                "Your lock on \(article) is unverified, because the Byline daemon is not running. "
                + "Run `byline daemon start`."
            return document.claim.isHeld || file.isDirty
                ? [Diagnostic(.unverified, .warning, text)] : []
        }
        let note =
            document.claim.isHeld
            ? file.note.map { Diagnostic(.note, .information, $0 + ".") } : nil
        return [lockDiagnostic, staleDiagnostic, note].compactMap(\.self) + askers.map(diagnostic)
    }

    private var lockDiagnostic: Diagnostic? {
        let holding = obstacle.map(describe)
        if document.claim.isLost {
            let text = ["The lock was lost: \(file.loss).", holding].compactMap(\.self)
            return Diagnostic(.lost, .error, text.joined(separator: " "))
        }
        if let holding {
            let isDirty = file.isDirty
            return Diagnostic(
                .held, isDirty ? .error : .warning,
                holding + (isDirty ? " Do not save: you would overwrite their work." : ""))
        }
        if let outside = document.openOutside, document.claim.held?.handover == nil {
            return Diagnostic(.held, .warning, outside.warning.withoutControls + ".")
        }
        if lock?.state == .unverified {
            return Diagnostic(
                .unverified, .warning,
                "Your lock on \(article) is unverified: a colleague may have taken it. Run `byline "
                    + "why \(article.quotedForShell)` before you save.")
        }
        if document.claim.isPending {
            return Diagnostic(
                .pending, .information,
                "Your claim of \(article) is pending until a majority acknowledges it.")
        }
        return document.claim.problem.flatMap {
            document.claim.isRequested
                ? Diagnostic(.unprotected, .error, "You do not hold \(article): \($0).") : nil
        }
    }

    private func describe(_ lock: Lock) -> String {
        let details = [
            lock.changes?.state == .unsaved ? "with unsaved changes" : nil,
            lock.changes?.state == .possiblyUnsaved ? "who may have unsaved changes" : nil,
            lock.state == .orphaned ? "and is offline" : nil,
            lock.away.map { "and is away: \"\($0.note)\"" },
        ]
        let since = "\(article) is held by \(lock.holder) since \(lock.since.minute(now: .now))"
        return ([since] + details.compactMap(\.self)).joined(separator: ", ").withoutControls + "."
            + (placeInLine.map { " You are number \($0) in line." } ?? "")
    }

    private var staleDiagnostic: Diagnostic? {
        let text: String
        if let save = document.missingSave {
            text =
                "\(save.by) saved a newer version at \(save.at.minute(now: .now)), which has not "
                + "reached this machine. Wait for it, then reload the file."
        } else if document.isBehindFile {
            let last = document.lastSave
            // An older daemon does not tell her own saves from her agents'.
            let isByOther = last.map { !$0.by.isSelf || $0.by.agent != nil } == true
            let save = last?.revision == document.revision && isByOther ? last : nil
            text =
                (save.map { "\($0.by) saved a newer version at \($0.at.minute(now: .now))" }
                    ?? "the file has changed on disk") + ". Reload the file before you edit it."
        } else {
            return nil
        }
        return Diagnostic(.stale, .warning, "This copy is stale: " + text.withoutControls)
    }

    private func diagnostic(for asker: Holder) -> Diagnostic {
        let message = messages[asker.member].map { ": \"\($0)\"" } ?? ""
        return Diagnostic(
            .asked, .warning,
            "\(article) is requested by \(asker)\(message). Answer with a code action."
                .withoutControls)
    }

    /// The titles of the actions that apply, each with the member that it concerns.
    var actions: [(action: LockAction, title: String, member: String?)] {
        guard let lock, !isDaemonAway else { return [] }
        guard !lock.isEditorsOwn else {
            let unsaved = file.isDirty ? ", without saving" : ""
            let minutes = LanguageServerLimits.laterMinutes
            return askers.flatMap { asker in
                [
                    (.give, "Give to \(asker)\(unsaved)", asker.member),
                    (.later, "Give to \(asker) in \(minutes) minutes", asker.member),
                    (.decline, "Decline the request of \(asker)", asker.member),
                ]
            } + [(.release, "Release \(article)\(unsaved)", nil)]
        }
        let risk = lock.claim == file.unreachableClaim ? ", who may still be editing" : ""
        let title = "Take over from \(lock.holder)\(risk)"
        let take = (LockAction.take, title, lock.holder.member as String?)
        // An editor does not queue behind her own agent.
        guard !lock.holder.isSelf else { return [take] }
        return [
            (.ask, "Ask \(lock.holder) for \(article)", nil),
            placeInLine == nil ? (.wait, "Wait in line", nil) : (.unwait, "Leave the line", nil),
            take,
        ]
    }
}
