internal import Newsroom
internal import Replication

/// I10: memory and queues stay within their limits, and no obsolete state is kept.
final class Caps: Checker {
    /// The digest of each host's facts at the last check.
    private var facts = PerHost<Bytes32>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard case .reduced(let host, let event, _) = observation, let process = host.process
        else { return }
        // No run is long enough to get here legitimately: a higher clock accepted an unbounded jump
        // from one message.
        let reach = LamportStamp(clamping: NewsroomLimits.clockAdvance * 1_000)
        if process.state.node.clock.now > reach {
            simulation.fail(
                .caps, "the clock of node \(host.index) is at \(process.state.node.clock.now.value)"
            )
        }
        if case .tick = event { checkLimits(at: process, of: host, simulation) }
    }

    private func checkLimits(at process: Process, of host: Host, _ simulation: Simulation) {
        func check(_ count: Int, _ cap: Int, _ what: String) {
            if count > cap {
                simulation.fail(.caps, "node \(host.index) keeps \(count) \(what), limit \(cap)")
            }
        }
        check(
            process.state.peers.linkTable.links.count,
            NewsroomLimits.links + NewsroomLimits.strangersLinks, "links")
        check(
            process.state.peers.linkTable.addresses.addresses.count, NewsroomLimits.addresses,
            "addresses"
        )
        check(
            process.state.locking.claims.inbox.notices.count, NewsroomLimits.unseenNotices,
            "notices")
        if exchange(&facts[host.index], with: process.state.facts.digest)
            != process.state.facts.digest
        {
            for (author, count) in factsByAuthor(process) {
                // Redemptions count against their invites.
                let isAdmin = process.state.roster.members[author]?.role != .editor
                let cap = isAdmin ? NewsroomLimits.factsOfAdmin : NewsroomLimits.factsOfEditor
                check(count, cap + NewsroomLimits.rivalRedemptions, "facts of one author")
            }
        }
        // order-free: any of them
        for count in process.ask(Simulation.floodedGiftCounts).values {
            check(count, NewsroomLimits.openGifts, "gifts of one member")
        }
        check(process.state.roster.members.count, NewsroomLimits.members, "members")
        // Above the limit, each claimant's newest promise is still kept.
        // order-free: any of them
        for terms in process.state.locking.claims.promises.byArticle.values
        where terms.count > NewsroomLimits.promisedTerms {
            let claimants = Set(terms.values.map(\.member)).count
            check(terms.count, NewsroomLimits.promisedTerms + claimants, "promises per article")
        }
        for namespace in process.state.log.replica.namespaces.values {  // order-free: any of them
            check(
                namespace.current?.count ?? 0, ReplicationLimits.entriesPerMember,
                "entries of a member")
            check(
                namespace.incoming?.count ?? 0, ReplicationLimits.entriesPerMember,
                "incoming entries of a member")
        }
        check(
            process.state.peers.detector.peers.count, NewsroomLimits.members + 1, "peers")
    }

    private func factsByAuthor(_ process: Process) -> [MemberID: Int] {
        var counts: [MemberID: Int] = [:]
        // order-free: counted
        for fact in process.state.facts.facts.values {
            switch fact.body {
            // Facts about voters have separate quotas.
            case .configuration, .seal, .acceptance: continue
            default: counts[fact.author, default: 0] += 1
            }
        }
        return counts
    }
}
