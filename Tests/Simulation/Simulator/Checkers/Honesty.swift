internal import Newsroom
internal import Replication

/// I5: no honest node signs two entries with the same instance and version, reuses a stamp, breaks
/// a promise, or acts on a promise that is not yet on its disk.
///
/// A machine whose disk was restored or duplicated has lost its promises, so only the first rule
/// applies to it.
final class Honesty: Checker {
    private struct Write: Hashable {
        let member: MemberID
        let instance: Instance
        let version: Version
    }

    private struct Promise: Hashable {
        let member: MemberID
        let article: ArticleID
        let term: Term
    }

    private var writes: [Write: UInt64] = [:]
    private var claims: [StampID: UInt64] = [:]
    private var promises: [Promise: StampID] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .performs(let host, .multicast(let message)) where !host.hasMisbehaved,
            .performs(let host, .send(let message, _)) where !host.hasMisbehaved:
            checkMessage(message, host, simulation)
        case .reduced(let host, .written(_, let records), _) where !host.hasMisbehaved:
            for case .promise(let article, let term, let claim) in records
            where isByzantineClaim(claim, simulation) {
                acked(claim, article, term, host, simulation)
            }
        default: return
        }
    }

    /// Returns whether the claim's author has misbehaved and may have given one id to several
    /// claims. A plain ack has no term, so for such claims the checker uses the promises on disk
    /// instead.
    private func isByzantineClaim(_ claim: StampID, _ simulation: Simulation) -> Bool {
        simulation.hosts.contains { $0.member == claim.member && $0.hasMisbehaved }
    }

    private func checkMessage(_ message: Message, _ host: Host, _ simulation: Simulation) {
        switch message {
        case .entries(let entries):
            for entry in entries { wrote(entry, host, simulation) }
        case .deltas(let deltas):
            for delta in deltas where delta.member == host.member {
                for entry in delta.entries { wrote(entry, host, simulation) }
            }
        case .plainAcks(let acks, host.member), .relayedAcks(let acks, host.member, _):
            for ack in acks where !isByzantineClaim(ack.claim, simulation) {
                // A node only acknowledges claims that it knows.
                let contest = host.process?.state.locking.claims.lockTable.contests[ack.article]
                let claim = contest?.contenders[ack.claim.member]?.claim
                guard let claim, claim.id == ack.claim else { continue }
                // Two machines with one key may have given this id to claims of different terms.
                let isCloned = simulation.hosts.contains {
                    $0.member == claim.member && $0.isTainted
                }
                let promised = isCloned ? host.disk.promisedTerm(of: claim) : nil
                acked(ack.claim, ack.article, promised ?? claim.term, host, simulation)
            }
        case .acks(let acks):
            for ack in acks where ack.member == host.member {
                acked(ack.claim, ack.article, ack.term, host, simulation)
            }
        default: return
        }
    }

    private func wrote(
        _ entry: NewsroomEntry, _ host: Host, _ simulation: Simulation
    ) {
        guard entry.member == host.member else { return }
        let write = Write(
            member: entry.member, instance: entry.instance, version: entry.version)
        let content = Mixer().mixing(entry.payload.statement.content)
        if let before = writes.updateValue(content, forKey: write) {
            if before == content { return }
            simulation.fail(
                .honesty, "node \(host.index) wrote version \(entry.version.number) twice")
        }
        guard case .claim(let claim) = entry.payload.body else { return }
        for ack in claim.certificate?.acks ?? [] where ack.member == host.member {
            acked(ack.claim, ack.article, ack.term, host, simulation)
        }
        var meaning = Mixer()
        meaning.mix(claim.article.text.utf8)
        meaning.mix(claim.term.number)
        for named in claim.supersedes { meaning.mix(named.lamport.value) }
        if let before = claims.updateValue(meaning.value, forKey: claim.id),
            before != meaning.value, !host.isTainted
        {
            simulation.fail(
                .honesty, "node \(host.index) gave the id \(TraceText.name(claim.id)) to two claims"
            )
        }
    }

    private func acked(
        _ claim: StampID, _ article: ArticleID, _ term: Term, _ host: Host,
        _ simulation: Simulation
    ) {
        guard !host.isTainted else { return }
        let promise = Promise(member: host.member, article: article, term: term)
        var first = promises.updateValue(claim, forKey: promise)
        // Under `advisory`, a promise to a removed member is void.
        if simulation.options.policy == .advisory, let promised = first, promised != claim,
            host.process?.state.roster.includes(promised.member) == false
        {
            first = nil
        }
        let before = first ?? claim
        if before != claim {
            simulation.fail(
                .honesty,
                "node \(host.index) acked \(TraceText.name(before)) and "
                    + "\(TraceText.name(claim)) in one term")
        }
        // Claims that share an id across many terms evict each other's promises from the disk. A
        // promise that was on disk at the first ack may have been pruned since.
        if !isByzantineClaim(claim, simulation) && first == nil
            && !host.disk.keeps(article, term, claim)
        {
            simulation.fail(
                .honesty,
                "node \(host.index) acked \(TraceText.name(claim)) before writing the promise")
        }
    }
}
