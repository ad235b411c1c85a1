internal import Replication

/// The entry point of commands: `begin` orders them, and `perform` passes each to its layer.
extension NewsroomState {
    /// Executes a command, or defers it until the stamps it may need are durably reserved.
    ///
    /// This node's output waits for that reservation. If the command ran earlier and the
    /// reservation failed, it would be reported as failed although it had taken effect.
    mutating func begin(_ command: Command, _ request: RequestID, _ out: inout Outbox) {
        if let token = command.claimDetails?.above, !node.raiseClock(to: token) {
            let limit = node.clock.now.advanced(by: NewsroomLimits.clockAdvance)
            return out.add(.answer(request, .tokenTooHigh(limit: limit)))
        }
        // Commands are executed in the order in which they arrive.
        let isNext = !log.gate.defersCommands && out.deferred.isEmpty
        let awaitsFacts = membership.isStaging && command.signsFacts
        guard
            isNext && !awaitsFacts && locking.common.hasRoomForStamps(node.clock, stampsOfACommand)
        else {
            if let ceiling = node.clock.reserve(for: stampsOfACommand) {
                out.write([.ceiling(ceiling)])
            }
            return out.deferred.append((request, command))
        }
        perform(command, request, &out)
    }

    /// The stamps to reserve for a command. Ending a session or removing a member may rewrite each
    /// of this member's entries twice.
    private var stampsOfACommand: UInt64 {
        64 + 2 * UInt64(log.replica.namespaces[member]?.current?.count ?? 0)
    }

    private mutating func perform(_ command: Command, _ request: RequestID, _ out: inout Outbox) {
        out.request = request
        defer { out.request = nil }
        if let reply = locking.admit(command, &out) { return out.answer(reply) }
        switch command {
        case .adopt(let fact): stage([fact], &out)
        case .invite(let invite): propose(membership.invite(invite, out.signing), &out)
        case .withdraw(let invite): propose(membership.withdraw(invite, out.signing), &out)
        case .grant(let other): propose(membership.grant(other, out.signing), &out)
        case .remove(let other, let reason):
            propose(membership.remove(other, reason, out.signing), &out)
        case .rekey(let other, let invite, let reason): rekey(other, invite, reason, &out)
        case .leave: propose(membership.leave(out.signing), &out)
        case .rename(let names): propose(membership.rename(to: names, out.signing), &out)
        case .setNetwork(let network, let isKnown):
            peers.setNetwork(network, isKnown: isKnown, &out)
        case .emit(let type, let payload): log.emit(type, payload, &out)
        default: locking.perform(command, &out)
        }
    }
}
