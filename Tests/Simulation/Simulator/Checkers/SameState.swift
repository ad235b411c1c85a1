internal import Newsroom
internal import Replication

/// I1: the same entries and facts give the same derived state on every node at any time, and that
/// state matches the oracle's.
///
/// An article's derived state depends on the roster and on each member's newest claim. After every
/// event, the checker looks up each of the node's articles by these inputs. Any node that had the
/// same inputs before, in this daemon run or an earlier one, must have derived the same state.
final class SameState: Checker {
    private var known: [UInt64: UInt64] = [:]
    /// The fingerprint of each node's inputs and derived state at the last check.
    private var fingerprints = PerHost<UInt64>()

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard let host = simulation.changedHost, let process = host.process,
            host.newsroom == simulation.founded.newsroom
        else { return }
        checkIfChanged(at: process, of: host, simulation)
    }

    private func checkIfChanged(
        at process: Process, of host: Host, _ simulation: Simulation
    ) {
        // Most events change neither the inputs nor the derived state.
        let mark = fingerprint(of: process)
        guard exchange(&fingerprints[host.index], with: mark) != mark else { return }
        for article in process.state.locking.claims.lockTable.contests.keys.sorted() {
            check(article, process, host, simulation)
        }
    }

    /// Returns a hash that changes with any namespace's current log and any article's deciding
    /// claim. Keeping copies of the dictionaries instead would force each node to copy them on its
    /// next write.
    private func fingerprint(of process: Process) -> UInt64 {
        var sum: UInt64 = 0
        // order-free: a sum
        for (member, namespace) in process.state.log.replica.namespaces {
            var mixer = Mixer()
            mixer.mix(member.key)
            if let log = namespace.current {
                mixer.mix(log.instance.nonce)
                mixer.mix(log.contiguous.number)
                mixer.mix(log.count)
            }
            sum &+= mixer.value
        }
        // order-free: a sum
        for contest in process.state.locking.claims.lockTable.contests.values {
            sum &+= derived(contest)
        }
        var mixer = Mixer(seed: sum)
        mixer.mix(process.state.facts.rosterDigest)
        mixer.mix(process.state.roster.ended.count)
        if let voters = process.state.facts.voters.current { mixer.mix(voters.id.digest) }
        return mixer.value
    }

    private func derived(_ contest: Contest?) -> UInt64 {
        var mixer = Mixer()
        if let deciding = contest?.deciding {
            mixer.mix(deciding.claim.id.lamport.value)
            mixer.mix(deciding.claim.id.member.key)
            mixer.mix(deciding.claim.isHeld ? 1 : 0)
            mixer.mix(deciding.isEstablished ? 1 : 0)
        }
        return mixer.value
    }

    private func check(
        _ article: ArticleID, _ process: Process, _ host: Host, _ simulation: Simulation
    ) {
        var source = Mixer()
        source.mix(process.state.facts.rosterDigest)
        if let voters = process.state.facts.voters.current { source.mix(voters.id.digest) }
        source.mix(article.text.utf8)
        for member in process.state.roster.orderedIDs {
            let log = process.state.log.replica.namespaces[member]?.current
            if let signature = log?.entries[.claim(article)]?.payload.statement.signature {
                source.mix(signature)
            }
            if case .claim(let claim)? = log?.entries[.claim(article)]?.payload.body {
                source.mix(process.state.roster.ended[claim.id] == nil ? 0 : 1)
            }
        }
        let derived = derived(process.state.locking.claims.lockTable.contests[article])
        if let before = known[source.value] {
            if before != derived {
                simulation.fail(
                    .sameState,
                    "node \(host.index) derives a different \(article) from the same claims")
            }
            return
        }
        known[source.value] = derived
        process.ask { compareWithOracle(article, $0, host, simulation) }
    }

    /// Compares the state derived from new inputs with the oracle's result.
    private func compareWithOracle(
        _ article: ArticleID, _ state: NewsroomState, _ host: Host, _ simulation: Simulation
    ) {
        let claims = state.roster.orderedIDs.compactMap { member -> Claim? in
            let entry = state.log.replica.entry(member, .claim(article))
            return if case .claim(let claim)? = entry?.payload.body { claim } else { nil }
        }
        let oracle = Oracle(
            policy: state.roster.genesis?.policy ?? .advisory, members: state.roster.orderedIDs,
            voters: state.facts.voters.decided)
        var expected = oracle.deciding(claims)
        if let claim = expected, state.roster.ended[claim.id] != nil {
            expected?.status = .released
        }
        let deciding = state.locking.claims.lockTable.contests[article]?.deciding
        guard
            deciding?.claim.id != expected?.id || deciding?.claim.isHeld != expected?.isHeld
                || deciding?.isEstablished != expected.map(oracle.isEstablished)
        else { return }
        let found = deciding.map { TraceText.name($0.claim) } ?? "unclaimed"
        let says = expected.map(TraceText.name) ?? "unclaimed"
        simulation.fail(
            .oracle,
            "node \(host.index) derives \(found) for \(article), but the oracle \(says); claims: "
                + claims.map(TraceText.name).joined(separator: ", "))
    }
}
