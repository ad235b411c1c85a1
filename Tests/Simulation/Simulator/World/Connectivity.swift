/// The network paths between machines that are cut. Datagrams and TCP fail independently, as when a
/// switch drops multicast or a firewall drops connections.
struct Connectivity {
    /// Where a firewall is that refuses a machine's dials.
    enum Firewall {
        /// On the machine, like a VPN's kill switch. Its probes cannot be sent either.
        case local
        /// Between the machine and its peers. The gateway still answers.
        case remote
    }

    private var count = 0
    private var datagramsCut: [Bool] = []
    private var streamsCut: [Bool] = []
    private(set) var isAnyCut = false
    /// The routers of the machines that are not in the office.
    private var routers: [Int: String] = [:]
    /// The machines at the second site. Its tunnel carries only TCP, and only to the hub.
    var site: Set<Int> = []
    /// The firewalls that reject all packets of a machine.
    var firewalls: [Int: Firewall] = [:]
    /// When a path was last cut or restored, a machine slept or woke, or a link resumes.
    var lastChange = Instant(microseconds: 0)

    mutating func grow(to count: Int) {
        self.count = count
        heal()
    }

    mutating func heal() {
        isAnyCut = false
        routers = [:]
        firewalls = [:]
        datagramsCut = Array(repeating: false, count: count * count)
        streamsCut = datagramsCut
    }

    /// Cuts the path from one machine to another, in that direction only.
    mutating func cut(from: Int, to: Int, datagrams: Bool = true, streams: Bool = true) {
        isAnyCut = true
        if datagrams { datagramsCut[from * count + to] = true }
        if streams { streamsCut[from * count + to] = true }
    }

    /// Puts a machine behind another router than the office's.
    mutating func move(_ host: Int, behind router: String) { routers[host] = router }

    func router(of host: Int) -> String {
        routers[host] ?? (site.contains(host) ? "site" : "office")
    }

    private func isAcrossTunnel(_ one: Host, _ other: Host) -> Bool {
        !site.isEmpty && site.contains(one.index) != site.contains(other.index)
    }

    mutating func restore(from: Int, to: Int) {
        datagramsCut[from * count + to] = false
        streamsCut[from * count + to] = false
    }

    /// Returns whether all paths have been unchanged for long enough that pending traffic has
    /// arrived.
    func isStable(_ now: Instant) -> Bool { now - lastChange > .seconds(4) }

    func carriesDatagrams(from: Host, to: Host) -> Bool {
        from.isReachable && to.isReachable && !isRejected(from, to) && !isAcrossTunnel(from, to)
            && (!isAnyCut || !datagramsCut[from.index * count + to.index])
    }

    private func isRejected(_ one: Host, _ other: Host) -> Bool {
        !firewalls.isEmpty && (firewalls[one.index] != nil || firewalls[other.index] != nil)
    }

    /// Returns whether TCP works between two machines, which requires both directions.
    func carriesStreams(_ one: Host, _ other: Host) -> Bool {
        guard one.isReachable && other.isReachable && !isRejected(one, other) else { return false }
        if isAcrossTunnel(one, other), one.index != Sites.hub, other.index != Sites.hub {
            return false
        }
        return !isAnyCut
            || !(streamsCut[one.index * count + other.index]
                || streamsCut[other.index * count + one.index])
    }
}
