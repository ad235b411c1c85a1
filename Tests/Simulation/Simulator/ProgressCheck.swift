internal import Newsroom
internal import Replication

/// Checks two deadlines in a settled newsroom at the end of some runs. With multicast off, a new
/// claim must reach every node within 2 s, and a crashed holder's article must be claimable within
/// 20 s.
struct ProgressCheck {
    let simulation: Simulation
    private let article: ArticleID
    private var random: SplitMix64

    init?(_ simulation: Simulation, seed: UInt64) {
        guard let article = try? ArticleID("progress") else { return nil }
        self.simulation = simulation
        self.article = article
        random = SplitMix64(seed: seed ^ 0x65_7861_6d)
    }

    mutating func run() {
        let hosts = simulation.newsroomHosts
        guard hosts.count >= 3, ProgressCheck.isWhole(hosts),
            let holder = hosts.randomElement(using: &random),
            let recipient = hosts.filter({ $0 !== holder }).randomElement(using: &random)
        else { return }
        simulation.rates.isMulticastOn = false
        simulation.ask(.claim(article, ClaimDetails(), offline: false), holder)
        simulation.run(.seconds(2))
        for host in hosts where claim(of: holder, at: host) == nil {
            fail("node \(host.index) has not seen the claim of node \(holder.index) after 2 s")
        }
        expectHolder(holder, among: hosts)
        simulation.crash(holder)
        simulation.run(ProgressCheck.orphaned)
        simulation.ask(.claim(article, ClaimDetails(), offline: false), recipient)
        simulation.run(.seconds(5))
        expectHolder(recipient, among: hosts.filter { $0 !== holder })
    }

    /// The time until a lock is orphaned: 5 s until the holder is gone plus 15 s of grace. The
    /// margin covers a clock that is 0.1% slow, the relaying of the last beacon, and one tick.
    private static let orphaned = Delay.milliseconds(20_040 + NewsroomLimits.tick.milliseconds)

    /// Returns whether every member is running and is neither tainted nor Byzantine, so that a
    /// majority remains after one crash.
    static func isWhole(_ hosts: [Host]) -> Bool {
        hosts.allSatisfy { host in
            host.process?.state.roster.members.count == hosts.count && !host.isTainted
                && !host.hasMisbehaved
        }
    }

    private func claim(of holder: Host, at host: Host) -> Claim? {
        host.process?.state.locking.claims.lockTable.contests[article]?.contenders[holder.member]?
            .claim
    }

    private func expectHolder(_ holder: Host, among hosts: [Host]) {
        for host in hosts
        where host.process?.state.locking.claims.lock(of: article)?.claim.member != holder.member {
            fail("node \(host.index) does not show node \(holder.index) as the holder in time")
        }
    }

    private func fail(_ what: String) { simulation.fail(.liveness, what) }
}
