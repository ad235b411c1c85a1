internal import BylineClient
internal import FileFacts
internal import SystemAccess

/// A command with which you can still get an article after a refusal.
struct NextStep {
    private let purpose: String
    private let command: String
    private let flag: String?

    private static let ask = NextStep(purpose: "ask for it", command: "ask", flag: nil)
    private static let wait = NextStep(purpose: "wait in line", command: "claim", flag: "--wait")

    private static func take(_ flag: String? = nil) -> NextStep {
        NextStep(purpose: "take it over", command: "take", flag: flag)
    }

    /// Returns the steps that can work.
    static func all(after answer: LockAnswer) -> [NextStep] {
        let isAgent = AgentOption.name(TypedArguments.current.value(of: "--agent")) != nil
        let isPersonsLock = answer.lock?.holder.kind == .person && answer.refusal != .pendingOther
        let takeover = take(isAgent && isPersonsLock ? "--force" : nil)
        let canAnswer = !answer.holderGone && answer.lock?.state == .held
        return switch answer.refusal {
        case .heldByOther? where canAnswer: [ask, wait, takeover]
        case .heldByOther?, .pendingOther?, .keptForOther?: [wait, takeover]
        // Only a person may leave unsaved changes behind.
        case .unsaved?: isAgent ? [wait] : [wait, takeover]
        case .cutOff?: isAgent ? [wait] : [wait, take("--offline")]
        case .needsConfirmation?:
            [answer.holderGone || answer.lock?.state != .held ? wait : ask, take("--yes")]
        case .agentMustForce?: [wait, take("--force")]
        default: []
        }
    }

    /// The command without its article, such as "byline claim --wait".
    var name: String { ["byline", command, flag].compactMap(\.self).joined(separator: " ") }

    /// Returns a line for each step, with a command that can be pasted into a shell.
    static func lines(after answer: LockAnswer, on article: String) -> [String] {
        let sameOptions = ["--home", "--agent"].compactMap { option in
            TypedArguments.current.value(of: option).map { "\(option) \($0.quotedForShell)" }
        }
        let rows = all(after: answer).map { step in
            let options = [step.flag].compactMap(\.self) + sameOptions
            let id = article.quotedForShell
            let words = article.hasPrefix("-") ? options + ["--", id] : [id] + options
            return [
                Cell(step.purpose + ":"),
                Cell((["byline", step.command] + words).joined(separator: " ")),
            ]
        }
        return Table.lines(nil, rows).map { "  " + $0 }
    }
}
