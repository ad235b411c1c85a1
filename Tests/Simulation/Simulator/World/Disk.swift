package import Newsroom
package import Replication

/// A machine's database as a value. It models the tables of `Storage`, with the same replacement
/// rules. A test compares the two.
package struct Disk: Equatable {
    private struct StoredNotice: Equatable {
        let notice: Notice
        /// A sequence number that orders notices with the same time.
        let place: UInt64
        var isSeen: Bool
    }

    private struct Contact: Equatable {
        let member: MemberID
        /// A sequence number that increases with every contact.
        let place: UInt64
    }

    /// The parts of the boot state that are stored in the form in which they are read.
    private var stored = Boot(
        member: MemberID(.zero), newsroom: NewsroomID(of: FactID(.zero)), facts: [])
    private var factIDs: Set<FactID> = []
    private var ownClaims: [ArticleID: Claim] = [:]
    private var waits: [ArticleID: Wait] = [:]
    private var ownAnswers: [ArticleID: [MemberID: Answer]] = [:]
    private var answers: [LamportStamp: ReceivedAnswer] = [:]
    private var notices: [StampID: StoredNotice] = [:]
    private var peers: [Endpoint: Contact] = [:]
    private var ownActions: [LamportStamp: ApplicationAction] = [:]
    private var memory = StoredMemory()
    /// The memory before each transaction that has not been synced, oldest first.
    private var unsynced: [StoredMemory] = []
    private var lastPlace: UInt64 = 0

    /// How long a seen notice is retained.
    package static let seenNotices = Span.days(30)

    package init(facts: [Fact], newsroomKey: NewsroomKey?) {
        apply(facts.map { .fact($0) } + (newsroomKey.map { [.newsroomKey($0)] } ?? []))
    }

    /// Applies one transaction atomically.
    ///
    /// - Returns: False, with nothing written, if the transaction would break a stored promise.
    @discardableResult
    package mutating func apply(_ records: [Record]) -> Bool {
        guard let promises = promises(after: records) else { return false }
        let isSynced = records.contains(where: \.needsDiskSync)
        if !isSynced { unsynced.append(memory) }
        let before = isSynced && !unsynced.isEmpty ? self : nil
        stored.promises = promises
        for record in records { apply(record) }
        // A sync covers the whole log, but SQLite skips it for a transaction that changes nothing.
        if let before, before != self { unsynced = [] }
        return true
    }

    /// Loses any number of the newest transactions that have not been synced.
    mutating func losePower(using random: inout SplitMix64) {
        guard !unsynced.isEmpty else { return }
        let kept = Int.random(in: 0...unsynced.count, using: &random)
        if kept < unsynced.count { memory = unsynced[kept] }
        unsynced = []
    }

    private mutating func apply(_ record: Record) {
        switch record {
        case .ceiling(let stamp): stored.ceiling = max(stored.ceiling, stamp)
        case .alive(let time): stored.lastAlive = time
        case .adminHeard(let time): stored.adminHeard = time
        case .away(let away): stored.away = away
        case .inherited: stored.hasInherited = true
        case .memory(let change): memory.apply(change)
        case .fact(let fact):
            if factIDs.insert(fact.id).inserted { stored.facts.append(fact) }
        case .forgetFact(let id):
            if factIDs.remove(id) != nil { stored.facts.removeAll { $0.id == id } }
            stored.seenFacts.removeAll { $0 == id }
        case .ownClaim(let claim, _):
            ownClaims[claim.article] = claim
            if !claim.isHeld { stored.claimOwners[claim.article] = nil }
        case .forgetOwnClaim(let article):
            ownClaims[article] = nil
            stored.claimOwners[article] = nil
        case .claimOwners(let article, let owners):
            let isKept = ownClaims[article] != nil && owners != ClaimOwners()
            stored.claimOwners[article] = isKept ? owners : nil
        case .ownWish(let wait): waits[wait.entry.article] = wait
        case .forgetOwnWish(let article): waits[article] = nil
        case .ownAnswer(let answer): ownAnswers[answer.article, default: [:]][answer.asker] = answer
        case .forgetOwnAnswer(let article, let asker): ownAnswers[article]?[asker] = nil
        case .answerHeard(let heard):
            if answers[heard.answer.ask] == nil { answers[heard.answer.ask] = heard }
            if answers.count > NewsroomLimits.notices, let oldest = answers.keys.min() {
                answers[oldest] = nil
            }
        case .answerSeen(let question): answers[question] = nil
        case .promise, .forgetPromises: break
        case .forgotten(let stamp): stored.forgotten = max(stored.forgotten, stamp)
        case .notice(let notice):
            if notices[notice.claim] == nil {
                notices[notice.claim] = StoredNotice(
                    notice: notice, place: nextPlace(), isSeen: false)
            }
            pruneNotices()
        case .noticeSeen(let claim):
            notices[claim]?.isSeen = true
            pruneNotices()
        case .peer(let member, let endpoint):
            peers[endpoint] = Contact(member: member, place: nextPlace())
            if peers.count > NewsroomLimits.addresses,
                let oldest = peers.min(by: { $0.value.place < $1.value.place })
            {
                peers[oldest.key] = nil
            }
        case .forgetPeer(let endpoint): peers[endpoint] = nil
        case .newsroomKey(let key): stored.newsroomKey = key
        case .factSeen(let fact):
            guard factIDs.contains(fact), !stored.seenFacts.contains(fact) else { return }
            stored.seenFacts = (stored.seenFacts + [fact]).sorted()
        case .ownDevices(let members): stored.ownDevices = members
        case .ownAction(let action):
            ownActions[action.id.lamport] = action
            if ownActions.count > NewsroomLimits.actionWindow, let oldest = ownActions.keys.min() {
                ownActions[oldest] = nil
            }
        case .forgetOwnActions(let last): ownActions = ownActions.filter { $0.key > last }
        }
    }

    private mutating func nextPlace() -> UInt64 {
        lastPlace += 1
        return lastPlace
    }

    // MARK: Promises

    /// Returns the promises after these records are written, or nil if two promises conflict.
    private func promises(after records: [Record]) -> [ArticleID: [Term: StampID]]? {
        var promises = stored.promises
        for record in records {
            if case .forgetPromises(let article) = record { promises[article] = nil }
            guard case .promise(let article, let term, let claim) = record else { continue }
            if let kept = promises[article]?[term], kept != claim { return nil }
            promises[article, default: [:]][term] = claim
            promises[article] = promises[article].map(Disk.pruned)
        }
        return promises
    }

    /// Drops the oldest terms above the limit, but keeps each claimant's newest, whose claim may
    /// still stand.
    private static func pruned(_ terms: [Term: StampID]) -> [Term: StampID] {
        guard terms.count > NewsroomLimits.promisedTerms else { return terms }
        let newest = terms.keys.sorted().suffix(NewsroomLimits.promisedTerms)
        return terms.filter { term, claim in
            term >= newest[newest.startIndex]
                || !terms.contains { $0.key > term && $0.value.member == claim.member }
        }
    }

    // MARK: Notices

    /// Keeps the newest seen and unseen notices, and drops seen ones after their retention period.
    /// The current time is taken from the daemon's last `alive` record.
    private mutating func pruneNotices() {
        let now = stored.lastAlive?.millisecondsSinceEpoch ?? 0
        let oldest = WallTime(
            millisecondsSinceEpoch: now - Disk.seenNotices.milliseconds)
        if notices.values.contains(where: { $0.isSeen && $0.notice.at < oldest }) {
            notices = notices.filter { !$0.value.isSeen || $0.value.notice.at >= oldest }
        }
        guard notices.count > NewsroomLimits.notices else { return }
        for isSeen in [false, true] {  // order-free: a list, and each on its own
            let kind = notices.values.filter { $0.isSeen == isSeen }
            guard kind.count > NewsroomLimits.notices else { continue }
            for old in kind.sorted(by: isOlder).dropLast(NewsroomLimits.notices) {
                notices[old.notice.claim] = nil
            }
        }
    }

    private func isOlder(_ one: StoredNotice, _ other: StoredNotice) -> Bool {
        (one.notice.at, one.place) < (other.notice.at, other.place)
    }

    // MARK: Reading

    package func boot(member: MemberID, newsroom: NewsroomID) -> Boot {
        var boot = stored
        boot.member = member
        boot.newsroom = newsroom
        boot.ownClaims = ownClaims.keys.sorted().compactMap { ownClaims[$0] }
        boot.waits = waits.keys.sorted().compactMap { waits[$0] }
        boot.ownAnswers = ownAnswers.keys.sorted().flatMap { article in
            (ownAnswers[article] ?? [:]).values.sorted { $0.asker < $1.asker }
        }
        boot.answers = answers.keys.sorted().compactMap { answers[$0] }
        boot.ownActions = ownActions.keys.sorted().compactMap { ownActions[$0] }
        boot.notices = notices.values.filter { !$0.isSeen }.sorted(by: isOlder).map(\.notice)
        boot.seenLosses = notices.values.filter(\.isSeen).map(\.notice.claim).sorted()
        boot.memory = memory.read()
        boot.peers = peers.mapValues(\.member)
        boot.peersOldestFirst = peers.sorted { $0.value.place < $1.value.place }.map(\.key)
        return boot
    }

    /// Returns whether the disk has this promise, or had it and pruned it as obsolete.
    func keeps(_ article: ArticleID, _ term: Term, _ claim: StampID) -> Bool {
        guard let terms = stored.promises[article] else { return false }
        if let promised = terms[term] { return promised == claim }
        // Pruned at the limit in favor of a newer promise to the same claimant.
        return terms.count >= NewsroomLimits.promisedTerms
            && terms.contains { $0.key > term && $0.value.member == claim.member }
    }

    /// The lowest term in which a claim with this id is promised.
    func promisedTerm(of claim: Claim) -> Term? {
        stored.promises[claim.article]?.filter { $0.value == claim.id }.keys.min()
    }

    func ownClaim(_ article: ArticleID) -> Claim? { ownClaims[article] }

    /// Returns whether the node's own action is stored, or was stored and has left the window.
    func holds(_ action: StampID) -> Bool {
        ownActions[action.lamport] != nil
            || ownActions.count >= NewsroomLimits.actionWindow
                && ownActions.keys.min().map { action.lamport < $0 } ?? false
    }

    /// Returns whether a loss notice for this claim is on disk, seen or not.
    func holdsNotice(of claim: StampID) -> Bool { notices[claim] != nil }

    /// Returns whether an unseen answer to the ask with this stamp is on disk.
    func holdsAnswer(to question: LamportStamp) -> Bool { answers[question] != nil }
}
