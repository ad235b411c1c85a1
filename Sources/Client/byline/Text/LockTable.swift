internal import BylineClient

/// The locks as `byline locks`, `byline watch` and bare `byline` list them.
struct LockTable {
    let people: PeopleTable
    /// Whether to add each lock's machine, last save, token and acknowledgements.
    var isVerbose = false

    var header: [String] {
        ["ARTICLE", "HOLDER", "SINCE", "STATUS"] + (isVerbose ? ["TOKEN", "SEEN BY"] : [])
            + ["ABOUT"]
    }

    func rows(of locks: some Collection<Lock>) -> [[Cell]] {
        let paths = ShortPaths(locks.map(\.article))
        return locks.map { lock in
            let main: [Cell] = [
                .path(lock.article, among: paths, .strong), holder(lock.holder),
                .detail(lock.since.minute(now: people.now)), status(of: lock),
            ]
            let details = isVerbose ? [Cell("\(lock.token)"), seenBy(lock)] : []
            return main + details + [.note(about(lock))]
        }
    }

    private func name(_ who: Holder) -> String {
        if who.isSelf { return "you" }
        return who.editor + (isVerbose || people.isNamesake(who.member) ? " on \(who.device)" : "")
    }

    private func holder(_ who: Holder) -> Cell {
        let remark = who.kind == .agent ? " (\(who.agent ?? "agent"))" : ""
        if who.isSelf { return .name("you" + remark) }
        let device = isVerbose || people.isNamesake(who.member) ? who.device : nil
        return .name(who.editor, on: device, among: people.names, remark: remark)
    }

    /// What the lock's state means for the reader. While the user is offline, a line above the
    /// table says so for all rows.
    private func condition(of lock: Lock) -> String? {
        let offline = people.isOffline(lock.holder.member) ? "offline" : nil
        switch lock.state {
        case .held: return offline
        case .orphaned where !isVerbose:
            // Whoever is first in line gets it.
            let isOpen = !lock.keepsOthersOut && lock.line.first?.who.isSelf != false
            return isOpen ? "offline, may be claimed" : "offline"
        case .unverified where !isVerbose: return people.isCutOff ? nil : "not confirmed"
        default: return lock.state.rawValue
        }
    }

    /// The warnings, which are never cut, and then the details.
    private func status(of lock: Lock) -> Cell {
        let warnings = lock.warnings + [condition(of: lock)].compactMap(\.self)
        let words = Wording(terminalAbout: "", now: people.now)
        let idle = lock.activity == .idle ? words.idle(since: lock.lastActive) : nil
        let save = isVerbose && lock.changes?.state == .saved ? lock.changes?.since : nil
        let details = [
            people.isAbsent(lock.holder.member) ? nil : lock.away != nil ? "away" : idle,
            lock.line.isEmpty ? nil : "\(lock.line.count) waiting",
            save.map { "saved \(Clock.ago($0, now: people.now))" },
        ].compactMap(\.self)
        return .detail(
            details.joined(separator: ", "), after: warnings.joined(separator: ", "),
            warnings.isEmpty || warnings == ["reserved"] ? .plain : .warning)
    }

    /// "2 of 3", or nothing if the exact count is unknown or the lock is unverified.
    private func seenBy(_ lock: Lock) -> Cell {
        let known = lock.state == .unverified ? nil : lock.seenBy
        let seen = known.flatMap { $0.lowerBound == true ? nil : "\($0.count) of \($0.of)" }
        return Cell(seen ?? "", .faint)
    }

    private func about(_ lock: Lock) -> String {
        let missing = lock.missing.map {
            "needs \($0.count) more from: " + $0.members.map(name).joined(separator: ", ")
        }
        let waiters = lock.line.map { name($0.who) + ($0.asks ? " (asked for it)" : "") }
        let line = waiters.isEmpty ? nil : "in line: " + waiters.joined(separator: ", ")
        return [missing, lock.title, lock.note.map { "\"\($0)\"" }, lock.desk, line]
            .compactMap(\.self).joined(separator: "; ")
    }
}
