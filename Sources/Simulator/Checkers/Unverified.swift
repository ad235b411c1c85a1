internal import Newsroom
internal import Replication

/// I8: no node shows "held by me" while it hears nobody, or after a suspend or a restart before it
/// heard what happened meanwhile, without saying unverified.
final class Unverified: Checker {
    private struct Run {
        /// The last word from anybody.
        var heard: Instant
        /// When the machine fell asleep or the daemon started, until a link has brought news.
        var blindSince: Instant?
        /// When it began to look.
        var awake: Instant
        /// The network changed since anybody was heard: nobody is known to be gone any more.
        var isElsewhere = false
        /// The highest stamp of what the run began with: what it claims itself is above.
        var known = LamportStamp.max
        /// The hash of all that it held after its last event. What it hears is compared with that:
        /// by the end of the action it may have written something more.
        var hint: UInt64?
    }

    private var runs = PerHost<Run>()
    private var lastEvent = PerHost<Instant>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, _):
            runs[host.index] = Run(
                heard: simulation.now, blindSince: simulation.now, awake: simulation.now)
            lastEvent[host.index] = simulation.now
        case .reduced(let host, .started, _):
            runs[host.index]?.known = host.process?.state.instance.start ?? .max
        case .stopped(let host): runs[host.index] = nil
        case .wakes(let host):
            // A nap that nobody's timeouts notice is no suspend. Between two of them the daemon may
            // have had no tick, and yet noticed the first one.
            let since = lastEvent[host.index] ?? simulation.now
            if simulation.now - since > Unverified.nap {
                runs[host.index]?.blindSince = since
                runs[host.index]?.awake = simulation.now
                runs[host.index]?.known = host.process?.state.clock.now ?? .max
            }
        case .reduced(let host, let event, _):
            hear(event, host, simulation)
            look(at: host, simulation)
            if runs[host.index]?.blindSince != nil {
                runs[host.index]?.hint = host.process?.ask { $0.digestHint }
            }
        default: return
        }
    }

    private func hear(_ event: Event, _ host: Host, _ simulation: Simulation) {
        lastEvent[host.index] = simulation.now
        switch event {
        case .networkChanged: runs[host.index]?.isElsewhere = true
        case .datagram(let message, _), .message(_, let message):
            guard var run = runs[host.index] else { return }
            run.heard = simulation.now
            run.isElsewhere = false
            switch event {
            // An answer to a digest, or a greeting that shows that nothing is missing.
            case .message(_, .deltas), .message(_, .hello), .message(_, .digest),
                .message(_, .facts):
                run.blindSince = nil
            default: seeEqual(message, &run, host)
            }
            runs[host.index] = run
        default: break
        }
    }

    /// A fresh beacon of somebody who holds what this node holds.
    private func seeEqual(_ message: Message, _ run: inout Run, _ host: Host) {
        guard run.blindSince != nil else { return }
        let beacons: [Beacon]
        switch message {
        case .beacons(let fresh), .heardBeacons(let fresh, _): beacons = fresh
        default: return
        }
        let own = [run.hint, host.process?.ask { $0.digestHint }]
        if beacons.contains(where: { own.contains($0.digestHint) }) { run.blindSince = nil }
    }

    private func look(at host: Host, _ simulation: Simulation) {
        guard let process = host.process, let run = runs[host.index], host.isHonest,
            run.blindSince != nil || simulation.now - run.heard > Unverified.patience
        else { return }
        let state = process.state
        // order-free: any of them
        let own = state.lockTable.contests.values.compactMap { $0.lock?.claim }.first {
            $0.member == host.member && simulation.permits($0.article, $0.id, on: state)
                && !isNew($0, since: run, host)
        }
        guard let own else { return }
        // Whoever is known not to run, as one who said goodbye, is not waited for.
        let others = state.roster.orderedIDs.filter {
            $0 != host.member && (run.isElsewhere || state.detector.peers[$0]?.isDown != true)
        }
        guard !others.isEmpty else {
            // Alone for so long, it has nobody to ask.
            if simulation.now - run.awake > Unverified.alone { runs[host.index]?.blindSince = nil }
            return
        }
        if simulation.now - run.heard > Unverified.patience {
            simulation.fail(
                .unverified,
                "node \(host.index) hears nobody and shows \(TraceText.name(own)) as held")
        }
        if run.blindSince != nil {
            simulation.fail(
                .unverified,
                "node \(host.index) was away and shows \(TraceText.name(own)) as held")
        }
    }

    /// A claim that was made after the machine woke up or the daemon started is not of the past.
    private func isNew(_ claim: Claim, since run: Run, _ host: Host) -> Bool {
        guard let blind = run.blindSince else { return false }
        if claim.id.lamport > run.known { return true }
        let began = host.clock.time(at: blind).wall.millisecondsSinceEpoch
        return claim.since.millisecondsSinceEpoch >= began
    }

    /// The five seconds after which a member is gone, a tick, and drift.
    private static let patience = Delay.milliseconds(5_800)
    private static let alone = Delay.milliseconds(14_900)
    /// Longer than this a machine does not sleep unnoticed.
    private static let nap = Delay.milliseconds(5_500)
}
