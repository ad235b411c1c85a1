public import Replication

/// The claims of every article that this node holds, and what it promised about them.
public struct LockTable: Hashable, Sendable {
    /// The claims in the replica, by article.
    public private(set) var contests: [ArticleID: Contest] = [:]
    /// What this member acknowledged, by article and term.
    public private(set) var promises: [ArticleID: [Term: StampID]] = [:]
    /// How many of these are each member's claims.
    private var promisesTo: [MemberID: Int] = [:]
    /// Who has acknowledged this member's locks, by article (policy `advisory`).
    public private(set) var acknowledged: [ArticleID: AcknowledgedClaim] = [:]
    /// The locks of others that this member has acknowledged (policy `advisory`).
    private var givenAcks: [ArticleID: GivenAck] = [:]
    /// Those that it is about to acknowledge.
    private var owedAcks: Set<ArticleID> = []
    /// The acks heard for pending claims, by article and claimant (policy `quorum`).
    public private(set) var pendingTallies: [ArticleID: [MemberID: AckTally]] = [:]
    /// How this member's pending claims fare (policy `quorum`).
    public private(set) var attempts: [ArticleID: Attempt] = [:]
    /// The highest stamp, or term, of a claim that this member has forgotten.
    private(set) var forgotten = LamportStamp.zero
    private(set) var keeping = Keeping()
    /// When own claims were released in this run, for collecting them after the horizon.
    private(set) var releases: [ArticleID: Moment] = [:]
    private(set) var lastCollection: Moment?
    /// Locks of which a new run of their holder says nothing.
    private(set) var vanished: [ArticleID: VanishedLock] = [:]

    mutating func restore(_ boot: Boot) {
        (promises, forgotten) = (boot.promises, boot.forgotten)
        // order-free: counts
        for claim in promises.values.flatMap(\.values) { promisesTo[claim.member, default: 0] += 1 }
    }

    /// Whether one more claim of a member is acknowledged, and remembered.
    func hasRoom(forPromiseTo member: MemberID) -> Bool {
        promisesTo[member] ?? 0 < NewsroomLimits.promisesToOne
    }

    func lock(of article: ArticleID) -> Claim? { contests[article]?.lock?.claim }

    func claim(of article: ArticleID, by member: MemberID) -> Claim? {
        contests[article]?.contenders[member]?.claim
    }

    mutating func set(
        _ member: MemberID, to contender: Contender?, for article: ArticleID, under rules: LockRules
    ) {
        contests[article, default: Contest()].set(member, to: contender, under: rules)
        if contests[article]?.contenders.isEmpty == true { contests[article] = nil }
        if contests[article]?.lock == nil { givenAcks[article] = nil }
    }

    /// Notes whether another member's lock is still known of, now that its claims have changed.
    mutating func follow(_ lock: Claim?, of article: ArticleID, at moment: Moment) {
        if contests[article]?.lock != nil {
            vanished[article] = nil
        } else if let known = vanished[article] {
            // A copy's run may tell of an older claim.
            let last = contests[article]?.contenders[known.claim.member]?.claim.id.lamport
            if last ?? .zero >= known.claim.lamport { vanished[article] = nil }
        } else if let lock, contests[article]?.contenders[lock.member] == nil {
            vanished[article] = VanishedLock(claim: lock.id, since: moment)
        }
    }

    /// Gives up locks that have vanished for so long; gives their articles, in no order.
    mutating func dropVanished(for span: Span, at moment: Moment) -> [ArticleID] {
        // order-free: its callers make a set of them
        let over = vanished.filter { moment - $0.value.since >= span }.map(\.key)
        for article in over { vanished[article] = nil }
        return over
    }

