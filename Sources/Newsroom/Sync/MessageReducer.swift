internal import Replication

extension NewsroomState {
    /// Takes in a datagram. The fast path carries news only; all else needs a link.
    mutating func receive(_ message: Message, from endpoint: Endpoint, _ out: inout Outbox) {
        switch message {
        case .entries(let entries): receive(entries, on: nil, &out)
        case .beacons(let beacons): receive(beacons, from: endpoint, on: nil, &out)
        case .plainAcks(let acks, let voter): receive(acks, by: voter, on: nil, &out)
        case .acks(let acks): receive(acks, on: nil, &out)
        case .ackRefusal(let refusal): receive(refusal, on: nil, &out)
        default: drop(.outOfPlace)
        }
    }

    mutating func receive(_ message: Message, on id: LinkID, _ out: inout Outbox) {
        guard let link = linkTable.links[id], !(link.isEnding && !roster.includes(link.member))
        else { return drop(.outOfPlace) }
        switch message {
        case .hello(let hello): return greet(hello, on: id, &out)
        case .facts(let facts): return adopt(facts, from: id, &out)
        case .refused(let refusal): return refused(refusal, on: id, &out)
        case .newsroomKey(let key): return receive(key, on: id, &out)
        default: break
        }
        guard link.isGreeted else { return drop(.outOfPlace) }
        // What is read from a link that ends, after a sleep for one, may be old: it shows nobody
        // alive. A last word is good at any age.
        switch message {
        case .entries(let entries): receive(entries, on: id, &out)
        case .beacons(let beacons):
            let counting = link.isEnding ? beacons.filter(\.isGoodbye) : beacons
            receive(counting, from: nil, on: id, &out)
        case .heardBeacons(let beacons, let ago):
            receive(link.isEnding ? [] : beacons, from: nil, on: id, ago: ago, &out)
        case .plainAcks(let acks, let voter): receive(acks, by: voter, on: id, &out)
        case .acks(let acks): receive(acks, on: id, &out)
        case .ackRefusal(let refusal): receive(refusal, on: id, &out)
        case .digest(let digest, let factsDigest):
            if factsDigest != facts.digest { out.send(.facts(facts.ordered), to: [id]) }
            reply(to: digest, on: id, &out)
        case .deltas(let deltas): receive(deltas, on: id, &out)
        case .beaconRequest(let members, let follows):
            answer(members, follows: follows, on: id, &out)
        case .history(let message):
            let now = moment
            history?.receive(message, from: link.member, on: id, at: now).forEach { out.add($0) }
        case .hello, .facts, .refused, .newsroomKey: break
        }
    }

    /// Sends what a digest lacks. If the two differ, the own digest follows, which asks for what is
    /// lacking here, and shows the other side when it holds all.
    private mutating func reply(to digest: Digest, on id: LinkID, _ out: inout Outbox) {
        let different = replica.differences(from: digest)
        let isShown = !different.isEmpty && linkTable.startsComparison(on: id, at: moment)
        let deltas =
            isShown
            ? replica.deltas(for: digest, showing: different, from: random.next())
            : replica.deltas(for: digest)
        if !deltas.isEmpty { out.send(.deltas(deltas), to: [id]) }
        linkTable.noteLacking(deltas, on: id, at: moment)
        linkTable.expect(digest, on: id)
        let isLacking = replica.lacks(digest, besides: linkTable.links[id]?.brought ?? Digest())
        noteSynced(with: id, &out)
        if isLacking || !deltas.isEmpty { askForMore(on: id, &out) }
    }

    /// Once all that a peer has shown is held, own claims that still decide are good.
    mutating func noteSynced(with id: LinkID, _ out: inout Outbox) {
        guard let link = linkTable.links[id], let awaited = link.awaited else { return }
        var others = awaited
        others.members[member] = nil
        // What a flood has too much of tells nothing of anybody's locks but its own.
        let period = NewsroomLimits.entriesPeriod
        others.members = others.members.filter { other, _ in
            !quotas.isExceeded(.entries, by: other, within: period, at: moment)
        }
        if replica.lacks(others, besides: link.brought) {
            askForMore(on: id, &out)
        } else {
            linkTable.expect(nil, on: id)
            // An empty digest shows nothing: every member has written something.
            if !link.isEnding && !awaited.members.isEmpty { detector.noteSync() }
        }
    }

    /// Asks over one link for what it holds more; not too often.
    mutating func askForMore(on id: LinkID, _ out: inout Outbox) {
        guard linkTable.sendsDigest(on: id, at: moment), let link = linkTable.links[id] else {
            return
        }
        var digest = replica.digest
        digest.merge(link.brought)
        // Or all would send it again and again what it does not take in.
        // order-free: each on its own
        for (other, progress) in link.awaited?.members ?? [:]
        where quotas.isResting(from: other, at: moment)
            && replica.lacks(Digest([other: progress]))
        {
            digest.members[other] = progress
        }
        if cloneWatch.isYielding, let twin = cloneWatch.twin {
            digest.members[member] = Progress(instance: twin.run, version: twin.version)
        }
        out.send(.digest(digest, factsDigest: facts.digest), to: [id])
    }

    /// A beacon shows that its member holds something that this node lacks: ask the member, or
    /// anyone else.
    ///
    /// - Parameter isNew: it is known to be, and did not wait in a socket while this machine slept.
    mutating func syncIfBehind(_ beacon: Beacon, isNew: Bool, _ out: inout Outbox) {
        let isBehind =
            !(replica.namespaces[beacon.member]?.progress.map {
                $0.instance == beacon.instance && $0.version >= beacon.version
            } ?? false)
        let isAlike = beacon.digestHint == digestHint
        // Equal hints stand for equal state, as good as a digest that shows nothing new.
        if isNew && !isBehind && isAlike { detector.noteSync() }
        let direct = linkTable.direct(to: beacon.member)
        detector.note(beacon.member, isMissed: isBehind && direct == nil, at: moment)
        if let link = direct {
            let progress = replica.namespaces[beacon.member]?.progress ?? .zero
            linkTable.noteBehind(at: isBehind ? progress : nil, on: link, now: moment)
            if !isBehind, let surplus = linkTable.caughtUp(on: link, using: &random) {
                end(surplus, &out)
            }
            if isBehind { linkTable.oweDigest(on: link) }
            if isBehind || !isAlike { askForMore(on: link, &out) }
        } else if isBehind, let link = linkTable.greeted().randomElement(using: &random) {
            linkTable.oweDigest(on: link)
            askForMore(on: link, &out)
        }
    }

    /// A hash of facts and progress. It may collide: it only starts syncs.
    package var digestHint: UInt64 { facts.digest.mixed(into: replica.mark) }
}
