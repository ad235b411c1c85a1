internal import Newsroom
internal import Replication

/// The layout of a run with sites: an office with a hub and two editors, and Ada's desk.
///
/// The desk is in the office or at a second site. Beside Ada's machine, it may have a laptop with
/// her name, and a neighbour: a second login, a machine that she links later, or a colleague.
struct Sites {
    static let members = 6
    static let hub = 1
    static let ada = 2
    static let laptop = 3
    private static let neighbour = 4

    /// The machines on Ada's desk.
    private(set) var desk = [Self.ada]

    /// Draws a layout, and performs its steps.
    init(_ runner: StepRunner, using random: inout SplitMix64) {
        let pair: [Step.Word] = [.node(Self.neighbour), .node(Self.ada)]
        if Bool.random(using: &random) { desk.append(Self.laptop) }
        let kind = Int.random(in: 0..<4, using: &random)
        if kind > 0 { desk.append(Self.neighbour) }
        if kind == 1 { runner.perform(.machine(.login), pair) }
        if kind == 2 {
            runner.later(.random(in: 2_000...20_000, using: &random), runner) {
                $0.perform(.member(.link), pair)
                $0.perform(.member(.link), pair.reversed())
            }
        }
        if Bool.random(using: &random) { runner.perform(.network(.site), desk.map(Step.Word.node)) }
    }
}

extension Simulation {
    /// Puts machines at the second site, and gives them the hub's address for their next start.
    func moveToSite(_ group: [Host]) {
        guard hosts.indices.contains(Sites.hub) else { return }
        for host in group where host.index != Sites.hub {
            connectivity.site.insert(host.index)
            host.configuredPeers = [hosts[Sites.hub].endpoint]
        }
        connectivityChanged()
    }
}
