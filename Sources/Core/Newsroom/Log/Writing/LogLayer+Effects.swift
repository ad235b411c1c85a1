internal import Replication

/// The last step of every action: it passes the collected effects through the ``WriteGate``.
extension LogLayer {
    /// Returns the effects that can be performed now, and holds back the rest.
    ///
    /// - Parameter holdsClaimsBack: whether this member's claims must be durable before they go.
    package mutating func takeReadyEffects(holdsClaimsBack: Bool, _ out: inout Outbox) -> [Effect] {
        // The ceiling is raised well in advance, so a claim rarely waits for it.
        if let ceiling = node.clock.reserve() { out.write([.ceiling(ceiling)]) }
        precondition(
            node.clock.now <= node.clock.reserving ?? node.clock.reserved,
            "the clock must not exceed the reserved stamp ceiling")
        // A notice or a promise must not outlast the colleague's entry that caused it.
        if peerCache.hasChanges, out.records.contains(where: \.needsDiskSync) {
            savePeerCache(refreshing: false, &out)
        }
        let write = gate.issue(out.records)
        var effects = out.unblocked
        for (effect, barrier) in out.effects {
            let barrier = requiredBarrier(
                of: effect, barrier, isHeldBack: holdsClaimsBack)
            if let free = gate.pass(effect, barrier) { effects.append(free) }
        }
        for (request, command) in out.deferred { gate.hold(command, request) }
        if let write { effects.append(write) }
        return Self.sendingFirst(effects.batchingEntries())
    }

    /// Moves the answers behind the last message with entries. Wording an answer takes longer than
    /// sending a claim, and colleagues should not wait for it. All of these effects have passed
    /// their barriers.
    private static func sendingFirst(_ effects: [Effect]) -> [Effect] {
        guard let last = effects.lastIndex(where: \.sendsEntries) else { return effects }
        let early = effects[...last]
        guard early.contains(where: \.isAnswer) else { return effects }
        return early.filter { !$0.isAnswer } + early.filter(\.isAnswer) + effects[(last + 1)...]
    }

    private func requiredBarrier(
        of effect: Effect, _ barrier: Outbox.DurabilityBarrier, isHeldBack: Bool
    ) -> Outbox.DurabilityBarrier {
        // An application action is durable on its author's disk before it is sent.
        if case .notify(.action) = effect { return .onNothing }
        if case .prepareAnswer = effect { return .onNothing }
        // A survey carries no stamp, and its result is awaited only briefly.
        if case .surveyNetwork = effect { return .onNothing }
        guard node.clock.isDurable else { return .onAllWrites }
        guard isHeldBack, barrier == .onNothing else { return barrier }
        // Once a claim's owner has ended it, voters may promise another. If the end were sent
        // before it is durable, a crash could restore the ended claim next to one that a majority
        // has acknowledged since.
        switch effect {
        case .multicast(let message), .send(let message, _):
            return message.carriesClaimsOrVotes(of: member) ? .onOwnClaims : .onNothing
        default: return .onNothing
        }
    }
}

extension Message {
    /// Returns whether the message contains a member's claims or its votes about the next voters.
    fileprivate func carriesClaimsOrVotes(of member: MemberID) -> Bool {
        switch self {
        case .entries(let entries): entries.contains { $0.member == member }
        case .deltas(let deltas): deltas.contains { $0.member == member }
        case .ackRefusal(let refusal): refusal.entries.contains { $0.member == member }
        case .facts(let facts): facts.contains { $0.author == member && $0.succeeding != nil }
        default: false
        }
    }
}

extension Effect {
    var sendsEntries: Bool {
        switch self {
        case .multicast(.entries), .send(.entries, _): true
        default: false
        }
    }

    fileprivate var isAnswer: Bool {
        if case .answer = self { true } else { false }
    }
}
