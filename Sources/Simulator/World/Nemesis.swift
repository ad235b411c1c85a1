internal import Newsroom
internal import Replication

/// Injects a random fault every few seconds.
final class Nemesis {
    private unowned let simulation: Simulation
    private var random: SplitMix64
    private let pause: Int64
    private var isActive = true
    private var copies: [Int: Disk] = [:]
    private var steps: [(Nemesis) -> () -> Void] = []

    init(_ simulation: Simulation, seed: UInt64) {
        self.simulation = simulation
        random = SplitMix64(seed: seed ^ 0x6e65_6d65)
        pause = [500, 2_000, 6_000].randomElement(using: &random) ?? 2_000
        let faults = simulation.options.faults
        if faults.contains(.network) {
            steps += [
                Nemesis.partition, Nemesis.partition, Nemesis.cutRandomPaths, Nemesis.isolate,
                Nemesis.dropMulticast, Nemesis.dropStreams, Nemesis.swizzle, Nemesis.heal,
                Nemesis.heal, Nemesis.replay, Nemesis.replay, Nemesis.reset,
                Nemesis.toggleMulticast,
            ]
        }
        if faults.contains(.process) {
            steps += [
                Nemesis.crash, Nemesis.crash, Nemesis.stop, Nemesis.cutPower, Nemesis.restart,
                Nemesis.restart, Nemesis.restart, Nemesis.sleep, Nemesis.sleepAll,
                Nemesis.setWallClock,
            ]
        }
        if faults.contains(.disk) { steps += [Nemesis.fillDisk] }
        if faults.contains(.identity) {
            steps += [Nemesis.restoreDisk, Nemesis.restoreDisk, Nemesis.clone]
        }
        if faults.contains(.byzantine) {
            steps += [Nemesis.corrupt, Nemesis.garbage, Nemesis.garbage, Nemesis.forge]
        }
    }

    func begin() {
        guard !steps.isEmpty else { return }
        later(.random(in: 1...(2 * pause), using: &random)) {
            if let step = $0.steps.randomElement(using: &$0.random) { step($0)() }
            $0.begin()
        }
    }

    /// Runs `act` after `milliseconds`, unless the faults have stopped by then.
    private func later(_ milliseconds: Int64, _ act: @escaping (Nemesis) -> Void) {
        simulation.later(.milliseconds(milliseconds)) { [weak self] in
            if let self, isActive { act(self) }
        }
    }

    /// Stops injecting faults, repairs what can be repaired, and starts every member's machine,
    /// including clones.
    func end() {
        isActive = false
        simulation.rates = .calm
        // Without multicast, nodes can only find peers whose addresses they know.
        simulation.rates.isMulticastOn =
            !simulation.options.knowsAddresses || Int.random(in: 0..<3, using: &random) > 0
        simulation.connectivity.heal()
        for host in simulation.hosts where host.isAsleep { simulation.wake(host) }
        for host in simulation.hosts {
            host.misconduct = nil
            if !isMember(host) { simulation.crash(host) }
        }
        for host in simulation.hosts where isMember(host) {
            // Restart a daemon that was in the middle of stopping.
            let isStopping = host.process?.state.isStopping ?? false
            if host.hasMisbehaved || isStopping { simulation.crash(host) }
            simulation.start(host)
        }
        simulation.connectivityChanged()
    }

    /// Whether any machines share a key.
    var hasClones: Bool { simulation.hosts.contains(where: isClone) }

    /// Stops all but the first machine of each key, as an admin would after the warning.
    func removeClones() {
        for host in simulation.hosts where isClone(host) { simulation.crash(host) }
    }

    private func isMember(_ host: Host) -> Bool { host.newsroom == simulation.founded.newsroom }

    private func isClone(_ host: Host) -> Bool {
        simulation.hosts.contains { $0.index < host.index && $0.member == host.member }
    }

    private var someHost: Host {
        simulation.hosts[Int.random(in: 0..<simulation.hosts.count, using: &random)]
    }

