internal import Replication

/// Delays effects until the writes they depend on are durable. See Architecture.md, Durability.
///
/// The records of one action form one numbered write. An effect that depends on any record waits
/// until all writes up to the newest are durable. This single rule covers stamps, promises, losses
/// and answers. Nothing waits for an individual record, so there are no dependencies among records
/// to get wrong.
///
/// A failed write is retried in order, together with all later writes (`WriteQueue`). Waiting
/// requests are answered immediately and waiting messages are dropped. That is safe because
/// messages can be lost anyway, and peers request the entries that they lack.
package struct WriteGate: Hashable, Sendable {
    private struct Held: Hashable, Sendable {
        let write: UInt64
        let effect: Effect
    }

    private struct Deferred: Hashable, Sendable {
        let write: UInt64
        let request: RequestID
        let command: Command
    }

    package private(set) var issued: UInt64 = 0
    /// All writes up to this number are durable.
    private(set) var written: UInt64 = 0
    /// The last write that contains this member's claims or promises.
    private var binding: UInt64 = 0
    private var held: [Held] = []
    private var commands: [Deferred] = []
    package private(set) var isRefusing = false
    private(set) var retry: Moment?
    /// This member's claims whose write failed.
    package private(set) var unwritten: Set<StampID> = []

    package var areOwnClaimsDurable: Bool { binding <= written }

    /// Whether commands are waiting for stamps. Later commands must queue behind them.
    package var defersCommands: Bool { !commands.isEmpty }

    /// The notices that will be announced once they are durable.
    package var heldNotices: Set<StampID> {
        Set(
            held.compactMap { waiting in
                guard case .notify(let announcement) = waiting.effect else { return nil }
                return UnseenNotice(announcement)?.id
            })
    }

    /// Numbers the records of one action, and returns the effect that writes them.
    mutating func issue(_ records: [Record]) -> Effect? {
        guard !records.isEmpty else { return nil }
        issued += 1
        if records.contains(where: \.isBinding) { binding = issued }
        return .write(issued, records)
    }

    /// Returns the effect if the writes it depends on are durable. Otherwise holds it until they
    /// are.
    mutating func pass(_ effect: Effect, _ barrier: Outbox.DurabilityBarrier) -> Effect? {
        var write: UInt64 =
            switch barrier {
            case .onNothing: 0
            case .onOwnClaims: binding
            case .onAllWrites: issued
            }
        // Lock events must reach subscribers in the order in which they occurred.
        if effect.isOrderedAnnouncement {
            write = max(write, held.last { $0.effect.isOrderedAnnouncement }?.write ?? 0)
        }
        guard write > written else { return effect }
        held.append(Held(write: write, effect: effect))
        return nil
    }

    mutating func hold(_ command: Command, _ request: RequestID) {
        commands.append(Deferred(write: issued, request: request, command: command))
    }

    /// Marks all writes up to `write` as durable, and returns the effects and commands that waited.
    mutating func complete(
        _ write: UInt64
    ) -> (effects: [Effect], commands: [(RequestID, Command)]) {
        precondition(write > written && write <= issued, "writes must complete in order")
        written = write
        isRefusing = false
        retry = nil
        unwritten = []
        let due = take(write)
        return (due.effects, due.commands.map { ($0.request, $0.command) })
    }

    /// Records that the writes up to `write` failed, and returns the effects to perform anyway.
    /// Editors are still notified of losses, links are opened and closed to match the state, and
    /// waiting requests are answered with a disk error.
    mutating func refuse(_ write: UInt64, at moment: Moment) -> [Effect] {
        isRefusing = true
        retry = moment + NewsroomLimits.diskPause
        let due = take(write)
        return due.effects.compactMap { effect in
            switch effect {
            case .answer(let request, _): .answer(request, .diskRefused(isDone: true))
            case .notify, .dial, .close, .gather, .journal, .surveyNetwork, .identifyNetwork,
                .probePath:
                effect
            case .multicast, .send, .rotateKey, .write, .prepareAnswer: nil
            }
        } + due.commands.map { .answer($0.request, .diskRefused(isDone: false)) }
    }

    mutating func markWriteFailed(_ claim: StampID) -> Bool { unwritten.insert(claim).inserted }

    mutating func endPause() { retry = nil }

    private mutating func take(_ write: UInt64) -> (effects: [Effect], commands: [Deferred]) {
        let effects = held.filter { $0.write <= write }.map(\.effect)
        held.removeAll { $0.write <= write }
        let begun = commands.filter { $0.write <= write }
        commands.removeAll { $0.write <= write }
        return (effects, begun)
    }
}

extension Effect {
    /// Whether the effect announces anything other than an application action.
    fileprivate var isOrderedAnnouncement: Bool {
        switch self {
        case .notify(.action): false
        case .notify: true
        default: false
        }
    }
}

extension Record {
    fileprivate var isBinding: Bool {
        switch self {
        case .ownClaim, .forgetOwnClaim, .promise: true
        case .fact(let fact): fact.succeeding != nil
        default: false
        }
    }
}
