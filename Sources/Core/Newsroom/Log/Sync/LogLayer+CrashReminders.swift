internal import Replication

/// Crash recovery. Claims and releases are answered and broadcast before they are durable. If a
/// member restarts without them, the peers that received them send it reminders.
extension LogLayer {
    /// Sends each member the entries that it lost, as soon as there is a direct link to it.
    package mutating func remind(_ out: inout Outbox) {
        for author in pastRuns.membersToRemind {
            guard let link = peers.linkTable.direct(to: author) else { continue }
            out.send(.entries(pastRuns.takeReminder(for: author)), to: [link])
        }
    }

    /// Ignores further reminders of a claim. Returns false if they were ignored already.
    @discardableResult
    package mutating func ignoreReminders(of claim: StampID) -> Bool { pastRuns.recall(claim) }

    /// Ignores reminders of all claims that this member has made so far.
    package mutating func dropPastClaims() { pastRuns.drop(through: node.clock.now) }
}
