internal import Replication

/// The notices that this member's editor has not yet marked as seen.
public struct Inbox: Hashable, Sendable {
    /// The notices that have a record of their own.
    public private(set) var notices: [StampID: UnseenNotice] = [:]
    /// The notices that end with a lock. There is at most one for each colleague and kind.
    public fileprivate(set) var lockNotices: [ArticleID: [LockNotice]] = [:]
    /// Facts about this member that the editor has seen.
    private(set) var seenFacts: Set<FactID> = []

    init() {}

    init(_ boot: Boot) {
        seenFacts = Set(boot.seenFacts)
        let stored =
            boot.notices.map(\.announcement) + boot.answers.map(Announcement.answered)
            + boot.memory.forks.map(Announcement.revisionForked)
        for notice in stored.compactMap(UnseenNotice.init) { notices[notice.id] = notice }
    }

    /// Keeps a notice, and returns the records to write. At the limit, the oldest is dropped.
    mutating func store(_ announcement: Announcement) -> [Record] {
        guard let notice = UnseenNotice(announcement), let record = notice.record else { return [] }
        if notices.count >= NewsroomLimits.unseenNotices, let oldest = notices.keys.min() {
            notices[oldest] = nil
        }
        notices[notice.id] = notice
        return [record]
    }

    mutating func markSeen(_ notice: UnseenNotice) {
        notices[notice.id] = nil
        if case .factSeen(let fact)? = notice.seenRecord { seenFacts.insert(fact) }
        if case .lockNotice(let seen) = notice.announcement {
            let rest = lockNotices[seen.article, default: []].filter { $0 != seen }
            lockNotices[seen.article] = rest.isEmpty ? nil : rest
        }
    }

    mutating func markSeen(facts: [FactID]) { seenFacts.formUnion(facts) }

    package func answer(to ask: StampID) -> ReceivedAnswer? {
        if case .answered(let heard)? = notices[ask]?.announcement { heard } else { nil }
    }

    /// Returns the notice for the loss of this member's claim. One action can renew a claim and
    /// then lose it, so the notice may name a later claim than the one that subscribers know.
    package func loss(of mine: Claim, at now: WallTime) -> Notice? {
        if let loss = notices[mine.id]?.announcement.loss { return loss }
        // order-free: a minimum
        return notices.values.filter { $0.at == now && $0.id > mine.id }
            .compactMap(\.announcement.loss).filter { $0.article == mine.article }
            .min { $0.claim < $1.claim }
    }
}

extension Announcement {
    fileprivate var loss: Notice? { if case .lost(let notice) = self { notice } else { nil } }
}

extension ClaimLayer {
    /// The stored notices, and those that follow from the facts and the peers.
    private var notices: [UnseenNotice] {
        let changes = [facts.removal(of: member), facts.grant(to: member)].compactMap(\.self)
            .filter { $0.author != member && !inbox.seenFacts.contains($0.id) }
        var derived = changes.map { Announcement.membership(member, $0) }
        derived += unseenRecoveries.map { Announcement.membership($0.admin, $0.fact) }
        derived += peers.duplicateWatch.unseen.map(Announcement.cloned)
        // order-free: callers sort them, or look one up
        derived += inbox.lockNotices.values.joined().map(Announcement.lockNotice)
        // order-free: callers sort them, or look one up
        return Array(inbox.notices.values) + derived.compactMap(UnseenNotice.init)
    }

    private var unseenRecoveries: [(fact: Fact, admin: MemberID)] {
        facts.recoveries.filter { $0.admin != member && !inbox.seenFacts.contains($0.fact.id) }
    }

    /// Marks the recoveries as seen that are no news for an admin: those that this machine knows
    /// before her promotion, or at its first start with this rule. That start marks the genesis.
    package mutating func passOverOldRecoveries(isStarting: Bool, _ out: inout Outbox) {
        let genesis = (isStarting ? facts.ordered : []).first {
            if case .genesis = $0.body { true } else { false }
        }
        let unmarked = genesis.flatMap { inbox.seenFacts.contains($0.id) ? nil : $0.id }
        guard unmarked != nil || !membership.isAdmin else { return }
        let ids = unseenRecoveries.map(\.fact.id) + [unmarked].compactMap(\.self)
        inbox.markSeen(facts: ids)
        out.write(ids.map { .factSeen($0) })
    }

    private func announced(_ notices: [UnseenNotice]) -> [Announcement] {
        let unannounced = log.gate.heldNotices
        return notices.filter { !unannounced.contains($0.id) }
            .sorted { ($0.at ?? .unknown, $0.id) < ($1.at ?? .unknown, $1.id) }.map(\.announcement)
    }

    /// The unseen notices that have been announced, oldest first.
    public var unseen: [Announcement] { announced(notices) }

    /// The losses among them.
    public var unseenLosses: [Notice] {
        // order-free: sorted
        announced(Array(inbox.notices.values)).compactMap(\.loss)
    }

    /// Keeps a notice until the editor has seen it.
    package mutating func keep(_ notice: Announcement, _ out: inout Outbox) {
        out.write(inbox.store(notice))
    }

    /// Keeps a notice until the editor has seen it, or `endLockNotices` ends it.
    package mutating func keep(_ notice: LockNotice) {
        inbox.lockNotices[notice.article, default: []].append(notice)
    }

    package mutating func endLockNotices(
        about article: ArticleID, _ out: inout Outbox,
        where isOver: (LockNotice) -> Bool = { _ in true }
    ) {
        guard let over = inbox.lockNotices[article]?.filter(isOver) else { return }
        markSeen(over.compactMap { UnseenNotice(.lockNotice($0)) }, isRequest: false, &out)
    }

    /// Marks notices as seen. Replies once that is durable, so that no later run shows them again.
    package mutating func markNoticesSeen(_ ids: [StampID], _ out: inout Outbox) {
        var open = Dictionary(notices.map { ($0.id, $0) }) { stored, _ in stored }
        let seen = ids.compactMap { open.removeValue(forKey: $0) }
        markSeen(seen, isRequest: true, &out)
    }

    /// Ends the notices that a new tenure outdates: the answers to requests for the article, its
    /// harmless losses, and a loss that the editor has undone. It spares those that the editor has
    /// had no chance to read.
    mutating func endNotices(about article: ArticleID, isUndo: Bool, _ out: inout Outbox) {
        let outdated = inbox.notices.values.filter { notice in
            switch notice.announcement {
            case .answered(let heard): heard.answer.article == article
            case .lost(let loss): loss.article == article && (loss.isHarmless || isUndo)
            default: false
            }
        }.filter { $0.at != now.wall && !log.gate.heldNotices.contains($0.id) }
        markSeen(outdated.sorted { $0.id < $1.id }, isRequest: false, &out)
    }

    private mutating func markSeen(_ seen: [UnseenNotice], isRequest: Bool, _ out: inout Outbox) {
        for notice in seen {
            inbox.markSeen(notice)
            if let record = notice.seenRecord { out.write([record]) }
            switch notice.announcement {
            case .lost: events.append(.lossSeen(notice.id))
            case .revisionForked(let fork): revisions.reduce(.forkSeen(fork))
            case .cloned: peers.markDuplicateSeen(notice.id, &out)
            default: continue
            }
        }
        if isRequest { out.answer(.seen(seen.map(\.id)), barrier: .onAllWrites) }
        guard !seen.isEmpty else { return }
        // Later events wait behind this one, so it waits for the disk only if it must.
        let isStored = isRequest || seen.contains { $0.seenRecord != nil }
        out.add(.notify(.seen(seen.map(\.id))), barrier: isStored ? .onAllWrites : .onNothing)
    }
}