    private func note(_ what: @autoclosure () -> String) {
        simulation.trace.note(simulation.now, nil, what())
    }

    // MARK: Network

    private func partition() {
        let sides = simulation.hosts.map { _ in Int.random(in: 0...2, using: &random) }
        note("partition \(sides)")
        simulation.connectivity.heal()
        for from in sides.indices {
            for to in sides.indices where sides[from] != sides[to] {
                simulation.connectivity.cut(from: from, to: to)
            }
        }
        simulation.connectivityChanged()
    }

    /// Cuts random paths, which creates one-way and non-transitive connectivity.
    private func cutRandomPaths() {
        note("cut random paths")
        simulation.connectivity.heal()
        for from in simulation.hosts.indices {
            for to in simulation.hosts.indices
            where from != to && Int.random(in: 0..<3, using: &random) == 0 {
                simulation.connectivity.cut(from: from, to: to)
                if Bool.random(using: &random) { simulation.connectivity.cut(from: to, to: from) }
            }
        }
        simulation.connectivityChanged()
    }

    /// Isolates a machine. Half of the time it moves to another network and detects the change.
    private func isolate() {
        let host = someHost
        let isCarried = simulation.now.microseconds % 2 == 0
        note("\(isCarried ? "relocate" : "isolate") node \(host.index)")
        if isCarried { simulation.carryHome(host) } else { simulation.isolate(host) }
    }

    private func dropMulticast() {
        note("multicast is dropped between some nodes")
        cutSome(datagrams: true, streams: false)
    }

    private func dropStreams() {
        note("connections are dropped between some nodes")
        cutSome(datagrams: false, streams: true)
    }

    private func cutSome(datagrams: Bool, streams: Bool) {
        for from in simulation.hosts.indices {
            for to in simulation.hosts.indices where from != to && Bool.random(using: &random) {
                simulation.connectivity.cut(
                    from: from, to: to, datagrams: datagrams, streams: streams)
            }
        }
        simulation.connectivityChanged()
    }

    /// Cuts all paths one by one, then restores them in a different order (FoundationDB's swizzle).
    private func swizzle() {
        note("swizzle")
        var ways = simulation.hosts.indices.flatMap { from in
            simulation.hosts.indices.filter { $0 != from }.map { (from, $0) }
        }
        let step = Int64.random(in: 5...200, using: &random)
        for (pause, isCut) in [(0, true), (step * Int64(ways.count) + 1_000, false)] {
            ways.shuffle(using: &random)
            for (place, way) in ways.enumerated() {
                later(pause + step * Int64(place)) { nemesis in
                    if isCut {
                        nemesis.simulation.connectivity.cut(from: way.0, to: way.1)
                    } else {
                        nemesis.simulation.connectivity.restore(from: way.0, to: way.1)
                    }
                    nemesis.simulation.connectivityChanged()
                }
            }
        }
    }

    private func heal() {
        note("heal")
        simulation.connectivity.heal()
        simulation.connectivityChanged()
    }

    /// Replays recorded packets of any age to every machine.
    private func replay() {
        for _ in 0..<Int.random(in: 1...20, using: &random) {
            guard let packet = simulation.sample.packets.randomElement(using: &random) else {
                return
            }
            for host in simulation.hosts {
                simulation.deliver(packet.bytes, from: packet.from, to: host)
            }
        }
        note("replay")
    }

    /// Drops one side of a connection, possibly without notifying the other side.
    private func reset() {
        let host = someHost
        guard let process = host.process, host.isRunning,
            let link = process.ends.keys.sorted().randomElement(using: &random)
        else { return }
        note("node \(host.index) loses link \(link.number)")
        simulation.lose(link, of: host, isSilent: Bool.random(using: &random))
    }

    private func toggleMulticast() {
        simulation.rates.isMulticastOn.toggle()
        note("multicast \(simulation.rates.isMulticastOn)")
    }

    // MARK: Machines

    private func crash() { simulation.crash(someHost) }

    private func stop() { simulation.stop(someHost) }

