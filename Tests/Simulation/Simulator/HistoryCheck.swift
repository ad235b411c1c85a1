internal import Newsroom
internal import Replication
internal import Wire

/// Checks the journals after the faults stop and the members have synced them. Each journal must
/// have every change that any member recorded, with the claimant's signature.
struct HistoryCheck {
    let simulation: Simulation

    /// Lets the members of a settled newsroom sync their journals, then checks the result.
    func run() {
        guard simulation.violation == nil else { return }
        // Correct the clocks, so that changes skipped because of a wrong clock are fetched.
        for host in simulation.hosts { host.clock.wallOffset = 0 }
        var gap: String?
        for _ in 1...HistoryCheck.rounds {
            breakLinks()
            simulation.run(.seconds(20))
            gap = findGap()
            if gap == nil { break }
        }
        if let gap { simulation.fail(.history, gap) }
        expectSignatures()
    }

    /// The number of sync rounds. Each round carries a change at least one link further.
    private static let rounds = 4

    /// Breaks all links. A node syncs its journal over a new link at once, instead of after ten
    /// minutes.
    private func breakLinks() {
        for host in simulation.hosts {
            for link in host.process?.ends.keys.sorted() ?? [] {
                simulation.lose(link, of: host, isSilent: false)
            }
        }
    }

    /// Describes a change that is in one member's journal but not in another's, if there is one.
    private func findGap() -> String? {
        let hosts = simulation.newsroomHosts
        guard let members = hosts.first?.process?.state.membership.everyMember else { return nil }
        // Two entries that a Byzantine member wrote with the same version have the same mark.
        let liars = Set(simulation.hosts.filter(\.hasMisbehaved).map(\.member))
        let oldest =
            HostClock.epoch + simulation.now.microseconds / 1_000
            - HostJournal.retention.milliseconds
        for host in hosts {
            for entry in host.journal?.entries ?? []
            where entry.learned.millisecondsSinceEpoch >= oldest
                && !liars.contains(entry.claim.member)
            {
                guard let checked = verified(entry, of: members) else { continue }
                // A node that recorded the change live evaluated it against the roster of that
                // time.
                let changes = [entry, checked].map(HostJournal.Change.init)
                let other = hosts.first { other in
                    !changes.contains { other.journal?.holds($0) == true }
                }
                guard let other else { continue }
                return "node \(other.index) has not journaled \(TraceText.name(entry.claim)), "
                    + "but node \(host.index) has"
            }
        }
        return nil
    }

    private func expectSignatures() {
        for host in simulation.newsroomHosts {
            for entry in host.journal?.entries ?? []
            where verified(entry, of: [entry.claim.member]) == nil {
                simulation.fail(
                    .history,
                    "node \(host.index) journaled \(TraceText.name(entry.claim)), which its "
                        + "claimant did not sign")
            }
        }
    }

    /// Returns the entry as a member that received it from a peer would store it.
    private func verified(_ entry: JournalEntry, of members: Set<MemberID>) -> JournalEntry? {
        let change = HistoryChange(
            place: 1, learned: entry.learned, statement: entry.entry.payload.statement)
        return JournalEntry(
            verifying: change, of: members, in: simulation.founded.newsroom,
            under: simulation.options.policy, by: simulation.verifier)
    }

    // MARK: Tenures

    /// At rest, each node's open tenures are exactly its locks. Exempt is a node that has met
    /// nobody since its database was restored: it cannot tell which claims of its journal ended.
    func expectOpenTenuresToBeLocks() {
        for host in simulation.newsroomHosts {
            guard let state = host.process?.state else { continue }
            if host.isTainted, !state.peers.detector.hasSynced { continue }
            let claims = state.locking.claims
            let open = Set(tenures(of: host).filter { $0.end == nil }.map(\.claim.id))
            let locks = Set(claims.lockTable.contests.keys.compactMap { claims.lock(of: $0) })
            guard let odd = open.symmetricDifference(locks.map(\.claim.id)).min() else { continue }
            let fault = open.contains(odd) ? "an open tenure but no lock" : "a lock but no tenure"
            simulation.fail(.history, "on node \(host.index), the claim \(odd) is \(fault)")
        }
    }

    /// Once all journals are synced, each end within their retention has a cause. Exempt is a
    /// holder who was restored from a backup, which may lack her claim.
    func expectKnownEnds() {
        let restored = Set(simulation.hosts.filter(\.isTainted).map(\.member))
        for host in simulation.newsroomHosts {
            guard let now = host.process?.state.now.wall else { continue }
            for tenure in tenures(of: host)
            where tenure.end?.way == .unknown && !restored.contains(tenure.claim.member)
                && now.isWithin(HostJournal.retention, after: tenure.learned)
            {
                simulation.fail(
                    .history,
                    "node \(host.index) cannot say how \(TraceText.name(tenure.claim)) ended")
            }
        }
    }

    private func tenures(of host: Host) -> [PastTenure] {
        guard let state = host.process?.state else { return [] }
        return History.tenures(of: host.journal?.entries ?? [], under: state.policy.rules) {
            state.locking.claims.drop(of: $0.id, on: $0.article)
        }
    }
}
