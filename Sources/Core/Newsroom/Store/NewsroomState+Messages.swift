internal import Replication

extension NewsroomState {
    /// Handles a datagram. The fast path carries only updates; all other messages need a link.
    mutating func receive(_ message: Message, from endpoint: Endpoint, _ out: inout Outbox) {
        switch message {
        case .entries(let entries): receive(entries, on: nil, &out)
        case .beacons(let beacons): receive(beacons, from: endpoint, on: nil, &out)
        case .plainAcks(let acks, let voter):
            locking.mutableClaims.receive(acks, by: voter, on: nil, &out)
        case .acks(let acks): locking.mutableClaims.receive(acks, on: nil, &out)
        case .ackRefusal(let refusal): receive(refusal, on: nil, &out)
        case .downReport(let other, let instance): peers.probeReported(other, instance, &out)
        default: node.drop(.outOfPlace)
        }
    }

    /// Handles a message from a TCP link. Until the link is greeted, only its setup is allowed.
    mutating func receive(_ message: Message, on id: LinkID, _ out: inout Outbox) {
        guard let link = peers.linkTable.links[id],
            !(link.isEnding && !roster.includes(link.member))
        else { return node.drop(.outOfPlace) }
        switch message {
        case .hello(let hello):
            guard peers.greet(hello, on: id, digestHint: log.digestHint, &out) else { return }
            return completeGreeting(of: id, &out)
        case .facts(let facts): return adopt(facts, from: id, &out)
        case .refused(let refusal): return peers.refused(refusal, on: id, &out)
        case .newsroomKey(let key):
            guard let brought = peers.receive(key, on: id, &out) else { return }
            return merge(brought, from: id, stranger: link.member, &out)
        default: break
        }
        guard link.isGreeted else { return node.drop(.outOfPlace) }
        // Data from a closing link may be old, for example after a sleep, so it proves nobody
        // alive. A goodbye is valid at any age.
        switch message {
        case .entries(let entries):
            let current = log.leavingOutdatedToSync(entries, on: id, &out)
            receive(current, on: id, &out)
        case .beacons(let beacons):
            let counting = link.isEnding ? beacons.filter(\.isGoodbye) : beacons
            receive(counting, from: nil, on: id, &out)
        case .heardBeacons(let beacons, let ago):
            receive(link.isEnding ? [] : beacons, from: nil, on: id, ago: ago, &out)
        case .plainAcks(let acks, let voter):
            locking.mutableClaims.receive(acks, by: voter, on: id, &out)
        case .relayedAcks(let acks, let voter, let hops):
            locking.mutableClaims.receive(relayed: acks, by: voter, hops: hops, on: id, &out)
        case .downReport(let other, let instance): peers.probeReported(other, instance, &out)
        case .acks(let acks): locking.mutableClaims.receive(acks, on: id, &out)
        case .ackRefusal(let refusal): receive(refusal, on: id, &out)
        case .digest(let digest, let factsDigest):
            if factsDigest != facts.digest { out.send(.facts(facts.ordered), to: [id]) }
            log.reply(to: digest, of: link.member, on: id, &out)
        case .deltas(let deltas): receive(deltas, on: id, &out)
        case .beaconRequest(let members, let follows):
            peers.answer(members, follows: follows, on: id, beaconContent, &out)
        case .history(let message): log.receive(message, from: link.member, on: id, &out)
        case .hello, .facts, .refused, .newsroomKey: break
        }
    }

    private mutating func receive(_ refusal: AckRefusal, on source: LinkID?, _ out: inout Outbox) {
        guard locking.mutableClaims.receive(refusal, on: source, &out) else { return }
        receive(refusal.entries, on: source, &out)
        locking.mutableClaims.prepareRetry(after: refusal)
    }
}
