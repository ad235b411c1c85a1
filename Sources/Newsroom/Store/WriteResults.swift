internal import Replication

/// Handles completed and failed disk writes, and retries the failed ones.
extension NewsroomState {
    /// Whether the last disk write failed.
    public var isDiskRefusing: Bool { gate.isRefusing }

    /// Returns whether a write has been issued but is not yet durable.
    public func isAwaiting(write: UInt64) -> Bool { write > gate.written && write <= gate.issued }

    /// Handles a completed write, and resumes the effects and commands that waited for it.
    mutating func written(_ write: UInt64, _ records: [Record], _ out: inout Outbox) {
        let wasRefusing = gate.isRefusing
        let unsaved = gate.unsaved
        let due = gate.complete(write)
        out.release(due.effects)
        for record in records {
            switch record {
            case .ceiling(let stamp): clock.reservationCompleted(stamp)
            case .promise(let article, _, let claim) where claim.member == member:
                countOwnAck(of: claim, article, &out)
            case .ownAction(let action): publishAction(action, &out)
            default: continue
            }
        }
        for claim in unsaved.sorted() where isTrusted {
            // order-free: a claim belongs to one article
            let lock = lockTable.contests.values.lazy.compactMap(\.lock?.claim)
                .first { $0.id == claim }
            if let lock { out.add(.notify(.verified(lock))) }
        }
        commitStagedFacts(upTo: write, &out)
        // The acks that were waiting for the failed write were dropped.
        if wasRefusing { acknowledgeAgain(to: nil, &out) }
        for (request, command) in due.commands { begin(command, request, &out) }
    }

    /// Handles a failed write. A promise stays binding, because it may have reached the disk.
    mutating func refused(_ write: UInt64, _ records: [Record], _ out: inout Outbox) {
        drop(.diskFailure)
        abandonStagedFacts(upTo: write, &out)
        out.release(gate.refuse(write, at: moment))
        for case .promise(let article, _, let claim) in records where claim.member == member {
            mark(.ownClaimUnwritten)
            // Peers agree that this member holds the article, but a restart would lose the claim,
            // so it must not be relied on.
            guard gate.noteUnsaved(claim), isTrusted, let lock = lockTable.lock(of: article),
                lock.id == claim
            else { continue }
            out.add(.notify(.unverified(lock)))
        }
    }

    /// Retries failed writes, and periodically persists the time at which the daemon was running.
    mutating func keepDurable(_ out: inout Outbox) {
        let isRetry = gate.retry.map { moment >= $0 } ?? false
        if isRetry { gate.endPause() }
        guard isRetry || pastRuns.isAliveDue(at: moment) else { return }
        pastRuns.noteAlive(at: moment)
        out.write(livenessRecords())
        savePeerCache(&out)
    }
}
