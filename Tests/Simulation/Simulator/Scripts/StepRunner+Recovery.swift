internal import Newsroom
internal import Replication

// The last step of every script: the faults stop, and the newsroom must recover in time.
extension StepRunner {
    func recover(hasMulticast: Bool) {
        let options = simulation.options
        // Without multicast, nodes can only find peers whose addresses they know.
        repair(hasMulticast: hasMulticast || !options.knowsAddresses)
        separateDuplicates()
        // A take-over that waits for a yield still changes a lock.
        if options.hasWriters { simulation.run(.seconds(6)) }
        // A lease that ends still changes a lock.
        if options.hasAgents { simulation.run(.milliseconds(AgentWorkload.longestLease)) }
        simulation.waitForClocks()
        // Claims of closed sessions are released after ten seconds, and must then propagate.
        simulation.run(.seconds(options.hasSessions ? 8 : 5))
        simulation.recoverVoters()
        simulation.run(.seconds(5))
        // State lost through a restored or duplicated disk cannot be expected to converge this
        // soon.
        if !simulation.isExempt(from: .liveness) { simulation.observe(.converged) }
        simulation.run(.seconds(25))
        simulation.observe(.finished)
        for host in simulation.hosts {
            for claim in host.heldClaims { holders[claim.article, default: []].append(host.index) }
        }
        if options.hasHistory { HistoryCheck(simulation: simulation).run() }
        if options.hasAgents, simulation.violation == nil {
            AskCheck(simulation, seed: options.seed)?.run()
        }
        if options.seed % 4 == 0, simulation.violation == nil {
            var check = ProgressCheck(simulation, seed: options.seed)
            check?.run()
        }
        if options.seed % 2 == 1, simulation.violation == nil {
            MorningCheck(simulation, seed: options.seed)?.run()
        }
    }

    /// Closes all programs, repairs what can be repaired, and starts every member's machine,
    /// including duplicates.
    private func repair(hasMulticast: Bool) {
        let open = connections.keys.sorted { ($0.host, $0.number) < ($1.host, $1.number) }
        open.forEach(close)
        simulation.rates = .calm
        simulation.rates.isMulticastOn = hasMulticast
        simulation.connectivity.site = []
        simulation.connectivity.heal()
        for host in simulation.hosts where host.isAsleep { simulation.wake(host) }
        for host in simulation.hosts {
            host.misconduct = nil
            simulation.connectNetwork(of: host)
            if !simulation.isOwn(host) { simulation.crash(host) }
        }
        for host in simulation.hosts where simulation.isOwn(host) {
            // Restart a daemon that was in the middle of stopping.
            let isStopping = host.process?.state.node.isStopping ?? false
            if host.hasMisbehaved || isStopping { simulation.crash(host) }
            simulation.start(host)
            // Configured names now resolve to the new addresses.
            if simulation.options.knowsAddresses,
                simulation.hosts.contains(where: { $0.connections > 0 })
            {
                let others = simulation.hosts.filter { $0 !== host }.map(\.endpoint)
                simulation.dispatch(.peersConfigured(others), to: host)
            }
        }
        simulation.connectivityChanged()
    }

    /// Lets machines that share a key detect each other. Then stops all but the first of each key,
    /// as an admin would after the warning.
    private func separateDuplicates() {
        let duplicates = simulation.hosts.filter { host in
            simulation.hosts.contains { $0.index < host.index && $0.member == host.member }
        }
        guard !duplicates.isEmpty else { return }
        // With three copies, the second takes over the identity 20 s after the first has gone.
        let meetingTime = Delay.seconds(25)
        simulation.run(meetingTime)
        let hasMulticast = simulation.rates.isMulticastOn
        if !hasMulticast, hasCopiedNewsroom {
            // A known limit: copies that share no colleague find each other only by multicast.
            // See Troubleshooting.md, Two machines run with one key.
            simulation.rates.isMulticastOn = true
            simulation.run(meetingTime)
        }
        simulation.observe(.clonesMet)
        simulation.run(.seconds(15))
        duplicates.forEach(simulation.crash)
        simulation.rates.isMulticastOn = hasMulticast
        // The remaining machine resumes 20 s later.
        simulation.run(.seconds(20))
    }

    /// Whether two groups of machines have no link between them, and each has every member's key.
    /// Neither group misses anybody, so neither dials the other.
    private var hasCopiedNewsroom: Bool {
        let hosts = simulation.newsroomHosts
        guard let first = hosts.first else { return false }
        let group = linkedGroup(of: first)
        let inside = hosts.filter { group.contains($0.index) }
        let outside = hosts.filter { !group.contains($0.index) }
        return Set(inside.map(\.member)) == Set(outside.map(\.member))
    }

    /// Returns the indices of the hosts that `first` reaches over links, including its own.
    private func linkedGroup(of first: Host) -> Set<Int> {
        var group: Set<Int> = []
        var unvisited = [first]
        while let host = unvisited.popLast() {
            guard group.insert(host.index).inserted, let process = host.process else { continue }
            // order-free: builds a set
            unvisited += process.ends.values.map { $0.connection[$0.side.other].host }
        }
        return group
    }
}
