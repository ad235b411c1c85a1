internal import BylineClient
internal import FileFacts
internal import SystemAccess

/// A command that you can run after a refusal or an event. The daemon's messages name no commands,
/// because web pages and other programs show them too.
struct NextStep {
    fileprivate let purpose: String
    private let name: String
    private let operands: [String]
    private let options: [String]

    init(_ purpose: String, _ name: String, _ operands: String?..., options: String?...) {
        self.purpose = purpose
        self.name = name
        self.operands = operands.compactMap(\.self)
        self.options = options.compactMap(\.self)
    }

    /// The whole command, which can be pasted into a shell.
    fileprivate var command: String {
        let takesAgent = ["ask", "claim", "take", "undo"].contains(name)
        let same = (takesAgent ? ["--home", "--agent"] : ["--home"]).compactMap { option in
            TypedArguments.current.value(of: option).map { "\(option) \($0.quotedForShell)" }
        }
        let quoted = operands.map(\.quotedForShell)
        let hasDash = operands.contains { $0.hasPrefix("-") }
        let words = hasDash ? options + same + ["--"] + quoted : quoted + options + same
        return (["byline", name] + words).joined(separator: " ")
    }
}

extension [NextStep] {
    /// One line for each step.
    var lines: [String] {
        Table.lines(nil, map { [Cell($0.purpose + ":"), Cell($0.command)] }).map { "  " + $0 }
    }

    /// The steps as the end of a message that must stay one line.
    var inline: String {
        isEmpty ? "" : " (" + map { "\($0.purpose): `\($0.command)`" }.joined(separator: ", ") + ")"
    }
}

extension NextStep {
    static let listConflicts = NextStep("list the conflicts", "conflicts")

    static func ask(for article: String) -> NextStep { NextStep("ask for it", "ask", article) }

    static func wait(for article: String) -> NextStep {
        NextStep("wait in line", "claim", article, options: "--wait")
    }

    /// It keeps the flags that an earlier refusal of `take` has asked for.
    static func take(_ article: String, _ flag: String? = nil) -> NextStep {
        let typed = TypedArguments.current
        let flags = ["--offline", "--force", "--yes"].filter {
            $0 == flag || typed.command == "take" && typed.words.contains($0)
        }
        let options = flags.isEmpty ? nil : flags.joined(separator: " ")
        return NextStep("take it over", "take", article, options: options)
    }

    /// The answers to a request. The colleague is named only if several are asking.
    static func answers(to asker: Holder?, about lock: Lock) -> [NextStep] {
        let name = lock.line.count(where: \.asks) > 1 ? asker?.fullName : nil
        return [
            NextStep("hand it over", "answer", lock.article, name, options: "--give"),
            NextStep("name a time", "answer", lock.article, name, options: "--in 20m"),
            NextStep("keep it", "answer", lock.article, name, options: "--decline"),
        ]
    }
}

extension Holder {
    /// A name that also works in a command if a colleague has a namesake.
    fileprivate var fullName: String { "\(editor) on \(device)" }
}

extension LockAnswer {
    /// Returns the steps that can work after a refusal.
    func nextSteps(on typed: String? = nil) -> [NextStep] {
        guard let article = lock?.article ?? article ?? typed else { return [] }
        let isAgent = AgentOption.name(TypedArguments.current.value(of: "--agent")) != nil
        let isPersonsLock = lock?.holder.kind == .person && refusal != .pendingOther
        let takeover = NextStep.take(article, isAgent && isPersonsLock ? "--force" : nil)
        let canAnswer = !holderGone && lock?.state == .held
        let ask = NextStep.ask(for: article)
        let wait = NextStep.wait(for: article)
        return switch refusal {
        case .heldByOther? where canAnswer: [ask, wait, takeover]
        case .heldByOther?, .pendingOther?, .keptForOther?: [wait, takeover]
        // Only a person may leave unsaved changes behind.
        case .unsaved?: isAgent ? [wait] : [wait, takeover]
        case .cutOff?: isAgent ? [wait] : [wait, .take(article, "--offline")]
        case .needsConfirmation?: [canAnswer ? ask : wait, .take(article, "--yes")]
        case .agentMustForce?: [wait, .take(article, "--force")]
        case .notInLine?: [wait]
        case .nothingToUndo?: [NextStep("see who held it", "history", article)]
        case .absent?: [NextStep("see who is online", "who")]
        default: []
        }
    }
}

extension Event {
    var nextSteps: [NextStep] {
        if conflict == true { return [.listConflicts] }
        if name == .cloned { return [NextStep("make a new code", "invite")] }
        if name == .forked || name == .inviteOverused {
            return [NextStep("list the members", "members")]
        }
        guard let article else { return [] }
        if undoUntil != nil {
            return [NextStep(takenBack == true ? "take it again" : "take it back", "undo", article)]
        }
        return switch name {
        case .asked: lock.map { NextStep.answers(to: by, about: $0) } ?? []
        case .missed: by.map { [NextStep("hand it over", "give", article, $0.fullName)] } ?? []
        case .revisionForked, .overlapped: [NextStep("see who held it", "history", article)]
        case .blocked: [.take(article)]
        case .fileHeld: [.ask(for: article), .wait(for: article)]
        case .fileChanged: [NextStep("list its versions", "versions", article)]
        default: []
        }
    }

    /// The event's sentence, and a line for each step.
    var lines: [String] { [localText.asSentence] + nextSteps.lines }
}
