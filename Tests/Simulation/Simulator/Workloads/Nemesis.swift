internal import Newsroom
internal import Replication

/// Injects a random fault every few seconds.
final class Nemesis {
    private let runner: StepRunner
    private var random: SplitMix64
    private let pause: Int64
    private var faults: [(Nemesis) -> () -> Void] = []
    private let sites: Sites?

    private var simulation: Simulation { runner.simulation }

    init(_ runner: StepRunner, seed: UInt64, sites: Sites?) {
        self.runner = runner
        self.sites = sites
        random = SplitMix64(seed: seed ^ 0x6e65_6d65)
        // Whether a machine may save shows only after a fault has lasted for about ten seconds.
        pause = sites == nil ? [500, 2_000, 6_000].randomElement(using: &random) ?? 2_000 : 8_000
        let kinds = simulation.options.faults
        guard sites == nil else {
            if kinds.contains(.network) {
                faults += [Nemesis.cutDesk, Nemesis.muteDesk, Nemesis.heal, Nemesis.heal]
            }
            if kinds.contains(.process) {
                faults += [
                    Nemesis.stopHub, Nemesis.stop, Nemesis.stop, Nemesis.crash, Nemesis.cutPower,
                    Nemesis.sleep, Nemesis.restart, Nemesis.restart, Nemesis.restart,
                ]
            }
            return
        }
        if kinds.contains(.network) {
            faults += [
                Nemesis.partition, Nemesis.partition, Nemesis.cutRandomPaths, Nemesis.isolate,
                Nemesis.dropMulticast, Nemesis.dropStreams, Nemesis.swizzle, Nemesis.heal,
                Nemesis.heal, Nemesis.replay, Nemesis.replay, Nemesis.reset,
                Nemesis.toggleMulticast, Nemesis.reject, Nemesis.shareHotspot,
            ]
        }
        if kinds.contains(.process) {
            faults += [
                Nemesis.crash, Nemesis.crash, Nemesis.stop, Nemesis.cutPower, Nemesis.restart,
                Nemesis.restart, Nemesis.restart, Nemesis.sleep, Nemesis.sleepAll,
                Nemesis.setWallClock, Nemesis.dock,
            ]
        }
        if kinds.contains(.disk) { faults += [Nemesis.fillDisk] }
        if kinds.contains(.byzantine) {
            faults += [Nemesis.garbage, Nemesis.garbage, Nemesis.forge]
        }
        // Copied disks and liars exempt a run from many invariants. Unless they were asked for by
        // name, four seeds in five have none.
        guard kinds != .all || Int.random(in: 0..<5, using: &random) == 0 else { return }
        if kinds.contains(.identity) {
            faults += [Nemesis.restoreDisk, Nemesis.restoreDisk, Nemesis.duplicate]
        }
        if kinds.contains(.byzantine) { faults += [Nemesis.corrupt] }
    }

    func begin() {
        guard !faults.isEmpty else { return }
        runner.later(.random(in: 1...(2 * pause), using: &random), self) {
            if let fault = $0.faults.randomElement(using: &$0.random) { fault($0)() }
            $0.begin()
        }
    }

    /// Stops injecting faults, and runs the recovery.
    func end() {
        let isOff = simulation.options.knowsAddresses && Int.random(in: 0..<3, using: &random) == 0
        runner.perform(.setup(.recover), [.flag(.off, if: isOff)])
    }

    private var someHost: Host {
        simulation.hosts[Int.random(in: 0..<simulation.hosts.count, using: &random)]
    }

    private func perform(_ verb: Step.Machine, _ host: Host, _ word: Step.Word? = nil) {
        runner.perform(.machine(verb), [.host(host), word])
    }

    // MARK: Network

    /// Every path from one machine to another.
    private var paths: [(from: Int, to: Int)] {
        simulation.hosts.indices.flatMap { from in
            simulation.hosts.indices.filter { $0 != from }.map { (from, $0) }
        }
    }

    private func partition() {
        let sides = simulation.hosts.map { _ in Int.random(in: 0...2, using: &random) }
        let named = (1...2).map { side in
            sides.indices.filter { sides[$0] == side }.map(Step.Word.node)
        }
        runner.perform(.network(.partition), named[0] + [.flag(.divider)] + named[1])
    }

    /// Cuts random paths, which creates one-way and non-transitive connectivity.
    private func cutRandomPaths() {
        var words: [Step.Word] = [.flag(.only)]
        for (from, to) in paths where Int.random(in: 0..<3, using: &random) == 0 {
            words.append(.path(from, to))
            if Bool.random(using: &random) { words.append(.path(to, from)) }
        }
        runner.perform(.network(.cut), words)
    }

    /// Isolates a machine. Half of the time it moves to another network and detects the change.
    private func isolate() {
        let isCarried = simulation.now.microseconds % 2 == 0
        runner.perform(.network(isCarried ? .relocate : .isolate), [.host(someHost)])
    }

    private func shareHotspot() {
        runner.perform(.network(.hotspot), [.host(someHost), .host(someHost)])
    }

    private func reject() {
        let host = someHost
        let kind = Int.random(in: 0..<4, using: &random)
        runner.perform(
            .network(.reject),
            [.host(host), .flag(.remote, if: kind == 0), .flag(.silent, if: kind == 1)])
    }

    /// Cuts the tunnel to Ada's desk, or its cable.
    private func cutDesk() {
        runner.perform(.network(.partition), (sites?.desk ?? []).map(Step.Word.node))
    }

    /// Loses all that Ada's desk sends to the other machines, while it still hears them.
    private func muteDesk() {
        let desk = sites?.desk ?? []
        let outgoing = paths.filter { desk.contains($0.from) && !desk.contains($0.to) }
        runner.perform(.network(.cut), [.flag(.only)] + outgoing.map { .path($0, $1) })
    }

