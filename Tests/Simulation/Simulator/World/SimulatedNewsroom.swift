package import Newsroom
internal import Replication

/// The daemons of an office, for a simulation of the programs that use them. Machines are numbered
/// from zero.
package final class SimulatedNewsroom: Checker {
    private let simulation: Simulation
    private var replies: [[RequestID: (Reply, NewsroomState) -> Void]]
    /// For each machine, a number that rises whenever its daemon's state may have changed.
    package private(set) var changes: [Int]
    /// Receives what each daemon announces. It runs inside a dispatch, and must not send commands.
    package var onAnnouncement: (Int, Announcement, NewsroomState) -> Void = { _, _, _ in }

    /// Starts the daemons, and runs until they have met.
    package init(seed: UInt64, members: Int, policy: LockPolicy) {
        simulation = Simulation(Options(seed: seed, policy: policy, faults: .none))
        replies = Array(repeating: [:], count: members)
        changes = Array(repeating: 0, count: members)
        simulation.hasRouters = true
        simulation.watch(with: [self])
        simulation.found(members: members, inviting: members)
        simulation.run(.seconds(12))
    }

    /// Breaks the reference cycles, and drops what is still scheduled.
    package func end() {
        replies = []
        onAnnouncement = { _, _, _ in }
        simulation.end()
    }

    /// The time since the start.
    package var now: Duration { .microseconds(simulation.now.microseconds) }
    /// The time since 1970.
    package var wallTime: Duration { .milliseconds(HostClock.epoch) + now }

    package func later(_ delay: Duration, _ work: @escaping () -> Void) {
        simulation.later(.microseconds(Int64(delay / .microseconds(1))), work)
    }

    package func run(_ time: Duration) {
        simulation.run(.microseconds(Int64(time / .microseconds(1))))
    }

    package func isRunning(_ machine: Int) -> Bool { simulation.hosts[machine].process != nil }

    /// Nil while the machine's daemon does not run.
    package func state(of machine: Int) -> NewsroomState? {
        simulation.hosts[machine].process?.state
    }

    /// Sends a command. `reply` runs inside a dispatch, and never if the daemon ends first.
    package func send(
        _ command: Command, to machine: Int, reply: @escaping (Reply, NewsroomState) -> Void
    ) {
        let host = simulation.hosts[machine]
        guard let request = host.process?.nextRequest() else { return }
        replies[machine][request] = reply
        simulation.dispatch(.command(request, command), to: host)
    }

    package func disconnect(_ session: SessionID, on machine: Int) {
        simulation.dispatch(.sessionClosed(session), to: simulation.hosts[machine])
    }

    package func start(_ machine: Int) { simulation.start(simulation.hosts[machine]) }

    package func crash(_ machine: Int) { simulation.crash(simulation.hosts[machine]) }

    package func stop(_ machine: Int) { simulation.stop(simulation.hosts[machine]) }

    package func setLid(of machine: Int, isClosed: Bool) {
        let host = simulation.hosts[machine]
        guard isClosed else { return simulation.wake(host) }
        simulation.announceSleep(host)
        simulation.sleep(host)
    }

    /// Puts these machines on networks of their own, and all others in the office.
    package func setAtHome(_ machines: [Int]) {
        simulation.connectivity.heal()
        for machine in machines {
            simulation.connectivity.move(machine, behind: "home-\(machine)")
            simulation.isolate(simulation.hosts[machine])
        }
        simulation.connectivityChanged()
    }

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .reduced(let host, _, _): changes[host.index] += 1
        case .stopped(let host): replies[host.index] = [:]
        case .performs(let host, .answer(let request, let reply)):
            guard let state = host.process?.state else { return }
            replies[host.index].removeValue(forKey: request)?(reply, state)
        case .performs(let host, .notify(let announcement)):
            guard let state = host.process?.state else { return }
            onAnnouncement(host.index, announcement, state)
        default: return
        }
    }
}
