internal import BylineClient

/// Formats members and locks for text output.
enum Phrases {
    /// Returns the version of a member's daemon, with a remark if it is too old.
    static func version(_ version: String?, isTooOld: Bool) -> String {
        (version ?? "unknown") + (isTooOld ? " (too old)" : "")
    }

    /// Returns "Grace", "Ada (you)", or "linter (agent)" for a member that is a program.
    static func editor(_ name: String, isSelf: Bool, _ kind: Kind) -> String {
        name + remark(isSelf: isSelf, kind)
    }

    static func remark(isSelf: Bool, _ kind: Kind) -> String {
        (isSelf ? " (you)" : "") + (kind == .agent ? " (agent)" : "")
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

    /// Returns " of the desk sports", or an empty string.
    static func ofDesk(_ desk: String?) -> String {
        desk.map { " of the desk \($0)" } ?? ""
    }

    /// Returns a sentence for each time that the holder has named in an answer to or by the user.
    static func promises(about lock: Lock, in words: Wording) -> [String] {
        lock.line.compactMap { waiter in
            guard let time = waiter.expectedAt?.minute(now: Clock.now()) else { return nil }
            return lock.holder.isSelf
                ? "You told \(words.name(waiter.who)) that you would finish \(lock.article) by "
                    + "\(time)."
                : "\(words.name(lock.holder)) expects to finish \(lock.article) by \(time)."
        }
    }

    /// Returns text such as "budget-2025 is held by Grace on host-2 since 14:03 (3 min ago)".
    static func heldBy(_ lock: Lock, now: Timestamp) -> String {
        let note = lock.note.map { ", with the note \"\($0)\"" } ?? ""
        let words = Wording(terminalAbout: lock.article, now: now)
        let idle = lock.activity == .idle ? ", " + words.idle(since: lock.lastActive) : ""
        let verb = lock.state == .pending ? "claimed" : lock.reserved == true ? "reserved" : "held"
        let changes = lock.changes?.warning.map { " (\($0))" } ?? ""
        let away = lock.away.map { " (away: \"\($0.note)\")" } ?? ""
        return "\(lock.article)\(changes) is \(verb) by \(lock.holder)\(away)"
            + " since \(Clock.since(lock.since, now: now))\(idle)\(note)"
    }
}
