internal import Replication

/// The links that are up, and the addresses to dial.
public struct LinkTable: Hashable, Sendable {
    /// The TCP links that are up.
    public private(set) var links: [LinkID: Link] = [:]
    /// The links to ask once their pause is over: a beacon has shown that something is lacking.
    private(set) var digestsOwed: Set<LinkID> = []
    /// The addresses known.
    public internal(set) var addresses = AddressBook()
    /// Who last refused a link of this node, if any member did. It tells a newcomer why nobody lets
    /// it in.
    public private(set) var lastRebuff: Rebuff?

    /// The links over which entries flow, in order.
    func greeted(except source: LinkID? = nil) -> [LinkID] {
        var ids: [LinkID] = []
        // order-free: sorted
        for (id, link) in links where id != source && link.isGreeted && !link.isEnding {
            ids.append(id)
        }
        ids.sort()
        return ids
    }

    /// The first of the greeted links to a member's newest run.
    func direct(to member: MemberID) -> LinkID? {
        var best: (run: Instance, id: LinkID)?
        // order-free: a maximum
        for (id, link) in links where link.member == member && link.isGreeted && !link.isEnding {
            let run = link.hello?.instance ?? .lowest
            if best.map({ $0.run < run || $0.run == run && id < $0.id }) ?? true {
                best = (run, id)
            }
        }
        return best?.id
    }

    func isLinked(to member: MemberID) -> Bool { links.values.contains { $0.member == member } }

    mutating func open(_ id: LinkID, _ link: Link) {
        links[id] = link
        if link.isDialled { addresses.reached(link.endpoint, link.member, at: link.since) }
    }

    mutating func close(_ id: LinkID) -> Link? {
        digestsOwed.remove(id)
        return links.removeValue(forKey: id)
    }

    mutating func end(_ id: LinkID) { links[id]?.isEnding = true }

    /// The other side closes a link. Anyone may say no; only who knows the newsroom says it for
    /// that.
    mutating func end(_ id: LinkID, because refusal: Refusal, _ roster: Roster, at now: Time) {
        guard let link = links[id] else { return }
        links[id]?.isEnding = true
        let hasTwin = greeted(except: id).contains { links[$0]?.member == link.member }
        if !hasTwin { addresses.failed(link.endpoint, at: now.monotonic) }
        if refusal != .enoughLinks, link.hello != nil || roster.includes(link.member) {
            note(refusal, on: id, at: now)
        }
    }

    /// Notes why a newcomer is not let in over a link. Who does not know it says nothing against
    /// who knows why.
    mutating func note(_ refusal: Refusal, on id: LinkID, at now: Time) {
        guard let link = links[id], refusal.isFinal || lastRebuff?.refusal.isFinal != true else {
            return
        }
        let since = lastRebuff?.refusal == refusal ? lastRebuff?.since : nil
        lastRebuff = Rebuff(
            refusal: refusal, endpoint: link.endpoint,
            clockLead: link.hello?.wall.map {
                .milliseconds($0.millisecondsSinceEpoch - now.wall.millisecondsSinceEpoch)
            },
            since: since ?? now.monotonic)
    }

    /// The links that did not show in time that they belong here, in order.
    func overdue(at now: Moment) -> [LinkID] {
        var ids: [LinkID] = []
        // order-free: sorted
        for (id, link) in links
        where !link.isGreeted && !link.isEnding && now - link.since > NewsroomLimits.greetWithin {
            ids.append(id)
        }
        return ids.sorted()
    }

    mutating func hear(_ hello: Hello, on id: LinkID) { links[id]?.hello = hello }

    /// Whether this side has not greeted on this link yet; now it does.
    mutating func greetsFirst(on id: LinkID) -> Bool {
        defer { links[id]?.hasGreeted = true }
        return links[id]?.hasGreeted == false
    }

    /// Whether this side has not shown yet on this link that it is a member; now it does.
    mutating func introduces(on id: LinkID) -> Bool {
        defer { links[id]?.isIntroduced = true }
        return links[id]?.isIntroduced == false
    }