    private func cutPower() { simulation.cutPower(someHost) }

    private func restart() {
        let off = simulation.hosts.filter { $0.process == nil && isMember($0) && $0.runs > 0 }
        if let host = off.randomElement(using: &random) { simulation.start(host) }
    }

    private func sleep() {
        let host = someHost
        guard host.isRunning else { return }
        if Bool.random(using: &random) { simulation.announceSleep(host) }
        simulation.sleep(host)
        let seconds = [1, 4, 7, 30, 60].randomElement(using: &random) ?? 1
        // By the machine's own clocks, the sleep can be much longer.
        let days = [0, 0, 0, 1, 6, 8, 30].randomElement(using: &random) ?? 0
        later(Int64(seconds) * 1_000) {
            $0.simulation.wake(host, leap: Int64(days) * 86_400_000)
        }
    }

    /// Suspends every machine for between a night and a month.
    private func sleepAll() {
        // Two absences of six days make a tombstone older than the horizon.
        let days = [1, 3, 6, 6, 8, 30].randomElement(using: &random) ?? 1
        let hosts = simulation.hosts.filter(\.isRunning)
        for host in hosts { simulation.sleep(host) }
        for host in hosts {
            later(.random(in: 1_000...8_000, using: &random)) {
                $0.simulation.wake(host, leap: Int64(days) * 86_400_000)
            }
        }
    }

    private func setWallClock() {
        let host = someHost
        let hour: Int64 = 3_600_000
        let offsets: [Int64] = [hour, -hour, 87_600 * hour, -HostClock.epoch, 0]
        let offset = offsets.randomElement(using: &random) ?? 0
        note("node \(host.index) sets its wall clock by \(offset) ms")
        host.clock.wallOffset = offset
    }

    // MARK: Disks and keys

    private func fillDisk() {
        note("disks are full")
        simulation.rates.diskRefusals = 1_000
        let pause = Int64.random(in: 500...15_000, using: &random)
        if Bool.random(using: &random) {
            // Restart one machine while the disks are still full.
            let host = someHost
            later(pause / 3) {
                guard $0.isMember(host), host.process != nil else { return }
                $0.simulation.crash(host)
                $0.simulation.start(host)
            }
        }
        later(pause) { $0.simulation.rates.diskRefusals = 0 }
    }

    private func restoreDisk() {
        let host = someHost
        guard isMember(host), host.runs > 0 else { return }
        guard let copy = copies[host.index] else {
            copies[host.index] = host.disk
            return note("the disk of node \(host.index) is copied")
        }
        note("an old disk of node \(host.index) is restored")
        simulation.crash(host)
        simulation.taint(host)
        host.disk = copy
        simulation.start(host)
    }

    /// Copies a disk, including its key, to a new machine.
    private func clone() {
        let host = someHost
        guard isMember(host), host.runs > 0, simulation.hosts.count < SimulatorLimits.hosts else {
            return
        }
        let twin = simulation.addHost(
            identity: host.identity, newsroom: host.newsroom, disk: host.disk,
            signatures: simulation.options.signatures)
        note("node \(host.index) is cloned as node \(twin.index)")
        simulation.taint(host)
        simulation.taint(twin)
        simulation.start(twin)
    }

    // MARK: Members

    /// Makes a member Byzantine, unless another already is.
    private func corrupt() {
        let bad = simulation.hosts.filter { !$0.isHonest }.count
        let host = someHost
        guard isMember(host), host.isHonest, bad == 0 else { return }
        note("node \(host.index) becomes Byzantine")
        simulation.corrupt(host, using: &random)
    }

    private func forge() { simulation.forge(from: someHost, using: &random) }

    private func garbage() {
        simulation.sendGarbage(from: someHost, to: someHost, using: &random)
    }
}

extension Simulation {
    /// Marks a key's hosts as unable to guarantee their promises, because a disk was restored or
    /// cloned.
    func taint(_ host: Host) {
        for other in hosts where other.member == host.member { other.isTainted = true }
        observe(.tainted(host))
    }
}
