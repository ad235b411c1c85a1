public import Replication

/// The notices that this member's editor has not yet marked as seen.
public struct Inbox: Hashable, Sendable {
    /// Losses that the editor has not seen.
    public private(set) var notices: [StampID: Notice] = [:]
    /// Answers that the editor has not seen, by the ask's stamp.
    public private(set) var answers: [LamportStamp: ReceivedAnswer] = [:]
    /// Facts about this member that the editor has seen.
    private(set) var seenFacts: Set<FactID> = []

    init(notices: [Notice] = [], answers: [ReceivedAnswer] = [], seenFacts: [FactID] = []) {
        self.seenFacts = Set(seenFacts)
        for notice in notices { self.notices[notice.claim] = notice }
        for heard in answers { self.answers[heard.answer.ask] = heard }
    }

    mutating func store(_ notice: Notice) { Self.store(notice, as: notice.claim, in: &notices) }

    mutating func store(_ heard: ReceivedAnswer) {
        Self.store(heard, as: heard.answer.ask, in: &answers)
    }

    /// Stores a notice. At the limit, the oldest is dropped.
    private static func store<ID: Hashable & Comparable, News>(
        _ news: News, as id: ID, in kept: inout [ID: News]
    ) {
        if kept.count >= NewsroomLimits.notices, let oldest = kept.keys.min() {
            kept[oldest] = nil
        }
        kept[id] = news
    }

    mutating func markSeen(lossOf claim: StampID) -> Bool {
        notices.removeValue(forKey: claim) != nil
    }

    mutating func markSeen(_ fact: FactID) { seenFacts.insert(fact) }

    mutating func markSeen(answerTo ask: LamportStamp) -> Bool {
        answers.removeValue(forKey: ask) != nil
    }

    /// Returns the notice for the loss of this member's claim. One action can renew a claim and
    /// then lose it, so the notice may name a later claim than the one that subscribers know.
    func loss(of mine: Claim, at now: WallTime) -> Notice? {
        if let notice = notices[mine.id] { return notice }
        // order-free: a minimum
        return notices.values.filter {
            $0.article == mine.article && $0.claim > mine.id && $0.at == now
        }.min { $0.claim < $1.claim }
    }
}
