internal import Logging
internal import Newsroom
internal import Replication

/// Writes a line to the debug log for each step of the protocol: a member found, a claim sent or
/// received, a conflict settled, and an application's action. Ticks and beacons stay out.
struct ProtocolLog {
    private struct Author: Hashable {
        let member: MemberID
        let article: ArticleID
    }

    private let logger: Logger
    /// Each member's claim as it was last logged. Daemons repeat and amend their claims.
    private var logged: [Author: (id: StampID, isHeld: Bool)] = [:]
    /// The addresses that mDNS has reported, with their members once those are known.
    private var discovered: [Endpoint: MemberID?] = [:]

    /// Nil above the level `debug`.
    init?(to logger: Logger) {
        guard logger.logLevel <= .debug else { return nil }
        self.logger = logger
    }

    /// - Parameter state: the state after the action.
    mutating func record(_ action: Action, _ effects: [Effect], in state: NewsroomState) {
        if logged.count + discovered.count > NodeLimits.loggedItems {
            logged = [:]
            discovered = [:]
        }
        switch action {
        case .discovered(let addresses): for address in addresses { record(address, in: state) }
        case .linkUp(_, let member, let endpoint, isDialled: true)
        where discovered[endpoint] == nil:
            logFound(member, at: endpoint, by: "address", in: state)
        case .datagram(let message, _): record(message, receivedBy: "multicast", in: state)
        case .message(_, let message): record(message, receivedBy: "TCP", in: state)
        default: break
        }
        for effect in effects {
            switch effect {
            case .multicast(let message), .send(let message, _):
                record(message, receivedBy: nil, in: state)
            case .notify(.action(let action)):
                var fields = Self.fields(of: action.id, in: state)
                fields["type"] = "\(action.type)"
                logger.debug("dispatched an action", metadata: fields)
            default: continue
            }
        }
    }

    private mutating func record(_ address: DiscoveredAddress, in state: NewsroomState) {
        let earlier = discovered.updateValue(address.member, forKey: address.endpoint) ?? nil
        guard let member = address.member, member != earlier, member != state.member else { return }
        logFound(member, at: address.endpoint, by: "mDNS", in: state)
    }

    private func logFound(
        _ member: MemberID, at endpoint: Endpoint, by means: String, in state: NewsroomState
    ) {
        logger.debug(
            "found a member",
            metadata: [
                "member": Self.name(member, in: state), "at": "\(endpoint)", "by": "\(means)",
            ])
    }

    /// - Parameter transport: nil for a message that this node sends. Its relays are not logged.
    private mutating func record(
        _ message: Message, receivedBy transport: String?, in state: NewsroomState
    ) {
        for entry in message.carriedEntries where transport != nil || entry.member == state.member {
            guard case .claim(let claim) = entry.payload.body, isNews(claim) else { continue }
            var fields = Self.fields(of: claim.id, in: state)
            fields["article"] = "\(claim.article)"
            // A release keeps its claim's id, and has a later stamp of its own.
            if !claim.isHeld { fields["lamport"] = "\(entry.lamport.value)" }
            let held = claim.isTakeover ? "a take-over" : "a claim"
            let kind = claim.isHeld ? held : "a release"
            if let transport {
                // The codec drops an entry with a bad signature before it becomes an action.
                fields["signature"] = "verified"
                fields["via"] = "\(transport)"
            }
            logger.debug("\(transport == nil ? "sent" : "received") \(kind)", metadata: fields)
            logConflict(lostBy: claim, in: state)
        }
    }

    private mutating func isNews(_ claim: Claim) -> Bool {
        let author = Author(member: claim.member, article: claim.article)
        // A loser repeats the winner's claim, which may be outdated when it arrives.
        if let last = logged[author] {
            let isItsRelease = claim.id == last.id && last.isHeld && !claim.isHeld
            guard claim.id > last.id || isItsRelease else { return false }
        }
        logged[author] = (claim.id, claim.isHeld)
        return true
    }

    /// The loser's release says that it has lost, so every node can log the conflict.
    private func logConflict(lostBy claim: Claim, in state: NewsroomState) {
        guard !claim.isHeld, let reason = claim.loss?.reason,
            [.tie, .outvoted, .away].contains(reason),
            let winner = state.locking.claims.lockTable.contests[claim.article]?.deciding?.claim,
            winner.member != claim.member
        else { return }
        logger.debug(
            "settled a conflict",
            metadata: [
                "article": "\(claim.article)", "winner": Self.name(winner.member, in: state),
                "winnerLamport": "\(winner.origin.lamport.value)",
                "loser": Self.name(claim.member, in: state),
                "loserLamport": "\(claim.origin.lamport.value)",
            ])
    }

    private static func fields(of id: StampID, in state: NewsroomState) -> Logger.Metadata {
        ["author": name(id.member, in: state), "lamport": "\(id.lamport.value)"]
    }

    private static func name(_ member: MemberID, in state: NewsroomState) -> Logger.MetadataValue {
        "\(state.roster.members[member].map { "\($0.names.editor)" } ?? "\(member)")"
    }
}
