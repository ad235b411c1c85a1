internal import Replication

/// Collects the effects and records of one action, and provides the signer and the rules.
struct Outbox {
    /// The writes that must be durable before an effect is performed.
    enum DurabilityBarrier {
        case onNothing
        /// This member's claims and promises.
        case onOwnClaims
        /// All writes so far, including this action's records.
        case onAllWrites
    }

    let signing: any Signing
    let rulebook: Rulebook
    /// The rules of the newsroom's lock policy.
    private(set) var rules: LockRules
    private(set) var effects: [(Effect, DurabilityBarrier)] = []
    /// Effects whose writes have become durable. They are performed before all others.
    private(set) var released: [Effect] = []
    /// The records to persist, as one write.
    private(set) var records: [Record] = []
    /// The request whose command is being executed.
    var request: RequestID?
    /// Commands that are waiting for stamps to be reserved.
    var deferred: [(RequestID, Command)] = []
    /// Articles whose claims, or whose holder's liveness, changed in this action.
    var touched: Set<ArticleID> = []
    var touchedMembers: Set<MemberID> = []
    /// Pending claims that were written or rewritten in this action, and so request acks.
    var asking: Set<StampID> = []
    var acks: [Ack] = []
    /// Members that have application actions to deliver.
    var authors: Set<MemberID> = []
    var journal: [JournalEntry] = []

    /// The touched articles, sorted. Most actions touch none, and even an empty sort has a cost.
    var touchedInOrder: [ArticleID] { touched.isEmpty ? [] : touched.sorted() }

    var common: CommonRules { rulebook.common }

    mutating func follow(_ policy: LockPolicy) { rules = rulebook.lockRules(of: policy) }

    mutating func add(_ effect: Effect, barrier: DurabilityBarrier = .onNothing) {
        effects.append((effect, barrier))
    }

    /// Answers the request whose command is being executed, if there is one.
    mutating func answer(_ reply: Reply, barrier: DurabilityBarrier = .onNothing) {
        if let request { add(.answer(request, reply), barrier: barrier) }
    }

    /// Answers the request once all writes are durable, with a response that shows the state now.
    mutating func answerWhenDurable(_ reply: Reply) {
        if let request { add(.prepareAnswer(request)) }
        answer(reply, barrier: .onAllWrites)
    }

    mutating func release(_ effects: [Effect]) { released += effects }

    mutating func write(_ records: [Record]) { self.records += records }

    mutating func send(
        _ message: Message, to links: [LinkID], barrier: DurabilityBarrier = .onNothing
    ) {
        if !links.isEmpty { add(.send(message, to: links), barrier: barrier) }
    }
}
