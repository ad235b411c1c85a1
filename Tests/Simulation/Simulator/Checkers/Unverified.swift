internal import Newsroom
internal import Replication

/// I8: after a suspend or restart, a node does not show an earlier claim as held until it has
/// synced. A node that is alone may do so if it left no colleague behind, or if its editor has
/// claimed the article again.
final class Unverified: Checker {
    private struct Run {
        /// When the machine went to sleep or the daemon started. Nil once the node has synced.
        var unsyncedSince: Instant?
        /// Whether colleagues were present then.
        var hasLeftColleagues: Bool
        /// The articles that a person has claimed since then.
        var confirmed: Set<ArticleID> = []
        /// The highest stamp at the start of the run. The run's own claims are above it.
        var known = LamportStamp.max
        /// The node's digest hint after its previous action. Incoming beacons are compared with it,
        /// because the node may write more entries during the current action.
        var hint: UInt64?
    }

    private var runs = PerHost<Run>()
    private var lastEvent = PerHost<Instant>()
    /// Since when a node has been connected.
    private var connectedSince = PerHost<Instant>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, _):
            // A slow or full disk may have failed to record that colleagues arrived.
            let isOnDisk = !simulation.options.faults.contains(.disk) && !host.isTainted
            runs[host.index] = Run(
                unsyncedSince: simulation.now, hasLeftColleagues: leavesColleagues(host) && isOnDisk
            )
            lastEvent[host.index] = simulation.now
        case .reduced(let host, .started, _):
            runs[host.index]?.known = host.process?.state.node.instance.start ?? .max
        case .stopped(let host): runs[host.index] = nil
        case .wakes(let host):
            // A sleep too short to trigger a timeout is not a suspend. The daemon can detect the
            // first of two sleeps even with no tick between them.
            let since = lastEvent[host.index] ?? simulation.now
            guard simulation.now - since > Unverified.undetectedSleep, runs[host.index] != nil
            else { return }
            runs[host.index] = Run(unsyncedSince: since, hasLeftColleagues: leavesColleagues(host))
            runs[host.index]?.known = host.process?.state.node.clock.now ?? .max
        case .reduced(let host, let action, _):
            recordEvent(action, host, simulation)
            checkOwnClaims(at: host, simulation)
            if runs[host.index]?.unsyncedSince != nil {
                runs[host.index]?.hint = host.process?.ask { $0.log.digestHint }
            }
        default: return
        }
    }

    private func leavesColleagues(_ host: Host) -> Bool {
        guard let since = connectedSince[host.index].take(), let left = lastEvent[host.index] else {
            return false
        }
        return left - since > .seconds(1)
    }

    private func recordEvent(_ action: Action, _ host: Host, _ simulation: Simulation) {
        lastEvent[host.index] = simulation.now
        if host.process?.state.peers.connectivity != .connected {
            connectedSince[host.index] = nil
        } else if connectedSince[host.index] == nil {
            connectedSince[host.index] = simulation.now
        }
        switch action {
        case .command(_, .claim(let article, let details, _)),
            .command(_, .take(let article, let details, _, _)),
            .command(_, .wait(let article, let details, _)):
            if details.session == nil { runs[host.index]?.confirmed.insert(article) }
        case .datagram(let message, _), .message(_, let message):
            guard var run = runs[host.index], run.unsyncedSince != nil else { return }
            switch action {
            // A reply to a digest, or a handshake that shows that nothing is missing.
            case .message(_, .deltas), .message(_, .hello), .message(_, .digest),
                .message(_, .facts):
                run.unsyncedSince = nil
            default: markSyncedIfEqual(message, &run, host)
            }
            runs[host.index] = run
        default: break
        }
    }

    /// Marks the run as synced if a fresh beacon shows that a peer has the same state.
    private func markSyncedIfEqual(_ message: Message, _ run: inout Run, _ host: Host) {
        let beacons: [Beacon]
        switch message {
        case .beacons(let fresh), .heardBeacons(let fresh, _): beacons = fresh
        default: return
        }
        let own = [run.hint, host.process?.ask { $0.log.digestHint }]
        if beacons.contains(where: { own.contains($0.digestHint) }) { run.unsyncedSince = nil }
    }

    private func checkOwnClaims(at host: Host, _ simulation: Simulation) {
        guard let process = host.process, let run = runs[host.index], host.isHonest,
            run.unsyncedSince != nil
        else { return }
        let state = process.state
        let isAlone = state.peers.connectivity == .alone
        let decidesAlone =
            state.roster.members.count == 1
            || state.facts.voters.current?.configuration.voters == [host.member]
        if decidesAlone { runs[host.index]?.unsyncedSince = nil }
        guard !decidesAlone, !isAlone || run.hasLeftColleagues else { return }
        // order-free: any of them
        let own = state.locking.claims.lockTable.contests.values.compactMap { $0.lock?.claim }.first
        {
            $0.member == host.member && simulation.permits($0.article, $0.id, on: state)
                && !isNew($0, since: run, host) && !(isAlone && run.confirmed.contains($0.article))
        }
        guard let own else { return }
        simulation.fail(
            .unverified, "node \(host.index) shows \(TraceText.name(own)) as held before syncing")
    }

    /// Returns whether the claim was made after the machine woke or the daemon started.
    private func isNew(_ claim: Claim, since run: Run, _ host: Host) -> Bool {
        guard let blind = run.unsyncedSince else { return false }
        if claim.id.lamport > run.known { return true }
        let began = host.clock.time(at: blind).wall.millisecondsSinceEpoch
        return claim.since.millisecondsSinceEpoch >= began
    }

    /// The longest sleep that a daemon can fail to detect.
    private static let undetectedSleep = Delay.milliseconds(5_500)
}
