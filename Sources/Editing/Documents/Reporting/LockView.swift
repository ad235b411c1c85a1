package import BylineClient
internal import FileFacts

/// What the editor can do about a lock.
package enum LockAction: String, CaseIterable, Sendable {
    case ask = "byline.ask"
    case wait = "byline.wait"
    case unwait = "byline.unwait"
    case take = "byline.take"
    case release = "byline.release"
    case give = "byline.give"
    case decline = "byline.decline"
    case later = "byline.later"
    case edit = "byline.edit"
    case start = "byline.start"
}

/// The messages and actions that a code editor or a window shows for a document's lock.
package struct LockView {
    package enum Severity: Int, Encodable, Sendable {
        case error = 1
        case warning, information
    }

    /// A stable name for the kind of a message.
    package enum Code: String, Encodable, Sendable {
        case held, lost, unverified, pending, stale, asked, unprotected, note, refused
    }

    package struct Message {
        package let code: Code
        package let severity: Severity
        package let text: String
        /// The buttons that a window shows with the message.
        package var actions: [Offer] = []
        package var offersCopy = false

        init(_ code: Code, _ severity: Severity, _ text: String) {
            self.code = code
            self.severity = severity
            self.text = text.safeForEditor
        }

        func adding(_ sentence: String?) -> Message {
            Message(code, severity, sentence.map { "\(text) \($0)" } ?? text)
        }
    }

    /// An action that the editor can choose now.
    package struct Offer {
        package let action: LockAction
        package var title: String
        /// The member that it concerns.
        package let member: String?
        /// Whether it takes the article although its holder cannot be reached.
        package var isAnyway = false

        init(_ action: LockAction, _ title: String, _ member: String? = nil) {
            self.action = action
            self.title = title
            self.member = member
        }
    }

    let buffer: Buffer
    /// The last loss of the lock, in the editor's sentences.
    package var loss = ""
    /// The last holder's note.
    package var note: String?
    /// The messages of colleagues' requests, by member id.
    package var messages: [String: String] = [:]
    /// The names of the editors who use more than one machine.
    package var namesakes: Set<String> = []
    /// The code of the messages' language.
    package var language = "en"
    /// When a buffer's unsaved text was last kept as a version.
    package var keptAt: Timestamp?

    package init(of document: Document) { buffer = document.buffer ?? Buffer(file: document.file) }

    var file: TrackedFile { buffer.file }
    package var lock: Lock? { file.lock }
    package var isUnprotected: Bool { file.isDaemonAway }
    /// Whether somebody else's lock forbids saving the buffer.
    ///
    /// It is false while the daemon is unreachable, because nothing could then tell the editor why
    /// her buffer is read-only.
    package var isHeldByColleague: Bool { file.blockingHolder != nil }
    var isDirty: Bool { buffer.isDirty }
    var now: Timestamp { Timestamp(since1970: file.now.wall) }
    private var article: String { file.article }

    /// The state of the lock's holder; nil if the article is free.
    package var holderState: HolderState? {
        lock.map { HolderState($0, file.articleView.holderFacts) }
    }

    package var askers: [Holder] {
        guard let lock, lock.isEditorsOwn else { return [] }
        return lock.line.filter(\.asks).map(\.who)
    }

    var placeInLine: Int? {
        lock?.line.firstIndex(where: \.who.isThisEditor).map { $0 + 1 }
    }

    /// The bars' messages, with the advice that a window's buttons would give.
    package var diagnostics: [Message] {
        guard !file.isDaemonAway else {
            let advice = words.t("Run `{command}`.", ["command": "byline daemon start"])
            return file.claim.isHeld || isDirty ? [absenceBar.adding(advice)] : []
        }
        let note = file.claim.isHeld ? self.note.map { Message(.note, .information, $0) } : nil
        let advice = words.t("Answer with a code action.")
        return [lockDiagnostic, staleDiagnostic, note].compactMap(\.self)
            + askers.map { bar(for: $0).adding(advice) }
    }

    private var lockDiagnostic: Message? {
        if file.claim.isLost { return Message(.lost, .error, loss).adding(holderBar?.text) }
        if let holderBar {
            return holderBar.adding(
                isDirty ? words.t("Do not save: you would overwrite their work.") : nil)
        }
        if let outside = file.openOutside, file.claim.held?.handover == nil {
            return Message(.held, .warning, outside.warning(in: words))
        }
        guard let claimBar else { return nil }
        let command = ["command": "byline why \(article.quotedForShell)"]
        return switch claimBar.code {
        case .unverified: claimBar.adding(words.t("Run `{command}` before you save.", command))
        case .unprotected: claimBar.adding(file.claim.problem.map(words.untranslated))
        default: claimBar
        }
    }

    private var staleDiagnostic: Message? {
        if let save = file.missingSave {
            return Message(.stale, .warning, text(ofMissing: save))
                .adding(words.t("Wait for it, then reload the file."))
        }
        guard buffer.isBehindFile else {
            return guessedBaseBar?.adding(words.t("Compare your text with it before you save."))
        }
        return Message(.stale, .warning, changeText)
            .adding(words.t("Reload the file before you edit it."))
    }

    /// The actions that the editor can choose for the current lock.
    package var actions: [Offer] {
        guard let lock, !file.isDaemonAway else { return [] }
        guard lock.isEditorsOwn else {
            return offers(about: lock, leaving: "Stop waiting") { offer in
                switch offer {
                case .ask: "Ask \(lock.holder) for \(article)"
                case .wait: "Wait in line"
                case .take: "Take over from \(lock.holder)"
                case .takeAnyway: "Take over anyway from \(lock.holder), who may still be editing"
                case .withdraw: "Withdraw your claim"
                }
            }
        }
        let unsaved = isDirty ? ", without saving" : ""
        let minutes = DocumentLimits.laterMinutes
        let answers = askers.flatMap { asker in
            [
                Offer(.give, "Give to \(asker)\(unsaved)", asker.member),
                Offer(.later, "Give to \(asker) in \(minutes) minutes", asker.member),
                Offer(.decline, "Decline the request of \(asker)", asker.member),
            ]
        }
        return answers + [Offer(.release, "Release \(article)\(unsaved)")]
    }

    /// The actions about somebody else's lock.
    ///
    /// - Parameter leaving: the title of the action that leaves the line.
    func offers(about lock: Lock, leaving: String, title: (HolderState.Offer) -> String) -> [Offer]
    {
        let all = HolderState(lock, file.articleView.holderFacts).offers
        // An editor does not queue behind a local agent.
        return all.filter { !lock.holder.isSelf || $0 == .take }.map { offer in
            switch offer {
            case .ask: return Offer(.ask, title(offer))
            case .wait:
                return placeInLine == nil ? Offer(.wait, title(offer)) : Offer(.unwait, leaving)
            case .withdraw: return Offer(.release, title(offer))
            case .take, .takeAnyway:
                var take = Offer(.take, title(offer), lock.holder.member)
                take.isAnyway = offer == .takeAnyway
                return take
            }
        }
    }
}
