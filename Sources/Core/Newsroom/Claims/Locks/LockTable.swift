public import Replication

/// The claims that this node knows for every article, and its promises.
public struct LockTable: Hashable, Sendable {
    /// The claims in the replica, by article.
    public private(set) var contests: [ArticleID: Contest] = [:]
    /// The articles of ``contests``.
    package private(set) var lookalikes = LookalikeIndex()
    /// The articles whose claim is not released, by claimant.
    private var held: [MemberID: Set<ArticleID>] = [:]
    /// Those of them whose claim is marked as made while cut off.
    private(set) var cutOff: [MemberID: Set<ArticleID>] = [:]
    /// The claims that this member has promised, by article and term.
    public private(set) var promises: [ArticleID: [Term: StampID]] = [:]
    /// The number of promises per claimant.
    private var promisesTo: [MemberID: Int] = [:]
    /// The members that have acknowledged this member's locks, by article (`advisory` policy).
    public private(set) var acknowledged: [ArticleID: AcknowledgedClaim] = [:]
    /// The other members' locks that this member has acknowledged (`advisory` policy).
    private var givenAcks: [ArticleID: GivenAck] = [:]
    /// The articles with a queued ack.
    private var queuedAcks: Set<ArticleID> = []
    /// The acks received for pending claims, by article and claimant (`quorum` policy).
    public private(set) var pendingTallies: [ArticleID: [MemberID: AckTally]] = [:]
    /// The retry state of this member's pending claims (`quorum` policy).
    public private(set) var attempts: [ArticleID: ClaimAttempt] = [:]
    /// The highest stamp or term of any claim that this member has forgotten.
    package private(set) var forgotten = LamportStamp.zero
    private(set) var retentionPolicy = RetentionPolicy()
    /// When this member released each claim, for collection after the horizon.
    private(set) var releases: [ArticleID: Moment] = [:]
    private(set) var lastCollection: Moment?
    /// Locks that are missing from their holder's new run.
    package private(set) var vanished: [ArticleID: VanishedLock] = [:]

    package mutating func restore(_ boot: Boot) {
        (promises, forgotten) = (boot.promises, boot.forgotten)
        // order-free: counts
        for claim in promises.values.flatMap(\.values) { promisesTo[claim.member, default: 0] += 1 }
    }

    /// Returns whether the quota allows another promise to a member.
    func hasRoom(forPromiseTo member: MemberID) -> Bool {
        promisesTo[member] ?? 0 < NewsroomLimits.promisesPerClaimant
    }

    package func lock(of article: ArticleID) -> Claim? { contests[article]?.lock?.claim }

    package func claim(of article: ArticleID, by member: MemberID) -> Claim? {
        contests[article]?.contenders[member]?.claim
    }

    /// Returns the articles of a member's held claims, whether or not those claims decide.
    package func articles(claimedBy member: MemberID) -> Set<ArticleID> { held[member] ?? [] }

    mutating func set(
        _ member: MemberID, to contender: Contender?, for article: ArticleID, under rules: LockRules
    ) {
        if contender?.claim.isHeld == true {
            held[member, default: []].insert(article)
        } else {
            held[member]?.remove(article)
            if held[member]?.isEmpty == true { held[member] = nil }
        }
        if contender?.claim.isHeld == true, contender?.claim.wasCutOff == true {
            cutOff[member, default: []].insert(article)
        } else if cutOff[member]?.remove(article) != nil, cutOff[member]?.isEmpty == true {
            cutOff[member] = nil
        }
        if contests[article] == nil { lookalikes.insert(article) }
        contests[article, default: Contest()].set(member, to: contender, under: rules)
        if contests[article]?.contenders.isEmpty == true {
            contests[article] = nil
            lookalikes.remove(article)
        }
        if contests[article]?.lock == nil { givenAcks[article] = nil }
    }

    /// Records whether another member's lock has vanished after a change to the article's claims.
    mutating func track(_ lock: Claim?, of article: ArticleID, at moment: Moment) {
        if contests[article]?.lock != nil {
            vanished[article] = nil
        } else if let known = vanished[article] {
            // A run from a copied home may report an older claim.
            let last = contests[article]?.contenders[known.claim.member]?.claim.id.lamport
            if last ?? .zero >= known.claim.lamport { vanished[article] = nil }
        } else if let lock, contests[article]?.contenders[lock.member] == nil {
            vanished[article] = VanishedLock(claim: lock.id, since: moment)
        }
    }

    /// Removes locks that have been missing for `span`, and returns their articles, unordered.
    mutating func dropVanished(for span: Span, at moment: Moment) -> [ArticleID] {
        // order-free: callers put the result in a set
        let over = vanished.filter { moment - $0.value.since >= span }.map(\.key)
        for article in over { vanished[article] = nil }
        return over
    }

