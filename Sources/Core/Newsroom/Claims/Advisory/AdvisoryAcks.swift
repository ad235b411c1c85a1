package import Replication

/// An ack of another member's lock. Each run of the holder gets one, because a restarted holder may
/// have forgotten its acks.
struct GivenAck: Hashable {
    let claim: StampID
    let run: Instance
}

/// The acks that this member has received and given under the policy `advisory`.
///
/// Invariant: received acks belong to the current lock of their article, and a free article has no
/// given ack.
package struct AdvisoryAcks: Hashable, Sendable {
    /// One of this member's locks, and the members that have acknowledged it. They include this
    /// member once its own promise is durable.
    private struct AcknowledgedClaim: Hashable {
        let claim: StampID
        var members: Set<MemberID> = []
    }

    private var acknowledged: [ArticleID: AcknowledgedClaim] = [:]
    private var givenAcks: [ArticleID: GivenAck] = [:]
    private var queuedAcks: Set<ArticleID> = []

    func isValid(in table: LockTable) -> Bool {
        let areCurrent = acknowledged.allSatisfy { table.lock(of: $0.key)?.id == $0.value.claim }
        return areCurrent && givenAcks.keys.allSatisfy { table.contests[$0]?.lock != nil }
    }

    /// The members that have acknowledged each of this member's locks.
    package var voters: [ArticleID: Set<MemberID>] { acknowledged.mapValues(\.members) }

    /// Discards the received acks of an article unless they are for this lock.
    mutating func follow(lock: StampID?, of article: ArticleID) {
        if acknowledged[article]?.claim != lock { acknowledged[article] = nil }
    }

    mutating func follow(_ roster: Roster) {
        acknowledged = acknowledged.mapValues {
            AcknowledgedClaim(claim: $0.claim, members: $0.members.filter(roster.includes))
        }
    }

    /// Queues an ack unless it was already sent. Returns true if it starts a new batch.
    mutating func queueAck(_ ack: GivenAck, of article: ArticleID) -> Bool {
        guard givenAcks[article] != ack else { return false }
        let isFirst = queuedAcks.isEmpty
        queuedAcks.insert(article)
        return isFirst
    }

    mutating func recordSentAck(_ ack: GivenAck, of article: ArticleID) { givenAcks[article] = ack }

    /// Empties the ack queue and returns its articles, sorted.
    mutating func takeQueuedAcks() -> [ArticleID] {
        defer { queuedAcks = [] }
        return queuedAcks.sorted()
    }

    mutating func forgetGivenAck(of article: ArticleID) { givenAcks[article] = nil }

    /// Forgets the acks sent for the locks of `holder`, by default only for the unestablished ones.
    /// Forgets all sent acks if `holder` is nil. Returns their articles, sorted.
    mutating func forgetGivenAcks(
        to holder: MemberID?, in table: LockTable, includingEstablished: Bool = false
    ) -> [ArticleID] {
        let articles = givenAcks.filter { article, ack in
            guard let holder else { return true }
            return ack.claim.member == holder
                && (includingEstablished || table.lock(of: article)?.isEstablished == false)
        }.keys.sorted()
        for article in articles { givenAcks[article] = nil }
        return articles
    }

    mutating func count(_ voter: MemberID, for ack: PlainAck) {
        // Mutate in place, because a large newsroom has many acks.
        acknowledged[ack.article, default: AcknowledgedClaim(claim: ack.claim)].members.insert(
            voter)
    }

    /// Returns the members that have acknowledged this member's lock; nil if none has.
    func voters(for claim: Claim) -> Set<MemberID>? {
        acknowledged[claim.article].flatMap { $0.claim == claim.id ? $0.members : nil }
    }
}
