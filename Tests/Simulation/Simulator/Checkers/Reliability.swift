internal import Newsroom

/// Finds the machines of which no rule that rests on dates can be demanded: those that have had a
/// wrong clock, a copied disk, a refused write or a dishonest daemon.
final class Reliability {
    private var unreliable: Set<Int> = []
    /// How far each host's wall clock was ahead of its monotonic one. Only setting it changes that.
    private var settings: [Int64?] = []

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .reduced(let host, .refused, _), .tainted(let host): unreliable.insert(host.index)
        case .reduced(let host, _, _): watchClock(of: host, simulation)
        default: return
        }
    }

    func isExempt(_ host: Host) -> Bool {
        unreliable.contains(host.index) || host.hasMisbehaved || !host.isHonest
    }

    private func watchClock(of host: Host, _ simulation: Simulation) {
        let offset = host.clock.wallOffset
        let setting = host.clock.wallOffset - host.clock.leap
        while settings.count <= host.index { settings.append(nil) }
        let wasSet = setting != settings[host.index] ?? setting
        settings[host.index] = setting
        // At night, all clocks jump together.
        let differs = offset != 0 && simulation.hosts.contains { $0.clock.wallOffset != offset }
        if wasSet || differs { unreliable.insert(host.index) }
    }
}
