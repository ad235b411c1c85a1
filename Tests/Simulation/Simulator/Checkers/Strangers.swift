internal import Newsroom
internal import Replication
internal import Wire

/// I6: a foreign or removed key changes nothing, and no member impersonates another.
final class Strangers: Checker {
    func observe(_ observation: Observation, in simulation: Simulation) {
        if case .finished = observation { checkKeys(simulation) }
        guard let host = simulation.changedHost, let process = host.process else { return }
        if case .reduced(_, let event, _) = observation,
            simulation.options.faults.contains(.byzantine)
        {
            for entry in event.receivedMessage?.carriedEntries ?? [] {
                process.ask { verify(entry, $0, host, simulation) }
            }
        }
        checkNonMembers(at: process, of: host, simulation)
    }

    private func checkNonMembers(at process: Process, of host: Host, _ simulation: Simulation) {
        // A node that joined with an invite from an admin that it does not know yet is missing from
        // its own roster.
        func isStranger(_ member: MemberID) -> Bool {
            !process.state.roster.includes(member) && member != host.member
        }
        // order-free: any of them
        if let stranger = process.state.log.replica.namespaces.keys.first(where: isStranger) {
            simulation.fail(
                .strangers,
                "node \(host.index) keeps entries of non-member \(TraceText.short(stranger))")
        }
        // order-free: any of them
        if let peer = process.state.peers.detector.peers.keys.first(where: {
            !process.state.roster.includes($0) && process.state.peers[$0]?.status == .here
        }) {
            simulation.fail(
                .strangers, "node \(host.index) shows \(TraceText.short(peer)) as here")
        }
        // A removed node keeps its links to former peers, so that it can learn of the removal.
        // order-free: any of them
        let stranger = process.state.peers.linkTable.links.values.first {
            isStranger($0.member) && $0.isGreeted && !$0.isEnding
        }
        if let link = stranger, !process.state.membership.isOutsider {
            simulation.fail(
                .strangers,
                "node \(host.index) has a link to non-member \(TraceText.short(link.member))")
        }
        // order-free: any of them
        for voters in process.state.locking.claims.advisoryAcks.voters.values {
            let voter = voters.first { !process.state.roster.includes($0) }
            if let voter {
                simulation.fail(
                    .strangers,
                    "node \(host.index) counts an ack from non-member \(TraceText.short(voter))")
            }
        }
        guard host.newsroom != simulation.founded.newsroom else { return }
        if process.state.roster.orderedIDs.contains(where: {
            simulation.founded.identities.map(\.member).contains($0)
        }) {
            simulation.fail(.strangers, "the two newsrooms have a member in common")
        }
    }

    /// Checks that no removed machine has a newsroom key that was sealed only to others after its
    /// removal.
    private func checkKeys(_ simulation: Simulation) {
        let rotations = simulation.newsroomHosts.compactMap {
            $0.process?.state.facts.keyRotation?.rotation
        }
        for host in simulation.hosts where simulation.isRemoved(host) && !host.isTainted {
            let boot = host.disk.boot(member: host.member, newsroom: host.newsroom)
            guard let key = host.process?.state.membership.keyring.newsroomKey ?? boot.newsroomKey
            else {
                continue
            }
            for rotation in rotations
            where rotation.box(for: host.member) == nil && rotation.commitment == key.commitment {
                simulation.fail(
                    .strangers,
                    "node \(host.index) was removed but has the key of generation \(key.generation)"
                )
            }
        }
    }

    /// Checks that an accepted entry was signed by its author, independently of the node's
    /// verifier.
    private func verify(
        _ entry: NewsroomEntry, _ state: NewsroomState, _ host: Host, _ simulation: Simulation
    ) {
        guard simulation.options.signatures == .keyedHash,
            state.log.replica.entry(entry.member, entry.key) == entry
        else { return }
        let statement = entry.payload.statement
        let signature = KeyedHash().signature(over: statement.content, by: entry.member)
        if signature != statement.signature {
            simulation.fail(
                .strangers,
                "node \(host.index) accepted version \(entry.version.number) of "
                    + "\(TraceText.short(entry.member)), who did not sign it")
        }
    }
}
