package import Replication

/// The acks that were recently relayed. A relay does not confirm delivery, and loses an ack when a
/// link on its path closes, as one of two simultaneous dials does. So each ack is repeated once,
/// and the acks of claims that stay unestablished are repeated for a limited time.
struct AckRetries: Hashable, Sendable {
    private var deadlines: [MemberID: Moment] = [:]
    private var next = Moment.never
    /// When to send the single repetition of each article's ack.
    private var repetitions: [ArticleID: Moment] = [:]

    mutating func begin(for claimant: MemberID, of article: ArticleID, at now: Moment) {
        repetitions[article] = now + NewsroomLimits.ackRetryPause
        deadlines[claimant] = now + NewsroomLimits.ackRetriesLast
        next = min(next, now + NewsroomLimits.ackRetryPause)
    }

    /// Returns the claimants whose acks are due again, sorted.
    mutating func takeDue(at now: Moment) -> [MemberID] {
        guard now >= next else { return [] }
        deadlines = deadlines.filter { $0.value >= now }
        next = deadlines.isEmpty ? .never : now + NewsroomLimits.ackRetryPause
        return deadlines.keys.sorted()
    }

    /// Returns the articles whose single repetition is due, sorted.
    mutating func takeRepetitions(at now: Moment) -> [ArticleID] {
        let due = repetitions.filter { $0.value <= now }.keys.sorted()
        for article in due { repetitions[article] = nil }
        return due
    }
}

/// Routes `advisory` acks to a claimant that neither a link nor multicast reaches, such as one
/// behind a hub. Each hop sends them back along the path on which the claimant's beacons arrive.
extension ClaimLayer {
    /// Counts the relayed acks of this member's claims, and forwards the others.
    ///
    /// - Parameter hops: the number of links that the acks may cross, including the last one.
    package mutating func receive(
        relayed acks: [PlainAck], by voter: MemberID, hops: Int, on source: LinkID,
        _ out: inout Outbox
    ) {
        guard roster.includes(voter), voter != member else { return node.drop(.notAMember) }
        guard !needsMajority else { return node.drop(.strayAck) }
        count(acks, by: voter, &out)
        for claimant in Set(acks.map(\.claim.member)).sorted() where claimant != member {
            guard hops > 1, roster.includes(claimant) else {
                node.drop(.strayAck)
                continue
            }
            let own = acks.filter { $0.claim.member == claimant }
            let direct = peers.linkTable.direct(to: claimant)
            if direct == nil && peers.isReachedByMulticast(claimant) {
                out.add(.multicast(.plainAcks(own, by: voter)))
            } else if let link = direct ?? peers.nextHop(towards: claimant, except: source) {
                out.send(.relayedAcks(own, by: voter, hops: hops - 1), to: [link])
            }
        }
    }

    /// Repeats the relayed acks that are due. See ``AckRetries``.
    mutating func retryRelayedAcks(_ out: inout Outbox) {
        for article in ackRetries.takeRepetitions(at: moment) {
            advisoryAcks.forgetGivenAck(of: article)
            queueAck(of: article, &out)
        }
        for claimant in ackRetries.takeDue(at: moment) {
            for article in advisoryAcks.forgetGivenAcks(to: claimant, in: lockTable) {
                queueAck(of: article, &out)
            }
        }
    }

    /// Repeats all acks for a member that is heard again through a relay. Those sent while it was
    /// out of reach were lost.
    package mutating func acknowledgeReturn(of claimant: MemberID, _ out: inout Outbox) {
        guard !needsMajority, peers.needsRelay(to: claimant) else { return }
        for article in advisoryAcks.forgetGivenAcks(
            to: claimant, in: lockTable, includingEstablished: true)
        {
            queueAck(of: article, &out)
        }
    }
}
