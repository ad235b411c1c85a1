internal import Newsroom
internal import Replication

/// Ordinary days in a small office. Editors arrive one by one, close their laptops for lunch,
/// log out or shut down, work from home, and take days off. At night everything is off.
///
/// A day lasts 100 simulated seconds. At night all clocks jump forward.
final class SimulatedOffice {
    private let simulation: Simulation
    private var random: SplitMix64
    private var editors: [OfficeEditor] = []
    private var atHome: Set<Int> = []
    /// The machine that receives packets but whose own packets are all dropped, if any.
    private var unheard: Int?
    /// The days off that each editor has left.
    private var daysOff: [Int] = []

    private(set) var store = ArticleStore(articles: 0)
    /// The machines that never return.
    private(set) var gone: Set<Int> = []
    /// The machine that has no editor, and never restarts.
    var alwaysOn: Host?

    private static let day = 100.0

    init(_ simulation: Simulation) {
        self.simulation = simulation
        random = SplitMix64(seed: simulation.options.seed ^ 0x7765_656b)
    }

    func playWeek() {
        open(members: simulation.options.nodes ?? Int.random(in: 2...5, using: &random))
        for _ in 0..<5 {
            pass(days: 1)
            workDay()
        }
        passNight()
        gather(includingHolidays: true)
        simulation.observe(.settled)
        close()
        pass(days: 2)
        finish()
        HistoryCheck(simulation: simulation).run()
    }

    func open(members count: Int) {
        simulation.hasRouters = true
        simulation.rates.loss = [0, 20].randomElement(using: &random) ?? 0
        // Everybody joined in the office, so every machine knows its network.
        simulation.found(members: count, inviting: count)
        if simulation.options.seed % 11 < 4 { simulation.hosts.last?.machine = 0 }
        simulation.run(.seconds(12))
        // Daemons on one machine do not make its network known, so their users have trusted it.
        for host in simulation.hosts where simulation.hosts.allSatisfy({ $0.machine == 0 }) {
            guard let network = simulation.network(of: host) else { continue }
            simulation.ask(.setNetwork(network, isKnown: true), host)
        }
        store = ArticleStore(articles: Int.random(in: 2...4, using: &random))
        simulation.hosts.forEach(hire)
        close()
    }

    func hire(_ host: Host) {
        editors.append(OfficeEditor(simulation, host: host, store: store, seed: random.next()))
        daysOff.append(0)
    }

    /// Switches a machine off for good.
    func lose(_ host: Host) {
        gone.insert(host.index)
        simulation.cutPower(host)
    }

    func workDay() {
        planDay()
        simulation.run(.seconds(Self.day))
    }

    /// Switches the machines on, while no editor works.
    func gather(includingHolidays: Bool) {
        for host in simulation.hosts where !gone.contains(host.index) {
            if includingHolidays || daysOff[host.index] == 0 { switchOn(host) }
        }
        simulation.run(.seconds(10))
    }

    func close() {
        for editor in editors where editor.host.isRunning && editor.host !== alwaysOn {
            leave(editor)
        }
        simulation.run(.seconds(1))
    }

    func finish() {
        gather(includingHolidays: true)
        simulation.observe(.converged)
        simulation.run(.seconds(20))
        simulation.observe(.finished)
    }

    /// Lets all clocks jump. For the machine that is always on, each jump stays within the horizon.
    func pass(days: Int) {
        for rest in stride(from: days, to: 0, by: -6) {
            pass(seconds: Double(min(rest, 6)) * 86_400 - Self.day)
        }
    }

    /// Lets all clocks jump to the next morning, when the evening's actions have not expired yet.
    func passNight() { pass(seconds: 16 * 3_600) }

    private func pass(seconds: Double) {
        if let alwaysOn { simulation.sleep(alwaysOn) }
        for host in simulation.hosts {
            host.clock.leap += Int64(seconds * 1_000)
            host.clock.wallOffset += Int64(seconds * 1_000)
        }
        if let alwaysOn {
            simulation.wake(alwaysOn)
            simulation.run(.milliseconds(300))
        }
        atHome = []
        rewire()
    }

