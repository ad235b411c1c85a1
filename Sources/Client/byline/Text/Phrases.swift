internal import BylineClient

/// Formats members and locks for text output.
enum Phrases {
    /// Returns the version of a member's daemon, with a remark if it is too old.
    static func version(_ version: String?, isTooOld: Bool) -> String {
        (version ?? "unknown") + (isTooOld ? " (too old)" : "")
    }

    /// Returns "Grace", "Ada (you)", or "linter (agent)" for a member that is a program.
    static func editor(_ name: String, isSelf: Bool, _ kind: Kind) -> String {
        name + (isSelf ? " (you)" : "") + (kind == .agent ? " (agent)" : "")
    }

    /// Returns "active", "idle 1 h", or "-" if the activity is unknown.
    static func activity(
        _ activity: ActivityState?, since last: Timestamp?, now: Timestamp
    ) -> String {
        guard let activity else { return "-" }
        guard activity == .idle, let last else { return activity.rawValue }
        return "idle \(Clock.length(from: last, to: now))"
    }

    /// Returns "budget-2025, mayor", or "2,000 articles" if the list is too long for a terminal.
    static func articles(_ names: [String], orElse nothing: String = "-") -> String {
        if names.isEmpty { return nothing }
        guard Terminal.isOutput, names.count > CommandLimits.listedArticles else {
            return names.joined(separator: ", ")
        }
        let (thousands, rest) = names.count.quotientAndRemainder(dividingBy: 1_000)
        return (thousands > 0 ? "\(thousands),\(String(1_000 + rest).dropFirst())" : "\(rest)")
            + " articles"
    }

    /// Returns "Ada", "Ada and Grace", or "Ada, Grace and Linus".
    static func list(_ names: [String]) -> String {
        guard let last = names.last, names.count > 1 else { return names.first ?? "" }
        return names.dropLast().joined(separator: ", ") + " and \(last)"
    }

    /// Returns text such as "unsaved changes" or "saved 2 min ago", or nil for an unchanged
    /// article.
    static func changes(_ changes: ChangeStatus, now: Timestamp) -> String? {
        switch changes.state {
        case .unsaved: "unsaved changes"
        case .possiblyUnsaved: "possibly unsaved"
        case .saved: "saved \(Clock.ago(changes.since, now: now))"
        default: nil
        }
    }

    /// Returns ` (away: "lunch")`, or an empty string.
    static func away(_ away: AwayNote?) -> String { remark(away).map { " (\($0))" } ?? "" }

    static func remark(_ away: AwayNote?) -> String? { away.map { "away: \"\($0.note)\"" } }

    /// Returns a lock's unsaved changes, desk, title, note, missing acks and line, where present.
    static func about(_ lock: Lock) -> String {
        let note = lock.note.map { "\"\($0)\"" }
        let names = lock.line.map { "\($0.who)" + ($0.asks ? " (asked for it)" : "") }
        let line = names.isEmpty ? nil : "in line: \(names.joined(separator: ", "))"
        let changes = lock.changes.flatMap { self.changes($0, now: Clock.now()) }
        let parts = [changes, lock.desk, lock.title, note, missing(lock), line].compactMap { $0 }
        return parts.joined(separator: ", ")
    }

    /// Returns " of the desk sports", or an empty string.
    static func ofDesk(_ desk: String?) -> String {
        desk.map { " of the desk \($0)" } ?? ""
    }

    private static func missing(_ lock: Lock) -> String? {
        lock.missing.map { missing in
            let names = missing.members.map { "\($0.editor) on \($0.device)" }
            return "needs \(missing.count) more from: \(names.joined(separator: ", "))"
        }
    }

    /// Returns text such as "budget-2025 is held by Grace on host-2 since 14:03 (3 min ago)".
    static func heldBy(_ lock: Lock, now: Timestamp) -> String {
        let note = lock.note.map { ", with the note \"\($0)\"" } ?? ""
        let idle =
            lock.activity == .idle
            ? ", \(activity(lock.activity, since: lock.lastActive, now: now))" : ""
        let verb = lock.state == .pending ? "claimed" : "held"
        let changes = lock.changes.flatMap { self.changes($0, now: now) }.map { " (\($0))" } ?? ""
        return "\(lock.article)\(changes) is \(verb) by \(lock.holder)\(away(lock.away))"
            + " since \(Clock.since(lock.since, now: now))\(idle)\(note)"
    }
}