    /// Records a promise. Over the limit the oldest is dropped, but never a claimant's newest.
    /// Dropping an older one is safe, because the claimant ended that claim by making the newer
    /// one.
    mutating func promise(_ claim: Claim) {
        var terms = promises[claim.article] ?? [:]
        precondition(
            terms[claim.term] ?? claim.id == claim.id, "another claim of this term is promised")
        if terms.updateValue(claim.id, forKey: claim.term) == nil {
            promisesTo[claim.member, default: 0] += 1
        }
        if terms.count > NewsroomLimits.promisedTerms {
            let replaced = terms.filter { term, id in
                terms.contains { $0.key > term && $0.value.member == id.member }
            }
            if let oldest = replaced.keys.min(), let gone = terms.removeValue(forKey: oldest) {
                promisesTo[gone.member, default: 0] -= 1
            }
        }
        promises[claim.article] = terms
    }

    /// Removes the promise of one term, if there is one, and returns the records for the disk.
    mutating func revokePromise(_ term: Term, of article: ArticleID) -> [Record] {
        guard let revoked = promises[article]?.removeValue(forKey: term) else { return [] }
        promisesTo[revoked.member, default: 0] -= 1
        // Storage can only delete all promises of an article, so the others are written again.
        // order-free: sorted
        let kept = (promises[article] ?? [:]).sorted { $0.key < $1.key }
        return [.forgetPromises(article)] + kept.map { .promise(article, $0.key, $0.value) }
    }

    /// Returns whether a promise for this term may have been forgotten. That happens when an
    /// article's promises are collected with its claims, in which case they were below all later
    /// promises. It also happens over the limit, when terms restart after all members have dropped
    /// their claims at the horizon.
    func mayHavePromised(_ term: Term, of article: ArticleID) -> Bool {
        let terms = promises[article] ?? [:]
        // order-free: a minimum, and any of them
        return term.number <= forgotten.value && terms.keys.min().map { term < $0 } ?? true
            || terms.count >= NewsroomLimits.promisedTerms && terms[term] == nil
                && terms.keys.contains { $0 > term }
    }

    /// Returns the acks received for a pending claim.
    func tally(of claim: StampID, for article: ArticleID) -> AckTally? {
        let tally = pendingTallies[article]?[claim.member]
        return tally?.claim == claim ? tally : nil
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
        to holder: MemberID?, includingEstablished: Bool = false
    ) -> [ArticleID] {
        // order-free: sorted
        let articles = givenAcks.filter { article, ack in
            guard let holder else { return true }
            return ack.claim.member == holder
                && (includingEstablished || lock(of: article)?.isEstablished == false)
        }.keys.sorted()
        for article in articles { givenAcks[article] = nil }
        return articles
    }

    /// Counts a member's ack of one of this member's locks.
    mutating func count(_ voter: MemberID, for ack: PlainAck) {
        // Mutate in place, because a large newsroom has many acks.
        acknowledged[ack.article, default: AcknowledgedClaim(claim: ack.claim)].members.insert(
            voter)
    }

    /// Returns the members that have acknowledged this member's lock; nil if none has.
    func voters(for claim: Claim) -> Set<MemberID>? {
        acknowledged[claim.article].flatMap { $0.claim == claim.id ? $0.members : nil }
    }

    /// Discards the article's acks unless they are for its current lock.
    mutating func forgetAcks(of article: ArticleID) {
        if acknowledged[article]?.claim != contests[article]?.lock?.claim.id {
            acknowledged[article] = nil
        }
    }

    /// Counts an ack and returns its claim's tally; nil if the claim is not pending.
    mutating func tally(pending ack: Ack) -> AckTally? {
        let claimant = ack.claim.member
        guard pendingTallies[ack.article]?[claimant]?.claim == ack.claim else { return nil }
        pendingTallies[ack.article]?[claimant]?.acks[ack.member] = ack
        return pendingTallies[ack.article]?[claimant]
    }

    /// Starts or continues the tally for a member's newly written pending claim, or removes the
    /// tally if `claim` is nil.
    mutating func trackPending(_ claim: Claim?, of claimant: MemberID, for article: ArticleID) {
        let held = pendingTallies[article]?[claimant]
        guard claim != nil || held != nil else { return }
        var tally = claim.map { held?.claim == $0.id ? held : AckTally(claim: $0.id) } ?? nil
        tally?.refusers = []
        pendingTallies[article, default: [:]][claimant] = tally
        if pendingTallies[article]?.isEmpty == true { pendingTallies[article] = nil }
    }

    mutating func addRefusal(_ refusal: AckRefusal) -> Bool {
        pendingTallies[refusal.article]?[refusal.claim.member]?.refusers.insert(refusal.member)
            .inserted == true
    }

    mutating func forgetAcks(ofOthersThan roster: Roster) {
        acknowledged = acknowledged.mapValues { claim in
            var claim = claim
            claim.members = claim.members.filter(roster.includes)
            return claim
        }
        pendingTallies = pendingTallies.mapValues {
            $0.mapValues { tally in
                var tally = tally
                tally.acks = tally.acks.filter { roster.includes($0.key) }
                return tally
            }
        }
    }