    private func dropMulticast() { cutSome(.datagrams) }

    private func dropStreams() { cutSome(.streams) }

    private func cutSome(_ kind: Step.Flag) {
        let cut = paths.filter { _ in Bool.random(using: &random) }
        runner.perform(.network(.cut), [.flag(kind)] + cut.map { .path($0, $1) })
    }

    /// Cuts all paths one by one, then restores them in a different order (FoundationDB's swizzle).
    private func swizzle() {
        var paths = paths
        let step = Int64.random(in: 5...200, using: &random)
        let phases: [(Int64, Step.Network)] = [
            (0, .cut), (step * Int64(paths.count) + 1_000, .restore),
        ]
        for (pause, verb) in phases {
            paths.shuffle(using: &random)
            for (place, path) in paths.enumerated() {
                runner.later(pause + step * Int64(place), self) {
                    $0.runner.perform(.network(verb), [.path(path.from, path.to)])
                }
            }
        }
    }

    private func heal() { runner.perform(.network(.heal)) }

    private func replay() { runner.perform(.network(.replay), [], using: &random) }

    /// Drops one side of a connection, possibly without notifying the other side.
    private func reset() {
        let host = someHost
        guard let process = host.process, host.isRunning,
            let link = process.ends.keys.sorted().randomElement(using: &random),
            let (connection, side) = process.ends[link]
        else { return }
        runner.perform(
            .network(.drop),
            [
                .host(host), .host(connection[side.other].host),
                .flag(.silent, if: Bool.random(using: &random)),
            ])
    }

    private func toggleMulticast() {
        runner.perform(.network(.multicast), [.flag(.off, if: simulation.rates.isMulticastOn)])
    }

    // MARK: Machines

    private func crash() { perform(.crash, someHost) }

    private func stop() { perform(.stop, someHost) }

    private func stopHub() { perform(.stop, simulation.hosts[Sites.hub]) }

    private func cutPower() { perform(.unplug, someHost) }

    private func restart() {
        let off = simulation.hosts.filter {
            $0.process == nil && simulation.isOwn($0) && $0.runs > 0
        }
        if let host = off.randomElement(using: &random) { switchOn(.start, host) }
    }

    private func dock() { perform(.dock, someHost) }

    /// Wakes or starts a machine. Half of the time its network is late.
    private func switchOn(_ verb: Step.Machine, _ host: Host, _ word: Step.Word? = nil) {
        let late: [Step.Word?] = [
            .value(.late, .random(in: 1...10_000, using: &random)),
            .flag(.moved, if: Int.random(in: 0..<4, using: &random) == 0),
        ]
        runner.perform(
            .machine(verb), [.host(host), word] + (Bool.random(using: &random) ? late : []))
    }

    private func sleep() {
        let host = someHost
        guard host.isRunning else { return }
        perform(.sleep, host, .flag(.announced, if: Bool.random(using: &random)))
        let seconds: Int64 = [1, 4, 7, 30, 60].randomElement(using: &random) ?? 1
        // By the machine's own clocks, the sleep can be much longer.
        let days: Int64 = [0, 0, 0, 1, 6, 8, 30].randomElement(using: &random) ?? 0
        runner.later(seconds * 1_000, self) { $0.switchOn(.wake, host, .value(.days, days)) }
    }

    /// Suspends every machine for between a night and a month.
    private func sleepAll() {
        // Two absences of six days make a tombstone older than the horizon.
        let days: Int64 = [1, 3, 6, 6, 8, 30].randomElement(using: &random) ?? 1
        for host in simulation.hosts.filter(\.isRunning) {
            perform(.sleep, host)
            runner.later(.random(in: 1_000...8_000, using: &random), self) {
                $0.switchOn(.wake, host, .value(.days, days))
            }
        }
    }

    private func setWallClock() {
        let host = someHost
        let hour: Int64 = 3_600_000
        let offsets: [Int64] = [hour, -hour, 87_600 * hour, -HostClock.epoch, 0]
        perform(.clock, host, .value(.by, offsets.randomElement(using: &random) ?? 0))
    }

    // MARK: Disks and keys

    private func fillDisk() {
        runner.perform(.setup(.rates), [.value(.diskRefusals, 1_000)])
        let pause = Int64.random(in: 500...15_000, using: &random)
        if Bool.random(using: &random) {
            // Restart one machine while the disks are still full.
            let host = someHost
            runner.later(pause / 3, self) {
                guard $0.simulation.isOwn(host), host.process != nil else { return }
                $0.perform(.crash, host)
                $0.perform(.start, host)
            }
        }
        runner.later(pause, self) { $0.runner.perform(.setup(.rates), [.value(.diskRefusals, 0)]) }
    }

    private func restoreDisk() {
        let host = someHost
        guard simulation.isOwn(host), host.runs > 0 else { return }
        perform(runner.backups[host.index] == nil ? .backup : .rollback, host)
    }

    private func duplicate() {
        let host = someHost
        if simulation.isOwn(host) { perform(.clone, host) }
    }

    // MARK: Members

    /// Makes a member Byzantine, unless another already is.
    private func corrupt() {
        let host = someHost
        guard simulation.isOwn(host), simulation.hosts.allSatisfy(\.isHonest) else { return }
        runner.perform(.machine(.corrupt), [.host(host)], using: &random)
    }

    private func forge() { runner.perform(.machine(.forge), [.host(someHost)], using: &random) }

    private func garbage() {
        runner.perform(.machine(.garbage), [.host(someHost), .host(someHost)], using: &random)
    }
}