    /// Remembers a promise. Beyond the cap the oldest goes, but never the newest of a claimant: an
    /// older one of it was ended by the newer, which was promised as its owner's word.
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
        // The disk can only delete all promises of an article, so the others are written again.
        // order-free: sorted
        let kept = (promises[article] ?? [:]).sorted { $0.key < $1.key }
        return [.forgetPromises(article)] + kept.map { .promise(article, $0.key, $0.value) }
    }

    /// Whether a promise of this term may be among those that were forgotten: with the article's
    /// claims, which were below all that was promised since, or beyond the cap, when all have
    /// dropped their claims after the horizon and terms begin anew.
    func mayHavePromised(_ term: Term, of article: ArticleID) -> Bool {
        let terms = promises[article] ?? [:]
        // order-free: a minimum, and any of them
        return term.number <= forgotten.value && terms.keys.min().map { term < $0 } ?? true
            || terms.count >= NewsroomLimits.promisedTerms && terms[term] == nil
                && terms.keys.contains { $0 > term }
    }

    /// The acks heard of a claim that still needs some.
    func tally(of claim: StampID, for article: ArticleID) -> AckTally? {
        let tally = pendingTallies[article]?[claim.member]
        return tally?.claim == claim ? tally : nil
    }

    /// Notes that a lock is to be acknowledged, unless it was; true if it is the first one that is
    /// gathered.
    mutating func owe(_ ack: GivenAck, of article: ArticleID) -> Bool {
        guard givenAcks[article] != ack else { return false }
        let isFirst = owedAcks.isEmpty
        owedAcks.insert(article)
        return isFirst
    }

    mutating func give(_ ack: GivenAck, of article: ArticleID) { givenAcks[article] = ack }

    /// The articles whose locks are to be acknowledged now, in order.
    mutating func takeOwed() -> [ArticleID] {
        defer { owedAcks = [] }
        return owedAcks.sorted()
    }

    /// Forgets that acks were given: those that a holder may have missed and still needs, or all.
    /// Gives their articles, in order.
    mutating func forgetGivenAcks(to holder: MemberID?) -> [ArticleID] {
        // order-free: sorted
        let articles = givenAcks.filter { article, ack in
            holder.map { ack.claim.member == $0 && lock(of: article)?.isEstablished == false }
                ?? true
        }.keys.sorted()
        for article in articles { givenAcks[article] = nil }
        return articles
    }

    /// Counts a member that has acknowledged a lock of this one.
    mutating func count(_ voter: MemberID, for ack: PlainAck) {
        // In place: a large newsroom's acks are many.
        acknowledged[ack.article, default: AcknowledgedClaim(claim: ack.claim)].members.insert(
            voter)
    }

    /// Who has acknowledged a lock of this member; nil if nobody has.
    func voters(for claim: Claim) -> Set<MemberID>? {
        acknowledged[claim.article].flatMap { $0.claim == claim.id ? $0.members : nil }
    }

    /// Acks are counted of the claim that decides, and of no other.
    mutating func forgetAcks(of article: ArticleID) {
        if acknowledged[article]?.claim != contests[article]?.lock?.claim.id {
            acknowledged[article] = nil
        }
    }

    /// Counts an ack of a pending claim; gives all of that claim, or nil if it is not pending.
    mutating func tally(pending ack: Ack) -> AckTally? {
        let claimant = ack.claim.member
        guard pendingTallies[ack.article]?[claimant]?.claim == ack.claim else { return nil }
        pendingTallies[ack.article]?[claimant]?.acks[ack.member] = ack
        return pendingTallies[ack.article]?[claimant]
    }

    /// Begins or goes on to tally a member's pending claim, which was written anew, or ends it.
    mutating func followPending(_ claim: Claim?, of claimant: MemberID, for article: ArticleID) {
        let held = pendingTallies[article]?[claimant]
        guard claim != nil || held != nil else { return }
        var tally = claim.map { held?.claim == $0.id ? held : AckTally(claim: $0.id) } ?? nil
        tally?.refusers = []
        pendingTallies[article, default: [:]][claimant] = tally
        if pendingTallies[article]?.isEmpty == true { pendingTallies[article] = nil }
    }

    mutating func note(_ refusal: AckRefusal) -> Bool {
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

    mutating func follow(_ attempt: Attempt, for article: ArticleID) { attempts[article] = attempt }

    mutating func hold(_ request: RequestID, for article: ArticleID) {
        attempts[article]?.request = request
    }

    /// An own claim is pending no more; gives the request that waits for it.
    mutating func endAttempt(for article: ArticleID) -> RequestID? {
        attempts.removeValue(forKey: article)?.request
    }

    mutating func release(_ article: ArticleID, at moment: Moment) { releases[article] = moment }

    /// An article is claimed again, and its release is not to be collected.
    mutating func reclaim(_ article: ArticleID) { releases[article] = nil }

    mutating func forgetReleases() { releases = [:] }

    mutating func keep(_ keeping: Keeping) { self.keeping = keeping }

    /// Whether there are promises to forget of articles of which no claim is left.
    var hasManyPromises: Bool { promises.count - contests.count > keeping.promises }

    mutating func collect(at moment: Moment) { lastCollection = moment }

    mutating func forget(_ articles: Set<ArticleID>, of member: MemberID) -> [Record] {
        guard !articles.isEmpty else { return [] }
        for article in articles.sorted() {
            releases[article] = nil
            if let mine = contests[article]?.contenders[member]?.claim {
                noteForgotten(mine.id, mine.term)
            }
        }
        return [.forgotten(forgotten)] + articles.sorted().map { .forgetOwnClaim($0) }
    }

    /// Forgets ended promises of articles without any claim; gives the records that say so.
    mutating func forgetPromises(where isEnded: (StampID) -> Bool) -> [Record] {
        // order-free: sorted, and all of them
        let articles = promises.filter { article, terms in
            contests[article] == nil && terms.values.allSatisfy(isEnded)
        }.map(\.key).sorted()
        for article in articles {
            // order-free: a maximum
            for (term, claim) in promises.removeValue(forKey: article) ?? [:] {
                noteForgotten(claim, term)
                promisesTo[claim.member, default: 0] -= 1
            }
        }
        return articles.isEmpty
            ? [] : [.forgotten(forgotten)] + articles.map { .forgetPromises($0) }
    }

    private mutating func noteForgotten(_ claim: StampID, _ term: Term) {
        forgotten = max(forgotten, claim.lamport, LamportStamp(clamping: term.number))
    }
}

/// A lock of this member, and who has told it that it decides.
public struct AcknowledgedClaim: Hashable, Sendable {
    /// The claim.
    public let claim: StampID
    /// They, this member included once its own promise is on disk.
    public internal(set) var members: Set<MemberID> = []
}

/// An ack of another member's lock: one for each run of its holder, which may have forgotten who
/// acknowledged it.
struct GivenAck: Hashable {
    let claim: StampID
    let run: Instance
}

/// A lock of which a new run of its holder says nothing yet.
struct VanishedLock: Hashable, Sendable {
    let claim: StampID
    let since: Moment
}
