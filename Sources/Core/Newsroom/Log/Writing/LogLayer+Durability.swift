internal import Replication

/// Takes the results of disk writes, and retries the failed ones.
extension LogLayer {
    /// Whether the last disk write failed.
    public var isDiskRefusing: Bool { gate.isRefusing }

    /// Returns whether a write has been issued but is not yet durable.
    public func isAwaiting(write: UInt64) -> Bool { write > gate.written && write <= gate.issued }

    /// Whether a full disk prevents this node from sending messages. Its clock has followed the
    /// peers' stamps past its persisted ceiling, so it sends no beacons and peers consider it gone.
    public var isMute: Bool { isDiskRefusing && !node.clock.isDurable }

    /// Releases the effects that have waited for a write, and returns the commands that have.
    package mutating func completeWrite(_ write: UInt64, _ out: inout Outbox) -> [(
        RequestID, Command
    )] {
        let due = gate.complete(write)
        out.unblock(due.effects)
        return due.commands
    }

    package mutating func failWrite(_ write: UInt64, _ out: inout Outbox) {
        node.drop(.diskFailure)
        membership.abandonStagedFacts(upTo: write, &out)
        out.unblock(gate.refuse(write, at: moment))
    }

    /// Records that the write of a claim has failed. Returns false if that was known.
    package mutating func markWriteFailed(_ claim: StampID) -> Bool { gate.markWriteFailed(claim) }

    /// Retries failed writes, and periodically persists the time at which the daemon was running.
    package mutating func keepDurable(_ out: inout Outbox) {
        let isRetry = gate.retry.map { moment >= $0 } ?? false
        if isRetry { gate.endPause() }
        guard isRetry || pastRuns.isAliveDue(at: moment) else { return }
        pastRuns.recordAlive(at: moment)
        saveLiveness(&out)
    }

    /// Persists that this daemon is running, and who else is.
    package mutating func saveLiveness(_ out: inout Outbox) {
        out.write(membership.livenessRecords(hearsAdmin: peers.hearsAdmin))
        savePeerCache(&out)
    }
}
