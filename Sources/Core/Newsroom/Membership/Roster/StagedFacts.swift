internal import Replication

package enum RosterProposal {
    /// Signed facts to stage.
    case facts([Fact])
    /// The reason why nothing changes.
    case answer(Reply)
}

/// Facts that this node has signed and is writing to disk. They take effect once they are durable.
struct StagedFacts: Hashable, Sendable {
    let facts: [Fact]
    /// The request to answer, or nil for an admission that the daemon made automatically.
    let request: RequestID?
    /// The number of the write that contains the facts.
    let write: UInt64
}

/// Roster changes are written to disk before they are applied. A crash therefore cannot undo a
/// change that was answered or sent, and a full disk fails the command without changing anything.
///
/// Only one change is staged at a time, so each is decided with the previous one applied.
extension MembershipLayer {
    package var isStaging: Bool { staged != nil }

    /// The facts that are waiting for their disk write.
    package var stagedFacts: [Fact] { staged?.facts ?? [] }

    /// Writes new facts to disk atomically. The current request is answered once they are durable.
    ///
    /// - Returns: the facts to apply at once, if the change needs no write.
    package mutating func stage(
        _ new: [Fact], inWrite write: UInt64, _ out: inout Outbox
    ) -> [Fact]? {
        precondition(staged == nil, "another roster change is already staged")
        var trial = facts
        _ = trial.mergeWithinQuotas(
            new, for: member, hash: out.signing.hash)
        if let refusal = trial.quotaRefusal(of: new) {
            out.answer(refusal)
            return nil
        }
        let unknown = new.filter { facts.facts[$0.id] == nil }
        guard !unknown.isEmpty else { return unknown }
        out.write(unknown.map { .fact($0) })
        staged = StagedFacts(facts: unknown, request: out.request, write: write)
        return nil
    }

    /// Returns the staged facts if they are durable after this write.
    package func durableFacts(upTo write: UInt64) -> [Fact]? {
        staged.flatMap { $0.write <= write ? $0.facts : nil }
    }

    /// Answers the request of the staged facts, which have been merged.
    package mutating func completeStaging(_ out: inout Outbox) {
        guard let pending = staged else { return }
        // Facts that arrived in the meantime may have used up the quota.
        endStaging(pending, with: facts.quotaRefusal(of: pending.facts) ?? .adopted, &out)
    }

    /// Abandons the staged facts if their write failed.
    package mutating func abandonStagedFacts(upTo write: UInt64, _ out: inout Outbox) {
        guard let pending = staged, pending.write <= write else { return }
        // Bypass the write gate: the write that the answer would wait for has just failed.
        if let request = pending.request {
            out.unblock([.answer(request, .diskRefused(isDone: false))])
        }
        endStaging(pending, with: nil, &out)
    }

    /// Deletes the facts that were not applied. A failed write is retried in one transaction with
    /// all later records, so abandoned facts never appear on disk.
    private mutating func endStaging(
        _ pending: StagedFacts, with reply: Reply?, _ out: inout Outbox
    ) {
        staged = nil
        out.write(pending.facts.filter { facts.facts[$0.id] == nil }.map { .forgetFact($0.id) })
        if let request = pending.request, let reply { out.add(.answer(request, reply)) }
    }
}

extension FactSet {

    /// Returns the reply for a change of which a fact was not kept, with the quota of that fact's
    /// author; nil if all were kept.
    fileprivate func quotaRefusal(of change: [Fact]) -> Reply? {
        guard let dropped = change.first(where: { facts[$0.id] == nil }) else { return nil }
        let isEditor = roster.members[dropped.author]?.role == .editor
        return .full(limit: isEditor ? NewsroomLimits.factsOfEditor : NewsroomLimits.factsOfAdmin)
    }
}
