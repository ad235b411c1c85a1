internal import Replication

/// The entry point of commands: `begin` orders them, and `execute` passes each to its layer.
extension NewsroomState {
    /// Executes a command, or defers it until the Lamport clock has reserved enough stamps on disk.
    ///
    /// The node sends nothing while its clock is ahead of the reservation on disk. If the command
    /// ran first and that write then failed, the command would be reported as failed although it
    /// had taken effect.
    mutating func begin(_ command: Command, _ request: RequestID, _ out: inout Outbox) {
        if let token = command.claimDetails?.above, !node.raiseClock(to: token) {
            let limit = node.clock.now.advanced(by: NewsroomLimits.clockAdvance)
            return out.add(.answer(request, .tokenTooHigh(limit: limit)))
        }
        // Commands are executed in the order in which they arrive.
        let isNext = !log.gate.defersCommands && out.deferred.isEmpty
        let awaitsFacts = membership.isStaging && command.signsFacts
        guard
            isNext && !awaitsFacts && node.clock.hasRoom(for: stampsOfACommand)
        else {
            if let ceiling = node.clock.reserve(for: stampsOfACommand) {
                out.write([.ceiling(ceiling)])
            }
            return out.deferred.append((request, command))
        }
        perform(command, request, &out)
    }

    /// How many Lamport stamps must be reserved before a command runs. It allows for the worst
    /// case: ending a session or removing a member may rewrite each of this member's entries twice.
    private var stampsOfACommand: UInt64 {
        64 + 2 * UInt64(log.replica.namespaces[member]?.current?.count ?? 0)
    }

    /// Checks that a command is allowed, and executes it. Its answer goes to `request`.
    private mutating func perform(_ command: Command, _ request: RequestID, _ out: inout Outbox) {
        out.request = request
        defer { out.request = nil }
        if let reply = locking.admit(command, &out) { return out.answer(reply) }
        let requested = locking.prepare(command, &out)
        execute(command, &out)
        locking.endAway(ifHoldingOrAwaiting: requested, &out)
    }

    private func attributed(_ details: ClaimDetails) -> ClaimDetails {
        locking.sessionTable.attributed(details)
    }

    /// Passes a command to the layer that carries it out.
    private mutating func execute(_ command: Command, _ out: inout Outbox) {
        switch command {
        case .claim(let article, let details, let offline):
            locking.claim(article, attributed(details), offline: offline, &out)
            locking.setLeases(of: [article], details)
        case .take(let article, let details, let offline, let takeoverMode):
            locking.take(article, attributed(details), offline: offline, takeoverMode, &out)
            locking.setLeases(of: [article], details)
        case .release(let article, let revision, let note, _, _):
            locking.release(article, revision, note: note, for: command, &out)
        case .claimAll(let articles, let details, let offline):
            locking.claimAll(articles, attributed(details), offline: offline, &out)
        case .releaseAll(let articles, let note, _):
            locking.releaseAll(articles, note: note, for: command, &out)
        case .reportChanges(let article, let report):
            locking.reportChanges(of: article, report, &out)
        case .setAway(let note):
            locking.setAway(note, &out)
            out.answer(.noted)
        case .setFolders(let names, let session):
            locking.setFolders(names, of: session, &out)
            out.answer(.noted)
        case .saved(let article, let report): locking.recordSave(of: article, report, &out)
        case .wait(let article, let details, let isLasting):
            locking.wait(for: article, attributed(details), isLasting: isLasting, &out)
        case .unwait(let article, let session): locking.unwait(article, in: session, &out)
        case .give(let article, let recipient, let note, let agent):
            locking.give(article, to: recipient, note: note, isByAgent: agent != nil, &out)
        case .ask(let article, let question): locking.ask(article, question, &out)
        case .answer(let article, let asker, let word, let message, let agent):
            locking.answer(article, to: asker, word, message, isByAgent: agent != nil, &out)
        case .openSession(let id, let agent, let isExclusive):
            locking.openSession(id, agent: agent, isExclusive: isExclusive, &out)
        case .report(let id, let activity): locking.report(activity, of: id, &out)
        case .endSession(let id): locking.endSession(id, &out)
        case .vouch(let other, let isOwn): locking.setDeviceLink(for: other, isOwn, &out)
        case .see(let notices): locking.mutableClaims.markNoticesSeen(notices, &out)
        case .adopt(let fact): propose(membership.adopt(fact, out.signing), &out)
        case .invite where !canProveAdminRole, .rekey where !canProveAdminRole:
            out.answer(.full(limit: NewsroomLimits.credentialFacts))
        case .invite(let invite): propose(membership.invite(invite, out.signing), &out)
        case .withdraw(let invite): propose(membership.withdraw(invite, out.signing), &out)
        case .grant(let other): propose(membership.grant(other, out.signing), &out)
        case .remove(let other, let reason):
            let ending = locking.claims.beaten(by: roster.keys(departingWith: other))
            propose(membership.remove(other, reason, ending: ending, out.signing), &out)
        case .rekey(let other, let invite, let reason): rekey(other, invite, reason, &out)
        case .leave:
            let ending = locking.claims.beaten(by: [member])
            propose(membership.leave(ending: ending, out.signing), &out)
        case .rename(let names): propose(membership.rename(to: names, out.signing), &out)
        case .setNetwork(let network, let isKnown):
            peers.setNetwork(network, isKnown: isKnown, &out)
        case .emit(let type, let payload): log.emit(type, payload, &out)
        }
    }
}
