internal import BylineClient

/// The cells that `byline locks` and `byline watch` show for a lock.
struct LockRow {
    let lock: Lock
    let now: Timestamp
    /// Whether the machine's name is worth a second line, if the row has no room for it.
    var insistsOnMachine = true

    /// The article, the state, the holder and the start.
    var main: [Cell] {
        let state = lock.state.rawValue
        let stateCell = Cell(state, lock.state == .held ? .good : .warning)
        return [
            Cell(lock.article, .strong, fit: .end),
            stateCell.orRemark(lock.state == .held ? "" : state),
            holder, Cell(Clock.since(lock.since, now: now), fit: .minor),
        ]
    }

    /// "2 of 3", or nothing if the exact count is unknown or the lock is unverified.
    var seenBy: Cell {
        let known = lock.state == .unverified ? nil : lock.seenBy
        let seen = known.flatMap { $0.lowerBound == true ? nil : "\($0.count) of \($0.of)" }
        return Cell(seen ?? "", .faint, fit: .minor)
    }

    var about: Cell {
        let text = Phrases.about(lock)
        return Cell(text, fit: .minor).orRemark(text)
    }

    /// "Grace on host-2, idle 1 h".
    private var holder: Cell {
        let who = lock.holder
        let isOutOfReach = lock.state == .unverified && !who.isSelf
        let isIdle = lock.activity == .idle && lock.away == nil && !isOutOfReach
        let idle = isIdle ? Phrases.activity(.idle, since: lock.lastActive, now: now) : nil
        let text = "\(who)\(Phrases.away(lock.away))" + (idle.map { ", \($0)" } ?? "")
        let agent = who.agent.map { "by the agent \($0)" }
        return Cell(text, fit: .name).shortened(
            to: [who.isSelf ? "you" : who.editor],
            remarks: [
                who.isSelf || !insistsOnMachine ? nil : "on \(who.device)", agent,
                Phrases.remark(lock.away), idle,
            ])
    }
}
