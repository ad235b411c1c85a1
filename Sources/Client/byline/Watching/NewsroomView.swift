internal import BylineClient

/// The content of `byline watch` on a terminal: locks, members who are here, and recent events.
struct NewsroomView {
    var name = ""
    var caveat: Caveat?
    /// Whether the daemon answers. If it does not, the other fields are its last known state.
    var hasDaemon = true
    var locks: [Lock] = []
    var members: [Presence] = []
    /// The notices that the editor has not seen, oldest first.
    var notices: [Event] = []
    /// The recent events, newest last.
    var log: [String] = []

    /// Returns the lines of the view, limited to `size`.
    func lines(within size: (lines: Int, columns: Int), now: Timestamp) -> [String] {
        let everyone = Self.onePerPerson(members)
        let knowsPresence = hasDaemon && caveat?.isRemoval != true
        let here = everyone.count { $0.state == .here }
        let title = knowsPresence ? "\(name): \(here) of \(everyone.count) here" : name
        var lines = [Cell(title.cut(toCells: size.columns), .strong).rendered]
        lines += warningLines(columns: size.columns) + [""]
        lines += noticeLines(within: size)
        let listed = knowsPresence ? everyone.filter { $0.state != .gone } : []
        // The locks come first. They leave a few lines to the members, and two to the events.
        let reserved = people(listed, max(1, size.lines / 8), size.columns, now).count + 4
        let room = size.lines - lines.count - reserved
        lines += Self.table(of: locks, among: members, within: (room, size.columns), now: now)
        lines.append("")
        // The members may use all remaining lines, but leave up to a third to the events.
        let left = size.lines - lines.count - 1
        lines += people(listed, max(1, left - min(log.count, left / 3)), size.columns, now)
        lines.append("")
        let rest = max(0, size.lines - lines.count)
        lines += log.suffix(rest).flatMap { entry in
            let text = entry.withoutControls
            return text.cells > size.columns ? text.broken(atCells: size.columns) : [text]
        }.suffix(rest)
        return Array(lines.prefix(size.lines))
    }

    private func warningLines(columns: Int) -> [String] {
        let lostDaemon = "your daemon does not answer; locks are shown as last known"
        guard let text = hasDaemon ? caveat?.text : lostDaemon else { return [] }
        return text.asSentence.withoutControls.broken(atCells: columns).map {
            Cell($0, .warning).cut(toCells: columns).rendered
        }
    }

    /// Keeps one of each editor's linked machines: this one, or else the most present one.
    private static func onePerPerson(_ members: [Presence]) -> [Presence] {
        Dictionary(grouping: members) { $0.person ?? $0.member }.values.compactMap { machines in
            let here = machines.filter { $0.state == .here }
            return machines.first(where: \.isSelf) ?? here.first { $0.activity == .active }
                ?? here.first ?? machines.first { $0.state != .gone } ?? machines.first
        }
    }

    /// Returns the notices that fit on a screen of this height.
    func notices(within lines: Int) -> ArraySlice<Event> { notices.prefix(max(1, lines / 6)) }

    private func noticeLines(within size: (lines: Int, columns: Int)) -> [String] {
        let shown = notices(within: size.lines)
        guard !shown.isEmpty else { return [] }
        let more = notices.count - shown.count
        let action = Keyboard.isPresent ? "Press Enter" : "Run `byline notices`"
        let hint = "\(action) to mark as seen" + (more > 0 ? " (\(more) more)." : ".")
        let texts = shown.flatMap { Hints.text($0).asSentence.broken(atCells: size.columns) }
        let cells = texts.map { Cell($0, .warning) } + [Cell(hint, .faint)]
        return cells.map { $0.cut(toCells: size.columns).rendered } + [""]
    }

    /// If not all locks fit, the editor's own come first, and a last line counts the rest.
    static func table(
        of locks: [Lock], among members: [Presence], within size: (lines: Int, columns: Int),
        now: Timestamp
    ) -> [String] {
        let words = Wording(naming: members)
        func lines(_ shown: some Collection<Lock>) -> [String] {
            let rows = shown.map { lock -> [Cell] in
                let isPlain = words.isOnlyMachine((lock.holder.editor, lock.holder.device))
                let row = LockRow(lock: lock, now: now, insistsOnMachine: !isPlain)
                return row.main + [row.about]
            }
            let more = locks.count - rows.count
            let header = ["ARTICLE", "STATE", "HOLDER", "SINCE", "ABOUT"]
            return Table.lines(header, rows, within: size.columns)
                + (more > 0 ? ["and \(more) more: see `byline locks`"] : [])
        }
        guard !locks.isEmpty else { return ["No article is held."] }
        if locks.count < size.lines, case let all = lines(locks), all.count <= size.lines {
            return all
        }
        var shown = (locks.filter(\.holder.isSelf) + locks.filter { !$0.holder.isSelf })
            .prefix(max(1, size.lines - 2))
        // A row can have a second line with remarks.
        while shown.count > 1, lines(shown).count > size.lines { shown.removeLast() }
        return lines(shown)
    }

    /// Returns as many of these members' names as fit into `room` lines, and counts the rest.
    private func people(_ listed: [Presence], _ room: Int, _ columns: Int, _ now: Timestamp)
        -> [String]
    {
        let bearers = Dictionary(grouping: Self.onePerPerson(members)) { $0.editor.lowercased() }
        var names = listed.sorted { ($0.editor, $0.member) < ($1.editor, $1.member) }.map {
            member in
            let idle =
                member.activity == .idle
                ? " (\(Phrases.activity(.idle, since: member.lastActive, now: now)))" : ""
            let remark = member.state == .here ? idle : " (\(member.state.rawValue))"
            let hasNamesake = !member.isSelf && bearers[member.editor.lowercased()]?.count != 1
            let editor = hasNamesake ? "\(member.editor) on \(member.device)" : member.editor
            let name = Phrases.editor(editor, isSelf: member.isSelf, member.kind)
            return (name + Phrases.away(member.away) + remark).withoutControls
        }
        var lines = Self.wrapped(names, at: columns)
        while lines.count > room {
            names.removeLast()
            lines = Self.wrapped(names + ["and \(listed.count - names.count) more"], at: columns)
        }
        return lines
    }

    private static func wrapped(_ names: [String], at columns: Int) -> [String] {
        var lines = [""]
        for text in names.map({ $0.cut(toCells: columns) }) {
            let line = lines[lines.count - 1]
            if line.isEmpty {
                lines[lines.count - 1] = text
            } else if line.cells + 2 + text.cells <= columns {
                lines[lines.count - 1] = "\(line), \(text)"
            } else {
                lines.append(text)
            }
        }
        return lines
    }
}
