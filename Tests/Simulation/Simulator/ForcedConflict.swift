internal import Newsroom
internal import Replication

/// A conflict in which a majority acknowledges Ada while Cy, who is out of reach, claims too. With
/// two members there is no majority, and only the checker of I17 knows the winner.
///
/// Consecutive seeds sweep cuts of 0.2 to 40 s, a cable and Wi-Fi, and 2, 3 and 5 members.
package struct ForcedConflict {
    private static let cuts: [Int64] = [
        200, 500, 1_000, 2_000, 4_000, 7_000, 12_000, 25_000, 40_000,
    ]

    package let cutMilliseconds: Int64
    /// What went wrong; nil if the right editor holds the article, and the other was told.
    package private(set) var fault: String?
    /// The time from the first packet between the two editors until the loser's notice.
    package private(set) var noticeMilliseconds: Int64 = 0

    package init(seed: UInt64) {
        let members = [2, 3, 5][Int(seed % 3)]
        cutMilliseconds = Self.cuts[Int(seed / 6 % UInt64(Self.cuts.count))]
        let simulation = Simulation(Options(seed: seed, faults: .network))
        defer { simulation.end() }
        simulation.watch(with: Run.checkers)
        simulation.hasRouters = true
        if seed.isMultiple(of: 2) {
            simulation.rates.accessPoint = AccessPoint(period: .milliseconds(307), fading: 50)
        }
        simulation.found(members: members)
        simulation.run(.seconds(25))
        guard let article = try? ArticleID("budget") else { return }
        let ada = simulation.hosts[0]
        let cy = simulation.hosts[members - 1]
        let runner = StepRunner(simulation)
        runner.perform(.network(.partition), (0..<(members + 1) / 2).map { .node($0) })
        // Her stamp may be the higher one.
        for _ in 0..<Int.random(in: 0...3, using: &simulation.random) { runner.act(.emit, ada) }
        runner.act(.claim, ada, article)
        let pause = Int64.random(in: 0..<cutMilliseconds, using: &simulation.random)
        simulation.run(.milliseconds(pause))
        runner.act(.claim, cy, article)
        simulation.run(.milliseconds(cutMilliseconds - pause))
        let mustWin = ada.heldClaims.contains(where: \.isEstablished)
        let meeting = Meeting(of: [ada, cy])
        simulation.watch(with: [meeting])
        runner.perform(.network(.heal))
        simulation.run(.seconds(20))
        simulation.observe(.finished)
        if ada.heldClaims.count + cy.heldClaims.count != 1 { fault = "not exactly one holder" }
        if mustWin, ada.heldClaims.isEmpty { fault = "the acknowledged editor lost" }
        fault = simulation.violation?.description ?? fault
        noticeMilliseconds = meeting.delay.microseconds / 1_000
    }
}

/// Measures the time from the first packet between two machines until a notice of loss.
private final class Meeting: Checker {
    private let pair: [Host]
    private var firstPacket: Instant?
    private(set) var delay = Delay.seconds(0)

    init(of pair: [Host]) { self.pair = pair }

    func observe(_ observation: Observation, in simulation: Simulation) {
        func record(_ sender: Endpoint?, to host: Host) {
            let isBetweenThem = pair.allSatisfy { $0 === host || $0.endpoint.host == sender?.host }
            if isBetweenThem, firstPacket == nil { firstPacket = simulation.now }
        }
        switch observation {
        case .reduced(let host, .datagram(_, let sender), _): record(sender, to: host)
        case .reduced(let host, .message(let link, _), _):
            record(host.process?.state.peers.linkTable.links[link]?.endpoint, to: host)
        case .performs(_, .notify(.lost)): delay = simulation.now - (firstPacket ?? simulation.now)
        default: return
        }
    }
}