    mutating func greet(_ id: LinkID, at now: Moment) {
        guard let link = links[id], let hello = link.hello else { return }
        links[id]?.isGreeted = true
        if link.isDialled { addresses.met(link.member, at: link.endpoint) }
        addresses.learn(
            Endpoint(host: link.endpoint.host, port: hello.port), member: link.member,
            isKept: true, at: now)
    }

    mutating func change(_ id: LinkID, _ change: (inout Link) -> Void) {
        if var link = links[id] {
            change(&link)
            links[id] = link
        }
    }

    mutating func expel(_ id: LinkID) { links[id]?.isGreeted = false }

    mutating func keepExpired(_ facts: [Fact], on id: LinkID) { links[id]?.expired = facts }

    /// The other side has shown that it is a member: the facts that it brought count after all.
    mutating func takeExpired(on id: LinkID) -> [Fact]? {
        defer { links[id]?.expired = nil }
        return links[id]?.expired
    }

    /// The links among these on which a key of this generation was not handed over; now it is.
    mutating func handKey(_ generation: UInt32, to ids: [LinkID]) -> [LinkID] {
        let targets = ids.filter { links[$0]?.handedKey != generation }
        for id in targets { links[id]?.handedKey = generation }
        return targets
    }

    /// Notes what the other side has shown to hold, while this node lacks some of it.
    mutating func expect(_ digest: Digest?, on id: LinkID) { links[id]?.awaited = digest }

    /// Notes what a delta says that it brought of a run, as far as signed writes show that there is
    /// so much.
    mutating func note(
        _ delta: NewsroomDelta, of log: InstanceLog<EntryKey, NewsroomPayload>, on id: LinkID
    ) {
        guard log.instance == delta.instance else { return }
        change(id) { link in
            let last = link.brought.members[delta.member]
            let reached = max(
                log.contiguous, last?.instance == log.instance ? last?.version ?? .zero : .zero)
            // A range that does not join on follows one that was refused.
            guard delta.from <= reached else { return }
            let said = max(reached, min(delta.upTo, log.newest))
            link.brought.members[delta.member] =
                said > log.contiguous ? Progress(instance: log.instance, version: said) : nil
        }
    }

    /// Has every link asked for all that is lacking: some of it was not taken in.
    mutating func forgetBrought() {
        for id in links.keys { links[id]?.brought = Digest() }  // order-free: each on its own
    }

    mutating func sendsDigest(on id: LinkID, at now: Moment) -> Bool {
        guard let link = links[id], link.isGreeted,
            link.lastDigest.map({ now - $0 >= NewsroomLimits.syncPause }) ?? true
        else { return false }
        links[id]?.lastDigest = now
        digestsOwed.remove(id)
        return true
    }

    mutating func oweDigest(on id: LinkID) { digestsOwed.insert(id) }

    /// The other side has brought something: what else it holds is asked for without a pause.
    mutating func goesOn(on id: LinkID) { links[id]?.lastDigest = nil }

    /// Whether the other side is shown now all of members of whom it holds something else.
    mutating func startsComparison(on id: LinkID, at now: Moment) -> Bool {
        guard let link = links[id],
            link.lastComparison.map({ now - $0 >= NewsroomLimits.comparisonPause }) ?? true
        else { return false }
        links[id]?.lastComparison = now
        return true
    }

