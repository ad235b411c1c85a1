internal import Newsroom
internal import Replication

/// I10: memory and queues stay within their caps, and nothing is kept that is of no use.
final class Caps: Checker {
    /// The facts that each host was last seen with, by their digest.
    private var facts = PerHost<Bytes32>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard case .reduced(let host, let event, _) = observation, let process = host.process
        else { return }
        // No run is long enough for more; any clock beyond took one word's whole distance.
        let reach = LamportStamp(clamping: NewsroomLimits.clockAdvance * 1_000)
        if process.state.clock.now > reach {
            simulation.fail(
                .caps, "the clock of node \(host.index) is at \(process.state.clock.now.value)")
        }
        if case .tick = event { look(at: process, of: host, simulation) }
    }

    private func look(at process: Process, of host: Host, _ simulation: Simulation) {
        func check(_ count: Int, _ cap: Int, _ what: String) {
            if count > cap {
                simulation.fail(.caps, "node \(host.index) keeps \(count) \(what), over \(cap)")
            }
        }
        check(
            process.state.linkTable.links.count,
            NewsroomLimits.links + NewsroomLimits.strangersLinks, "links")
        check(
            process.state.linkTable.addresses.addresses.count, NewsroomLimits.addresses, "addresses"
        )
        check(process.state.inbox.notices.count, NewsroomLimits.notices, "notices")
        if exchange(&facts[host.index], with: process.state.facts.digest)
            != process.state.facts.digest
        {
            for (author, count) in factsByAuthor(process) {  // order-free: any of them
                // Redemptions count for their invites.
                let isAdmin = process.state.roster.members[author]?.role != .editor
                let cap = isAdmin ? NewsroomLimits.factsOfAdmin : NewsroomLimits.factsOfEditor
                check(count, cap + NewsroomLimits.rivalRedemptions, "facts of one author")
            }
        }
        // order-free: any of them
        for count in process.ask(Simulation.showered).values {
            check(count, NewsroomLimits.openGifts, "gifts of one member")
        }
        check(process.state.roster.members.count, NewsroomLimits.members, "members")
        // Beyond the cap each claimant's newest stays.
        for terms in process.state.lockTable.promises.values  // order-free: any of them
        where terms.count > NewsroomLimits.promisedTerms {
            let claimants = Set(terms.values.map(\.member)).count
            check(terms.count, NewsroomLimits.promisedTerms + claimants, "promises of an article")
        }
        for namespace in process.state.replica.namespaces.values {  // order-free: any of them
            check(
                namespace.current?.count ?? 0, ReplicationLimits.entriesPerMember,
                "entries of a member")
            check(
                namespace.incoming?.count ?? 0, ReplicationLimits.entriesPerMember,
                "incoming entries of a member")
        }
        check(
            process.state.detector.peers.count, NewsroomLimits.members + 1, "peers")
        // order-free: any of them
        for article in process.state.lockTable.acknowledged.keys
        where process.state.lockTable.contests[article]?.lock == nil {
            simulation.fail(
                .caps, "node \(host.index) counts acks of \(article), which is free")
        }
    }

    private func factsByAuthor(_ process: Process) -> [MemberID: Int] {
        var counts: [MemberID: Int] = [:]
        // order-free: counted
        for fact in process.state.facts.facts.values {
            switch fact.body {
            // What is said of who votes has quotas of its own.
            case .configuration, .seal, .acceptance: continue
            default: counts[fact.author, default: 0] += 1
            }
        }
        return counts
    }
}
