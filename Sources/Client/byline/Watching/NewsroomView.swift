internal import BylineClient

/// The content of `byline watch` on a terminal: people, locks and recent events.
struct NewsroomView {
    var name = ""
    var caveat: Caveat?
    var isCutOff = false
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
        let people = PeopleTable(members, isCutOff: isCutOff, now: now)
        let everyone = people.people
        let knowsPresence = hasDaemon && caveat?.isRemoval != true
        let online = everyone.count { people.isConnected($0.main) }
        let title =
            knowsPresence && !isCutOff ? "\(name): \(online) of \(everyone.count) online" : name
        var lines = [Cell(title, .strong).cut(toCells: size.columns).rendered]
        lines += warningLines(columns: size.columns) + [""]
        lines += noticeLines(within: size)
        // The tables leave a blank line, and two lines for the events.
        let tables = NewsroomTables(people: people, locks: locks, showsPeople: knowsPresence)
        lines += tables.lines(within: (size.lines - lines.count - 3, size.columns)) + [""]
        // A row of warnings can be wider than the terminal, which then wraps it.
        var room = size.lines
        lines = lines.prefix { line in
            room -= max(1, (line.visibleCells + size.columns - 1) / size.columns)
            return room >= 0
        }
        let events = log.suffix(max(0, room)).flatMap { entry in
            let text = entry.withoutControls
            return text.cells > size.columns ? text.broken(atCells: size.columns) : [text]
        }
        return lines + events.suffix(max(0, room))
    }

    private func warningLines(columns: Int) -> [String] {
        let lostDaemon = "your daemon does not answer, so these locks may be out of date"
        guard let text = hasDaemon ? caveat?.text : lostDaemon else { return [] }
        return text.asSentence.withoutControls.broken(atCells: columns).map {
            Cell($0, .warning).cut(toCells: columns).rendered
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
        let texts = shown.flatMap(\.lines).flatMap {
            $0.cells > size.columns ? $0.broken(atCells: size.columns) : [$0]
        }
        let cells = texts.map { Cell($0, .warning) } + [Cell(hint, .faint)]
        return cells.map { $0.cut(toCells: size.columns).rendered } + [""]
    }
}

extension String {
    /// The width of a line without its escape sequences for colours.
    fileprivate var visibleCells: Int {
        split(separator: "\u{1B}", omittingEmptySubsequences: false).enumerated().map {
            index, part in
            String(index == 0 ? part : part.drop { $0 != "m" }.dropFirst()).cells
        }.reduce(0, +)
    }
}