    mutating func track(_ attempt: ClaimAttempt, for article: ArticleID) {
        attempts[article] = attempt
    }

    mutating func hold(_ request: RequestID, for article: ArticleID) {
        attempts[article]?.request = request
    }

    /// Removes the retry state of a claim that is no longer pending, and returns the waiting
    /// request.
    mutating func endAttempt(for article: ArticleID) -> RequestID? {
        attempts.removeValue(forKey: article)?.request
    }

    mutating func release(_ article: ArticleID, at moment: Moment) { releases[article] = moment }

    /// Cancels the collection of a release, because the article is claimed again.
    mutating func reclaim(_ article: ArticleID) { releases[article] = nil }

    mutating func forgetReleases() { releases = [:] }

    mutating func setRetentionPolicy(_ keeping: RetentionPolicy) { self.retentionPolicy = keeping }

    /// Whether too many articles without claims still have promises.
    var hasManyPromises: Bool { promises.count - contests.count > retentionPolicy.promises }

    mutating func collect(at moment: Moment) { lastCollection = moment }

    mutating func forget(_ articles: Set<ArticleID>, of member: MemberID) -> [Record] {
        guard !articles.isEmpty else { return [] }
        for article in articles.sorted() {
            releases[article] = nil
            if let mine = contests[article]?.contenders[member]?.claim {
                raiseForgottenStamp(mine.id, mine.term)
            }
        }
        return [.forgotten(forgotten)] + articles.sorted().map { .forgetOwnClaim($0) }
    }

    /// Deletes the ended promises of articles without claims, and returns the records to persist.
    mutating func forgetPromises(where isEnded: (StampID) -> Bool) -> [Record] {
        // order-free: sorted, and all of them
        let articles = promises.filter { article, terms in
            contests[article] == nil && terms.values.allSatisfy(isEnded)
        }.map(\.key).sorted()
        for article in articles {
            // order-free: a maximum
            for (term, claim) in promises.removeValue(forKey: article) ?? [:] {
                raiseForgottenStamp(claim, term)
                promisesTo[claim.member, default: 0] -= 1
            }
        }
        return articles.isEmpty
            ? [] : [.forgotten(forgotten)] + articles.map { .forgetPromises($0) }
    }

    private mutating func raiseForgottenStamp(_ claim: StampID, _ term: Term) {
        forgotten = max(forgotten, claim.lamport, LamportStamp(clamping: term.number))
    }

    /// Returns a member's claim of an article, if it is waiting for a majority.
    package func pendingClaim(_ article: ArticleID, of claimant: MemberID) -> Claim? {
        contests[article]?.pending.first { $0.member == claimant }
    }

    /// Returns the claim with this id if it is still pending.
    func stillPendingClaim(_ claim: StampID, of article: ArticleID) -> Claim? {
        pendingClaim(article, of: claim.member).flatMap { $0.id == claim ? $0 : nil }
    }

    /// Returns each member's newest claim of an article and the claims promised here, sorted.
    func knownClaims(of article: ArticleID) -> [StampID] {
        // order-free: sorted below
        let newest = contests[article]?.contenders.values.map(\.claim.id) ?? []
        // order-free: sorted below
        let promised = promises[article].map { Array($0.values) } ?? []
        return Set(newest + promised).sorted()
    }

    /// Returns whether another member's release still offers the article to `member`. If the
    /// claim that accepted the offer were deleted, `member` would claim the article again.
    func isGift(_ article: ArticleID, to member: MemberID) -> Bool {
        // order-free: any of them
        contests[article]?.contenders.contains { giver, contender in
            giver != member && contender.claim.offer?.member == member
        } ?? false
    }

    /// Returns the number of unrequested articles that `member` gave to `heir` and that nobody
    /// else has claimed since.
    package func openGifts(from member: MemberID, to heir: MemberID) -> Int {
        // order-free: a count
        contests.values.count { contest in
            guard contest.contenders[member]?.claim.offer?.isGift(to: heir) == true,
                let last = contest.deciding?.claim
            else { return false }
            return last.member == (last.isHeld ? heir : member)
        }
    }
}

/// One of this member's locks, and the members that have acknowledged it.
public struct AcknowledgedClaim: Hashable, Sendable {
    /// The claim.
    public let claim: StampID
    /// The acknowledging members, including this member once its own promise is durable.
    public internal(set) var members: Set<MemberID> = []
}

/// An ack of another member's lock. Each run of the holder gets one, because a restarted holder may
/// have forgotten its acks.
struct GivenAck: Hashable {
    let claim: StampID
    let run: Instance
}

/// A lock that its holder's new run has not republished yet.
package struct VanishedLock: Hashable, Sendable {
    package let claim: StampID
    let since: Moment
}
