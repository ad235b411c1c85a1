/// One program on this machine that waits for an article.
///
/// Colleagues see one place in line for each member, and it lasts while any of its waiters does.
/// If Ada waits in `byline edit` and her script gives up after a second, she stays in line.
struct LocalWaiter: Hashable, Sendable {
    /// The session with which it ends. All requests without a session share one waiter.
    let session: SessionID?
    /// How long the resulting claim lasts.
    var lifetime: Lifetime
    /// When it stops waiting; nil for no time limit.
    var deadline: WallTime?
    /// Whether it waits only because of an ask, and so leaves if that is declined.
    var isOnlyAsking = false
    /// Whether an earlier run has set the deadline, perhaps by another clock.
    var isRestored = false

    /// Returns the details with which it claims the article. Unless the lock is to end with the
    /// session, that session only waits and does not open the article.
    func claiming(_ details: ClaimDetails) -> ClaimDetails {
        var details = details
        details.session = lifetime == .whileOpen ? session : nil
        details.isUntilOpened = lifetime == .untilOpened
        return details
    }

    /// Moves the deadline to `time`, unless it is later already. Nil is later than any time.
    mutating func extend(to time: WallTime?) {
        guard let current = deadline, let time else { return deadline = nil }
        deadline = max(current, time)
    }
}

extension LocalWaiter {
    /// Returns the one waiter that the disk keeps of a wait. Those in other sessions repeat their
    /// requests when they reconnect. Only such a request makes the lock last until released.
    init(restoring wait: Wait) {
        let lifetime: Lifetime = wait.isLasting || wait.session == nil ? .untilOpened : .whileOpen
        self.init(
            session: wait.session, lifetime: lifetime, deadline: wait.deadline,
            isOnlyAsking: wait.isOnlyAsking, isRestored: true)
    }
}

/// This member's place in one line, with the programs that wait for it.
struct OwnPlace {
    var entry: WaitEntry
    var askDeadline: WallTime?
    private(set) var waiters: [LocalWaiter]

    /// The part that is stored; nil if nobody waits any more.
    var wait: Wait? {
        waiters.first.map {
            Wait(
                entry: entry, session: $0.session, isLasting: $0.lifetime != .whileOpen,
                deadline: $0.deadline,
                askDeadline: askDeadline)
        }
    }

    subscript(session: SessionID?) -> LocalWaiter? { waiters.first { $0.session == session } }

    /// Adds a waiter, or replaces the one with its session. The one without a session comes first,
    /// because nobody would repeat its request after a restart.
    mutating func set(_ waiter: LocalWaiter) {
        if let index = waiters.firstIndex(where: { $0.session == waiter.session }) {
            waiters[index] = waiter
        } else {
            waiters.insert(waiter, at: waiter.session == nil ? 0 : waiters.endIndex)
        }
    }

    mutating func removeWaiters(where isGone: (LocalWaiter) -> Bool) {
        waiters.removeAll(where: isGone)
    }

    mutating func updateWaiters(_ change: (inout LocalWaiter) -> Void) {
        for index in waiters.indices { change(&waiters[index]) }
    }

    mutating func closeAsk() {
        entry.ask = nil
        askDeadline = nil
    }
}
