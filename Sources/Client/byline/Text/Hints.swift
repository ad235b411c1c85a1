internal import BylineClient
internal import Vocabulary

/// Appends suggested commands to the daemon's messages. The daemon omits them, because web pages
/// and other programs show the same messages.
enum Hints {
    private static let events: [EventName: String] = [
        .asked: "`byline answer`", .cloned: "`byline invite`",
        .forked: "`byline rekey`", .inviteOverused: "`byline members`",
        .revisionForked: "`byline history`", .overlapped: "`byline history`",
        .blocked: "`byline take`",
        .fileHeld: "`byline ask`, `byline claim --wait`", .fileChanged: "`byline versions`",
    ]

    private static let refusals: [RefusalWord: String] = [
        .heldByOther: "`byline ask`, `byline claim --wait`, `byline take`",
        .pendingOther: "`byline take`",
        .keptForOther: "`byline claim --wait`, `byline take`",
        .cutOff: "`byline take --offline`",
        .needsConfirmation: "`byline ask`, `byline take --yes`",
        .agentMustForce: "`byline claim --wait`, `byline take --force`",
        .notHeld: "`byline locks`",
        .notInLine: "`byline claim --wait`",
        .notAsked: "`byline give`",
        .unsaved: "`byline take`",
        .nothingToUndo: "`byline history`",
        .absent: "`byline who`",
    ]

    static func text(_ event: Event) -> String {
        if event.conflict == true { return add("`byline conflicts`", to: event.localText) }
        if event.undoUntil != nil { return add("`byline undo`", to: event.localText) }
        guard let payload = event.action?.payloadText,
            let json = try? Output.compact(payload)
        else { return add(events[event.name], to: event.localText) }
        let isLong = json.count > CommandLimits.payloadShown
        return "\(event.text): \(json.prefix(CommandLimits.payloadShown))\(isLong ? "…" : "")"
    }

    static func text(_ answer: LockAnswer) -> String {
        if answer.refusal == .heldByOther, answer.holderGone == true {
            return add("`byline claim --wait`, `byline take`", to: answer.localText)
        }
        return add(answer.refusal.flatMap { refusals[$0] }, to: answer.localText)
    }

    private static func add(_ commands: String?, to text: String) -> String {
        commands.map { "\(text) (see \($0))" } ?? text
    }
}
