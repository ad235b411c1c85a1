package import Replication

extension LogLayer {
    /// Writes this member's action to disk. It is answered and published (`publishAction`) only
    /// once it is durable, so that a crash cannot make the author forget an action that others have
    /// seen.
    package mutating func emit(_ type: Text, _ payload: [UInt8], _ out: inout Outbox) {
        let limits = [
            (type.utf8.count, NewsroomLimits.actionTypeBytes),
            (payload.count, NewsroomLimits.actionPayloadBytes),
        ]
        for (size, limit) in limits where size > limit { return out.answer(.full(limit: limit)) }
        // Stamps stop rising at the end of their range, and an action without a higher stamp is not
        // delivered.
        guard node.clock.now < .max else {
            return out.answer(.full(limit: Int(LamportStamp.max.value)))
        }
        let action = ApplicationAction(
            id: StampID(lamport: node.clock.tick(), member: member), type: type, payload: payload,
            emitted: now.wall)
        out.write([.ownAction(action)])
        out.answer(.emitted(action.id), barrier: .onAllWrites)
    }

    /// Replicates this member's action once it is durable. Transactions complete in stamp order, so
    /// versions are in stamp order too.
    package mutating func publishAction(_ action: ApplicationAction, _ out: inout Outbox) {
        // The next run publishes it, along with this member's other stored entries.
        guard !node.isStopping else { return }
        let slot = actionWindow.append(action, at: moment)
        let written = write(.action(action), .action(slot), &out).entry
        publish([written] + overwrite(actionWindow.makeRoom(), &out), &out)
    }

    /// Rewrites the whole window with the original stamps, for a new instance or above a new floor.
    /// The entries are not pushed, because they total up to 1 MiB and most peers have most of them.
    /// A peer that lacks any requests them when a beacon shows the new version.
    package mutating func rewriteActions(_ out: inout Outbox) {
        for own in actionWindow.renumber() {
            _ = write(.action(own.action), .action(own.slot), &out)
        }
    }

    /// Overwrites this member's expired actions. Raising the floor would cost more, because all
    /// remaining entries would have to be rewritten.
    package mutating func expireActions(_ out: inout Outbox) {
        publish(overwrite(actionWindow.expire(at: moment), &out), isUrgent: false, &out)
    }

    private mutating func overwrite(_ old: [OwnAction], _ out: inout Outbox) -> [NewsroomEntry] {
        guard let last = old.last else { return [] }
        out.write([.forgetOwnActions(through: last.action.id.lamport)])
        return old.map { write(.expiredAction, .action($0.slot), &out).entry }
    }

    /// Delivers the actions that have no gap below them to local subscribers, once each and in each
    /// author's order. After a restart the whole window is delivered again, so a subscriber must
    /// track its own position.
    package mutating func deliverActions(_ out: inout Outbox) {
        guard !out.authors.isEmpty else { return }
        for author in out.authors.sorted() {
            guard let log = replica.namespaces[author]?.current else { continue }
            let ready = actionWindow.takeReady(
                of: author, in: log, by: clock(of: author), isHere: peers.hears(author))
            for action in ready { out.add(.notify(.action(action))) }
            if author == member { actionWindow.doubted.remove(author) }
        }
    }

    /// Corrects the age of an author's actions, if her clock was in doubt when they arrived.
    package mutating func followClockLead(_ lead: Span?, of author: MemberID, _ out: inout Outbox) {
        guard let lead, actionWindow.doubted.remove(author) != nil else { return }
        dateActions(of: author, by: AuthorClock(now: now, lead: lead), &out)
    }

    /// Corrects the doubtful ages of actions after this machine's clock has been set.
    package mutating func followClockStep(_ out: inout Outbox) {
        for author in actionWindow.doubted.sorted() {
            dateActions(of: author, by: clock(of: author), &out)
        }
    }

    private mutating func dateActions(
        of author: MemberID, by clock: AuthorClock, _ out: inout Outbox
    ) {
        for action in actionWindow.date(author, by: clock) { out.add(.notify(.action(action))) }
    }

    private func clock(of author: MemberID) -> AuthorClock {
        let lastHeard = peers.detector.peers[author]?.heardWall
        return AuthorClock(
            now: now, lead: peers.measuredClockLead(of: author), lastHeard: lastHeard)
    }

    /// The delivered actions in all members' windows, in stamp order. A new subscriber starts with
    /// these and misses none that follow. If they exceed the size limit, only the newest are
    /// included.
    public var deliveredActions: [ApplicationAction] {
        let all = roster.orderedIDs.flatMap { actionWindow.delivered(of: $0, at: moment) }
            .sorted { $0.id < $1.id }
        var bytes = 0
        return all.suffix(
            all.reversed().prefix { action in
                bytes += action.size
                return bytes <= NewsroomLimits.actionBacklogBytes
            }.count)
    }

    package mutating func restoreActions(_ boot: Boot, _ out: inout Outbox) {
        guard let last = actionWindow.restore(boot, at: now) else { return }
        out.write([.forgetOwnActions(through: last)])
    }
}