    private func planDay() {
        let lunch = time(in: 42...50)
        for (index, editor) in editors.enumerated()
        where !gone.contains(index) && editor.host !== alwaysOn {
            if daysOff[index] == 0 && happens(0.15) {
                daysOff[index] = Int.random(in: 1...3, using: &random)
            }
            guard daysOff[index] == 0 else {
                daysOff[index] -= 1
                continue
            }
            at(time(in: 0...35)) { $0.arrive(editor) }
            if happens(0.6) {
                // Colleagues often go together.
                let start = happens(0.6) ? lunch : time(in: 40...50)
                at(start) { $0.closeLid(editor) }
                at(start + time(in: 2...22)) { $0.arrive(editor) }
            } else if happens(0.2) {
                at(time(in: 40...60)) { $0.restart(editor) }
            }
            let evening = time(in: 73...98)
            at(evening) { $0.leave(editor) }
            if evening < 85 && happens(0.5) {
                at(evening + 2) { $0.workAtHome(editor) }
                at(98) { $0.leave(editor) }
            }
        }
        guard happens(0.15) else { return }
        let host = Int.random(in: editors.indices, using: &random)
        let start = time(in: 10...50)
        at(start) { $0.silence(host) }
        at(start + 30) { $0.silence(nil) }
    }

    // MARK: People

    private func arrive(_ editor: OfficeEditor) {
        if happens(0.5) {
            let delay = Delay.milliseconds(Int64(time(in: 0...10_000)))
            simulation.delayNetwork(of: editor.host, by: delay, withNewAddress: happens(0.25))
        }
        if happens(0.3) { at(time(in: 5...25)) { $0.simulation.toggleDock(of: editor.host) } }
        switchOn(editor.host)
        editor.sitDown(inOffice: true)
    }

    private func workAtHome(_ editor: OfficeEditor) {
        atHome.insert(editor.host.index)
        rewire()
        switchOn(editor.host)
        editor.sitDown(inOffice: false)
    }

    private func switchOn(_ host: Host) {
        if host.isAsleep { simulation.wake(host) } else { simulation.start(host) }
        simulation.connectivityChanged()
    }

    private func closeLid(_ editor: OfficeEditor) {
        editor.standUp()
        simulation.announceSleep(editor.host)
        at(0.1) { $0.simulation.sleep(editor.host) }
    }

    private func restart(_ editor: OfficeEditor) {
        editor.standUp()
        simulation.stop(editor.host)
        at(time(in: 1...4)) { $0.arrive(editor) }
    }

    /// Closes the lid, logs out, or shuts down.
    private func leave(_ editor: OfficeEditor) {
        guard happens(0.6) else { return closeLid(editor) }
        editor.standUp()
        simulation.stop(editor.host)
        if happens(0.5) { at(0.2) { _ in editor.host.isOn = false } }
    }

    // MARK: The network

    private func silence(_ host: Int?) {
        unheard = host
        simulation.trace.record(simulation.now, host, host == nil ? "unmuted all" : "is muted")
        // Failed dials are repeated after a pause, so the office needs a moment to recover.
        let healthy = host == nil ? simulation.now + .seconds(5) : nil
        for editor in editors { editor.healthyFrom = healthy }
        rewire()
    }

    private func rewire() {
        simulation.connectivity.heal()
        for from in editors.indices {
            if atHome.contains(from) { simulation.connectivity.move(from, behind: "home-\(from)") }
            for to in editors.indices
            where from != to && (from == unheard || atHome.contains(from) || atHome.contains(to)) {
                simulation.connectivity.cut(from: from, to: to)
            }
        }
        simulation.connectivityChanged()
    }

    // MARK: Scheduling and randomness

    private func at(_ seconds: Double, _ act: @escaping (SimulatedOffice) -> Void) {
        simulation.later(.milliseconds(Int64(seconds * 1_000))) { [weak self] in
            if let self { act(self) }
        }
    }

    private func time(in range: ClosedRange<Double>) -> Double {
        Double.random(in: range, using: &random)
    }

    private func happens(_ chance: Double) -> Bool { time(in: 0...1) < chance }
}
