package import Replication

/// Collects the effects and records of one action, and provides the signer.
package struct Outbox {
    /// The writes that must be durable before an effect is performed.
    package enum DurabilityBarrier {
        case onNothing
        /// This member's claims and promises.
        case onOwnClaims
        /// All writes so far, including this action's records.
        case onAllWrites
    }

    package let signing: any Signing
    package private(set) var effects: [(Effect, DurabilityBarrier)] = []
    /// Effects whose writes have become durable. They are performed before all others.
    package private(set) var unblocked: [Effect] = []
    /// The records to persist, as one write.
    package private(set) var records: [Record] = []
    /// The request whose command is being executed.
    package var request: RequestID?
    /// Commands that are waiting for stamps to be reserved.
    package var deferred: [(RequestID, Command)] = []
    /// Articles whose claims, or whose holder's liveness, changed in this action.
    package var touched: Set<ArticleID> = []
    package var touchedMembers: Set<MemberID> = []
    /// Pending claims that were written or rewritten in this action, and so request acks.
    package var asking: Set<StampID> = []
    package var acks: [Ack] = []
    /// The number of claims that this member has released in this action.
    package var releaseCount = 0
    /// Members that have application actions to deliver.
    package var authors: Set<MemberID> = []
    package var journal: [JournalEntry] = []

    /// The touched articles, sorted. Most actions touch none, and even an empty sort has a cost.
    package var touchedInOrder: [ArticleID] { touched.isEmpty ? [] : touched.sorted() }

    package init(signing: any Signing) {
        self.signing = signing
    }

    package mutating func add(_ effect: Effect, barrier: DurabilityBarrier = .onNothing) {
        effects.append((effect, barrier))
    }

    /// Answers the request whose command is being executed, if there is one.
    package mutating func answer(_ reply: Reply, barrier: DurabilityBarrier = .onNothing) {
        if let request { add(.answer(request, reply), barrier: barrier) }
    }

    /// Answers the request once all writes are durable, with a response that shows the state now.
    package mutating func answerWhenDurable(_ reply: Reply) {
        if let request { add(.prepareAnswer(request)) }
        answer(reply, barrier: .onAllWrites)
    }

    /// Delays the answer that the current request has just been given, as `answerWhenDurable` does.
    package mutating func delayAnswer() {
        for (index, (effect, _)) in effects.enumerated() {
            guard case .answer(let id, let reply) = effect, id == request else { continue }
            effects.remove(at: index)
            return answerWhenDurable(reply)
        }
    }

    package mutating func unblock(_ effects: [Effect]) { unblocked += effects }

    package mutating func write(_ records: [Record]) { self.records += records }

    package mutating func send(
        _ message: Message, to links: [LinkID], barrier: DurabilityBarrier = .onNothing
    ) {
        if !links.isEmpty { add(.send(message, to: links), barrier: barrier) }
    }
}
