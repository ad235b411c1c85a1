internal import Newsroom
internal import Replication

// Simulated disk writes, which take time, can fail, and can coincide with a crash.
extension Simulation {
    /// Starts a transaction with all queued records, unless the disk is busy.
    func beginWrite(_ host: Host, _ process: Process) {
        guard let records = process.writes.begin() else { return }
        process.transaction = records
        let most = rates.diskDelay.microseconds
        let least = min(rates.leastDiskDelay.microseconds, most)
        let duration = Int64.random(in: least...most, using: &random)
        schedule(.written(host, run: process.run), in: .microseconds(duration))
    }

    func written(_ host: Host, _ run: Int) {
        guard let process = host.process, process.run == run else { return }
        if host.isAsleep {
            return schedule(.written(host, run: run), in: .seconds(1))
        }
        let records = process.transaction.filter(isKept)
        // Few writes delete a fact that an earlier write displaced, so aim at those.
        let isAimedAt =
            records.contains(where: \.deletesFact) && !records.contains(where: \.addsFact)
        if happens(isAimedAt && rates.writeCrashes > 0 ? 1_000 : rates.writeCrashes) {
            // The power fails during this write, which reaches the disk either whole or not at all.
            if Bool.random(using: &random) { host.disk.apply(records) }
            host.disk.losePower(using: &random)
            trace.record(now, host.index, "crashes during a write")
            return crash(host)
        }
        let isWritten = !happens(rates.diskRefusals) && host.disk.apply(records)
        dispatch(process.writes.end(isWritten: isWritten), to: host)
        // Records of a failed write are retried with the next write.
        if isWritten && host.process === process { beginWrite(host, process) }
    }

    /// Returns whether the record reaches the disk. Some planted bugs keep it only in memory.
    private func isKept(_ record: Record) -> Bool {
        switch record {
        case .ceiling: bug != .ceilingNotReserved
        case .promise: bug != .promiseNotDurable
        default: true
        }
    }
}

extension Record {
    fileprivate var addsFact: Bool { if case .fact = self { true } else { false } }
    fileprivate var deletesFact: Bool { if case .forgetFact = self { true } else { false } }
}
