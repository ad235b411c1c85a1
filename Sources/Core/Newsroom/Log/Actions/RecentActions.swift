internal import Replication

/// One member's newest actions, oldest first, up to the size of a window.
struct RecentActions: Hashable, Sendable {
    struct Recent: Hashable, Sendable {
        let action: ApplicationAction
        /// When the action was emitted.
        var since: Moment

        func isOld(at moment: Moment) -> Bool { moment - since > NewsroomLimits.actionAge }
    }

    private(set) var all: [Recent] = []
    private var bytes = 0

    /// Appends an action, and drops the oldest if the window is full.
    mutating func append(_ action: ApplicationAction, at moment: Moment) {
        if all.count == NewsroomLimits.actionWindow { removeFirst(1) }
        all.append(Recent(action: action, since: moment))
        bytes += action.size
    }

    /// The number of oldest actions that must be dropped to meet the window's byte limit.
    var excess: Int {
        var rest = bytes
        return all.prefix { recent in
            defer { rest -= recent.action.size }
            return rest > NewsroomLimits.actionWindowBytes
        }.count
    }

    /// Drops the oldest actions until the window is within its byte limit.
    mutating func trim() { removeFirst(excess) }

    mutating func date(by clock: AuthorClock) {
        for index in all.indices { all[index].since = clock.emission(of: all[index].action) }
    }

    mutating func removeFirst(_ count: Int) {
        for old in all.prefix(count) { bytes -= old.action.size }
        all.removeFirst(count)
    }
}
