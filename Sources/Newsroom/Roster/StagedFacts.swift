internal import Replication

/// Facts that this node signed and handed to the disk. They have no effect until the disk has them.
struct StagedFacts: Hashable, Sendable {
    let facts: [Fact]
    /// The request to answer; nil for an admission that the daemon made by itself.
    let request: RequestID?
    /// The write that carries them.
    let write: UInt64
}

/// Changes of the roster are written first and applied afterwards. So a crash cannot undo a change
/// that was answered or sent, and a full disk fails the command without changing anything.
///
/// One change is staged at a time, so each is decided in view of the one before.
extension NewsroomState {
    /// The facts that wait for the disk.
    package var stagedFacts: [Fact] { staged?.facts ?? [] }

    /// Hands new facts to the disk, all or none. The current request is answered once it has them.
    mutating func stage(_ new: [Fact], _ out: inout Outbox) {
        precondition(staged == nil, "a change of the roster waits for the one before it")
        var trial = facts
        _ = trial.take(new, for: member, isBounded: out.rules.boundsFacts, hash: out.signing.hash)
        guard trial.holds(new) else { return out.answer(.factQuotaReached) }
        let unknown = new.filter { facts.facts[$0.id] == nil }
        guard !unknown.isEmpty, out.rules.writesFactsFirst else {
            adopt(unknown, from: nil, &out)
            return out.answer(.adopted, resting: .onAllWrites)
        }
        out.write(unknown.map { .fact($0) })
        staged = StagedFacts(facts: unknown, request: out.request, write: gate.issued + 1)
    }

    /// Applies and sends the staged facts if the disk has them now.
    mutating func commitStagedFacts(upTo write: UInt64, _ out: inout Outbox) {
        guard let pending = staged, pending.write <= write else { return }
        adopt(pending.facts, from: nil, &out)
        // Facts that arrived in the meantime may have used up the quota.
        let reply: Reply = facts.holds(pending.facts) ? .adopted : .factQuotaReached
        endStaging(pending, with: reply, &out)
    }

    /// Abandons the staged facts if the disk refused them.
    mutating func abandonStagedFacts(upTo write: UInt64, _ out: inout Outbox) {
        guard let pending = staged, pending.write <= write else { return }
        // Not held back: the disk that an answer would wait for has just failed.
        if let request = pending.request {
            out.release([.answer(request, .diskRefused(isDone: false))])
        }
        endStaging(pending, with: nil, &out)
    }

    /// Deletes the facts that were not applied. A refused write is retried in one transaction with
    /// all later records, so refused facts never appear on the disk.
    private mutating func endStaging(
        _ pending: StagedFacts, with reply: Reply?, _ out: inout Outbox
    ) {
        staged = nil
        out.write(pending.facts.filter { facts.facts[$0.id] == nil }.map { .forgetFact($0.id) })
        if let request = pending.request, let reply { out.add(.answer(request, reply)) }
    }
}

extension FactSet {
    fileprivate func holds(_ all: [Fact]) -> Bool { all.allSatisfy { facts[$0.id] != nil } }
}

extension Reply {
    fileprivate static let factQuotaReached = Reply.full(limit: NewsroomLimits.factsOfAdmin)
}
