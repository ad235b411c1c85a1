package import Replication

/// The probes that other members' reports of a crash have started.
struct DownProbes: Hashable, Sendable {
    private struct Probe: Hashable, Sendable {
        let instance: Instance
        let endpoint: Endpoint
        let began: Moment
        var isOpen = true
    }

    private var probes: [MemberID: Probe] = [:]

    /// Returns whether to probe. An instance is probed at most once in `pause`, because every
    /// linked member reports it, and a report may be false or replayed.
    mutating func begin(
        _ member: MemberID, _ instance: Instance, at endpoint: Endpoint, pause: Span, now: Moment
    ) -> Bool {
        if let last = probes[member], last.instance == instance, now - last.began < pause {
            return false
        }
        probes[member] = Probe(instance: instance, endpoint: endpoint, began: now)
        return true
    }

    /// Returns whether this address was probed after the peer's last sign of life.
    func isProbing(_ member: MemberID, _ peer: Peer, at endpoint: Endpoint) -> Bool {
        guard let probe = probes[member] else { return false }
        return probe.isOpen && probe.endpoint == endpoint && probe.instance == peer.instance
            && probe.began >= peer.heard ?? .distantPast
    }

    mutating func conclude(_ member: MemberID) { probes[member]?.isOpen = false }

    mutating func forget(_ member: MemberID) { probes[member] = nil }
}

/// Spreads the news of a crash. Only members with a link to the crashed daemon notice it at once,
/// so they report it. A report is not believed: it stands in for the closed link, and its receiver
/// gathers the other evidence itself.
extension PeerLayer {
    mutating func reportCrash(of other: MemberID, isWitness: Bool, _ out: inout Outbox) {
        // In a large newsroom, a report would cause too many dials at once.
        guard let instance = detector.peers[other]?.instance, !roster.isLarge else { return }
        let report = Message.downReport(other, instance)
        if isWitness { out.add(.multicast(report)) }
        let beyondMulticast = linkTable.greeted().filter { id in
            linkTable.links[id].map { !isReachedByMulticast($0.member) } ?? false
        }
        out.send(report, to: beyondMulticast)
    }

    /// Probes a member that a peer reports as crashed.
    package mutating func probeReported(
        _ other: MemberID, _ instance: Instance, _ out: inout Outbox
    ) {
        guard membership.isActive, !roster.isLarge, let peer = detector.peers[other],
            peer.instance == instance, peer.status != .gone, !linkTable.isLinked(to: other),
            let endpoint = pathTable.receptions[other]?.source
                ?? linkTable.addresses.latestLinks[other],
            let address = linkTable.addresses.addresses[endpoint], address.member == other,
            downProbes.begin(other, instance, at: endpoint, pause: roster.goneAfter, now: moment),
            !address.isDialling
        else { return }
        linkTable.addresses.dialling(endpoint)
        out.add(.dial(endpoint))
    }
}