    /// Keeps one link a member, and few dialled ones in all; gives the link that is one too many.
    mutating func prune(after id: LinkID, of member: MemberID, isBehind: Bool) -> LinkID? {
        guard let link = links[id] else { return nil }
        let lower = min(member, link.member)
        for (other, twin) in links.sorted(by: { $0.key < $1.key })
        where other != id && twin.member == link.member && twin.isGreeted {
            if let hello = link.hello, let twinHello = twin.hello,
                hello.instance != twinHello.instance
            {
                // An older run on a newer link is another machine with the same key, or one whose
                // old disk was put back: it is to hear of the newer one.
                guard hello.instance > twinHello.instance else { continue }
                // At another address it may be a copy, and this node all that joins the two. A link
                // that is dead ends by itself.
                guard twin.endpoint.host == link.endpoint.host else { continue }
                // The other side has restarted; what is left of its last run is dead.
                return other
            }
            // Both sides judge alike: the lower member's dial stays; of two, the newer one.
            let twinDialler = twin.isDialled ? member : twin.member
            let dialler = link.isDialled ? member : link.member
            return twinDialler == lower && dialler != lower ? id : other
        }
        if isBehind {
            // Kept until what it brings has come; later links are over the cap with it.
            links[id]?.isCatchingUp = true
            return nil
        }
        let dialled = links.values.filter { $0.isDialled && $0.isGreeted }.count  // order-free
        return link.isDialled && dialled > NewsroomLimits.activeLinks ? id : nil
    }

    /// What a link over the cap was opened for has come. It stays, for it may be all that joins two
    /// halves of the newsroom, and another makes room for it: that one comes out.
    mutating func caughtUp(on id: LinkID, using random: inout SplitMix64) -> LinkID? {
        guard links[id]?.isCatchingUp == true else { return nil }
        links[id]?.isCatchingUp = false
        // order-free: sorted
        let dialled = links.filter { _, link in
            link.isDialled && link.isGreeted && !link.isEnding && !link.isCatchingUp
        }.keys.sorted()
        guard dialled.count > NewsroomLimits.activeLinks else { return nil }
        return dialled.filter { $0 != id }.randomElement(using: &random)
    }

    /// Dials the addresses that promise something: strangers, members not heard, and a few more. If
    /// none is due, says until when that stays so unless something happens.
    mutating func dial(
        as member: MemberID, _ peers: [MemberID: Peer], _ roster: Roster, at now: Moment,
        using random: inout SplitMix64
    ) -> (endpoints: [Endpoint], restsUntil: Moment?) {
        // order-free: sets and a count
        let linked = Set(links.values.filter { !$0.isEnding }.map(\.member))
        let dialled = links.values.filter { $0.isDialled && !$0.isEnding }.count
        let missedSince = now - roster.beaconPeriod * 2
        let removed = roster.removed
        var draws = random
        var firstBehind = Moment.never
        let due = addresses.due(at: now, using: &draws) { other in
            guard let other else { return true }
            let peer = peers[other]
            if let since = peer?.behindSince, since > missedSince {
                firstBehind = min(firstBehind, since)
            }
            let isAtEase =
                dialled >= NewsroomLimits.activeLinks
                && peer.map {
                    $0.unproven == nil && $0.status == .here && !$0.isMissed(since: missedSince)
                } ?? false
            return !isAtEase && other != member && !linked.contains(other) && removed[other] == nil
        }
        guard !due.isEmpty else {
            // Whoever lags long enough is missed, and dialled.
            let isNone = firstBehind == .never
            return ([], isNone ? .never : firstBehind + roster.beaconPeriod * 2)
        }
        random = draws
        // order-free: a set
        let linkedHosts = Set(links.values.filter(\.isDialled).map(\.endpoint))
        var catchUps = links.values.filter { $0.isDialled && $0.isCatchingUp }.count  // order-free
        // In a large newsroom echoes prove most runs before a dial could.
        var room = NewsroomLimits.dials
        if roster.isLarge {
            room = max(NewsroomLimits.activeLinks - dialled, NewsroomLimits.proofDials)
        }
        var chosen: [Endpoint] = []
        for endpoint in due where !linkedHosts.contains(endpoint) && room > 0 {
            room -= 1
            let other = addresses.addresses[endpoint]?.member
            if dialled >= NewsroomLimits.activeLinks,
                other.flatMap({ peers[$0] })?.isMissed(since: missedSince) == true
            {
                guard catchUps < NewsroomLimits.catchUpLinks else { continue }
                catchUps += 1
            }
            addresses.dialling(endpoint)
            chosen.append(endpoint)
        }
        return (chosen, nil)
    }
}
