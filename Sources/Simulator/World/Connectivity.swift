/// The network paths between machines that are cut. Datagrams and TCP fail independently, as when a
/// switch drops multicast or a firewall drops connections.
struct Connectivity {
    private var count = 0
    private var datagramsCut: [Bool] = []
    private var streamsCut: [Bool] = []
    private(set) var isAnyCut = false
    /// The machines that are behind a home router instead of the office's.
    private var atHome: Set<Int> = []
    /// When a path was last cut or restored, or a machine slept or woke.
    var lastChange = Instant(microseconds: 0)

    mutating func grow(to count: Int) {
        self.count = count
        heal()
    }

    mutating func heal() {
        isAnyCut = false
        atHome = []
        datagramsCut = Array(repeating: false, count: count * count)
        streamsCut = datagramsCut
    }

    /// Cuts the path from one machine to another, in that direction only.
    mutating func cut(from: Int, to: Int, datagrams: Bool = true, streams: Bool = true) {
        isAnyCut = true
        if datagrams { datagramsCut[from * count + to] = true }
        if streams { streamsCut[from * count + to] = true }
    }

    mutating func moveHome(_ host: Int) { atHome.insert(host) }

    func isAtHome(_ host: Int) -> Bool { atHome.contains(host) }

    mutating func restore(from: Int, to: Int) {
        datagramsCut[from * count + to] = false
        streamsCut[from * count + to] = false
    }

    /// Returns whether all paths have been unchanged for long enough that pending traffic has
    /// arrived.
    func isStable(_ now: Instant) -> Bool { now - lastChange > .seconds(4) }

    func carriesDatagrams(from: Host, to: Host) -> Bool {
        from.isReachable && to.isReachable
            && (!isAnyCut || !datagramsCut[from.index * count + to.index])
    }

    /// Returns whether TCP works between two machines, which requires both directions.
    func carriesStreams(_ one: Host, _ other: Host) -> Bool {
        guard one.isReachable && other.isReachable else { return false }
        return !isAnyCut
            || !(streamsCut[one.index * count + other.index]
                || streamsCut[other.index * count + one.index])
    }
}
