internal import Newsroom
internal import Replication

// The steps that change the network or a machine.
extension StepRunner {
    func changeNetwork(
        _ verb: Step.Network, _ step: Step, _ hosts: [Host], using random: inout SplitMix64
    ) {
        switch verb {
        case .heal, .partition, .cut, .restore:
            changePaths(verb, step)
            simulation.connectivityChanged()
        case .isolate: for host in hosts { simulation.isolate(host) }
        case .relocate: for host in hosts { simulation.carryHome(host) }
        case .site: simulation.moveToSite(hosts)
        case .hotspot: simulation.carry(hosts, to: "hotspot")
        case .reject:
            for host in hosts {
                simulation.reject(
                    host, at: step.has(.remote) ? .remote : .local, resets: !step.has(.silent))
            }
        case .multicast: simulation.rates.isMulticastOn = !step.has(.off)
        case .replay: replayPackets(using: &random)
        case .drop:
            guard let host = hosts.first, host.isRunning, let ends = host.process?.ends else {
                return
            }
            let link = ends.keys.sorted().first { link in
                ends[link].map { $0.connection[$0.side.other].host === hosts.last } ?? false
            }
            if let link { simulation.lose(link, of: host, isSilent: step.has(.silent)) }
        }
    }

    private func changePaths(_ verb: Step.Network, _ step: Step) {
        let hosts = simulation.hosts.indices
        if verb == .heal || verb == .partition || step.has(.only) { simulation.connectivity.heal() }
        if verb == .partition {
            // The machines that the step does not name form one more side.
            let named = step.words.split(separator: .flag(.divider))
            let sides = hosts.map { host in named.firstIndex { $0.contains(.node(host)) } }
            for from in hosts {
                for to in hosts where sides[from] != sides[to] {
                    simulation.connectivity.cut(from: from, to: to)
                }
            }
        }
        for case .path(let from, let to) in step.words where max(from, to) < hosts.count {
            if verb == .restore {
                simulation.connectivity.restore(from: from, to: to)
            } else {
                simulation.connectivity.cut(
                    from: from, to: to, datagrams: !step.has(.streams),
                    streams: !step.has(.datagrams))
            }
        }
    }

    /// Replays recorded packets of any age to every machine.
    private func replayPackets(using random: inout SplitMix64) {
        for _ in 0..<Int.random(in: 1...20, using: &random) {
            guard let packet = simulation.sample.packets.randomElement(using: &random) else {
                return
            }
            for host in simulation.hosts {
                simulation.deliver(packet.bytes, from: packet.from, to: host)
            }
        }
    }

    func change(
        _ host: Host, _ verb: Step.Machine, _ step: Step, _ hosts: [Host],
        using random: inout SplitMix64
    ) {
        if let delay = step[.late] {
            simulation.delayNetwork(
                of: host, by: .milliseconds(max(0, delay)), withNewAddress: step.has(.moved))
        }
        switch verb {
        case .dock: simulation.toggleDock(of: host)
        case .login: host.machine = hosts.last?.machine ?? host.machine
        case .start: simulation.start(host)
        case .stop: simulation.stop(host)
        case .crash: simulation.crash(host)
        case .unplug: simulation.cutPower(host)
        case .sleep:
            if step.has(.announced) { simulation.announceSleep(host) }
            simulation.sleep(host)
        case .wake: simulation.wake(host, leap: (step[.days] ?? 0) * 86_400_000)
        case .clock: host.clock.wallOffset = step[.by] ?? 0
        case .backup: backups[host.index] = host.disk
        case .rollback:
            guard let copy = backups[host.index] else { return }
            simulation.crash(host)
            simulation.taint(host)
            host.disk = copy
            simulation.start(host)
        case .clone: duplicate(host)
        case .corrupt: simulation.corrupt(host, using: &random)
        case .forge: simulation.forge(from: host, using: &random)
        case .garbage: simulation.sendGarbage(from: host, to: hosts.last ?? host, using: &random)
        }
    }

    /// Copies a disk, including its key, to a new machine.
    private func duplicate(_ host: Host) {
        guard host.runs > 0, simulation.hosts.count < SimulatorLimits.hosts else { return }
        let duplicate = simulation.addHost(
            identity: host.identity, newsroom: host.newsroom, disk: host.disk,
            signatures: simulation.options.signatures)
        simulation.taint(host)
        simulation.taint(duplicate)
        simulation.start(duplicate)
    }
}

extension Simulation {
    /// Marks a key's hosts as unable to guarantee their promises, because a disk was restored or
    /// duplicated.
    func taint(_ host: Host) {
        for other in hosts where other.member == host.member { other.isTainted = true }
        observe(.tainted(host))
    }

    /// Returns whether a machine belongs to the newsroom under test, and not to a foreign one.
    func isOwn(_ host: Host) -> Bool { host.newsroom == founded.newsroom }
}
