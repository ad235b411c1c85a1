package import Replication

/// The links that are up, and the addresses to dial.
public struct LinkTable: Hashable, Sendable {
    /// The TCP links that are up.
    public private(set) var links: [LinkID: Link] = [:]
    public internal(set) var addresses = AddressBook()
    /// The last refusal of this node's link by a member. It tells a newcomer why it is not
    /// admitted.
    public private(set) var lastJoinRejection: JoinRejection?

    /// Returns the links that have completed the handshake and are not closing, sorted.
    package func greeted(except source: LinkID? = nil) -> [LinkID] {
        var ids: [LinkID] = []
        // order-free: sorted
        for (id, link) in links where id != source && link.isGreeted && !link.isEnding {
            ids.append(id)
        }
        ids.sort()
        return ids
    }

    /// Returns the oldest established link to a member's newest instance.
    package func direct(to member: MemberID) -> LinkID? {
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
        links.removeValue(forKey: id)
    }

    mutating func end(_ id: LinkID) { links[id]?.isEnding = true }

    /// Records that the peer is closing a link. Anyone can send a refusal, so its reason is kept
    /// only if the peer knows the newsroom.
    mutating func end(_ id: LinkID, because refusal: Refusal, _ roster: Roster, at now: Time) {
        guard let link = links[id] else { return }
        links[id]?.isEnding = true
        let hasOtherLink = greeted(except: id).contains { links[$0]?.member == link.member }
        if !hasOtherLink { addresses.failed(link.endpoint, at: now.monotonic) }
        if refusal != .enoughLinks, link.hello != nil || roster.includes(link.member) {
            recordRejection(refusal, on: id, at: now)
        }
    }

    /// Records why a newcomer was refused on a link. A refusal from a peer that lacks information
    /// does not replace a final one.
    mutating func recordRejection(_ refusal: Refusal, on id: LinkID, at now: Time) {
        guard let link = links[id], refusal.isFinal || lastJoinRejection?.refusal.isFinal != true
        else {
            return
        }
        let since = lastJoinRejection?.refusal == refusal ? lastJoinRejection?.since : nil
        lastJoinRejection = JoinRejection(
            refusal: refusal, endpoint: link.endpoint,
            clockLead: link.hello?.wall?.lead(over: now.wall),
            since: since ?? now.monotonic)
    }

    /// Returns the links that did not complete the handshake in time, sorted.
    func overdue(at now: Moment) -> [LinkID] {
        var ids: [LinkID] = []
        // order-free: sorted
        for (id, link) in links
        where !link.isGreeted && !link.isEnding && now - link.since > NewsroomLimits.greetingTimeout
        {
            ids.append(id)
        }
        return ids.sorted()
    }

    mutating func hear(_ hello: Hello, on id: LinkID) { links[id]?.hello = hello }

    /// Marks this node's hello as sent on a link. Returns true if it had not been sent before.
    mutating func greetsFirst(on id: LinkID) -> Bool {
        defer { links[id]?.hasGreeted = true }
        return links[id]?.hasGreeted == false
    }

    /// Marks the proof of membership as sent on a link. Returns true if it had not been sent
    /// before.
    mutating func introduces(on id: LinkID) -> Bool {
        defer { links[id]?.isIntroduced = true }
        return links[id]?.isIntroduced == false
    }

    /// Completes a link's handshake. Returns the records that store the peer's address, which both
    /// ends need, because either may start first tomorrow.
    mutating func greet(_ id: LinkID, at now: Moment) -> [Record] {
        guard let link = links[id], let hello = link.hello else { return [] }
        links[id]?.isGreeted = true
        if link.isDialled { addresses.set(link.endpoint, isForwarded: link.isForwarded) }
        let port = link.isDialled ? link.endpoint.port : hello.port
        return addresses.met(
            link.member, at: Endpoint(host: link.endpoint.host, port: port),
            isDialled: link.isDialled, now: now)
    }

    mutating func expel(_ id: LinkID) { links[id]?.isGreeted = false }

    mutating func keepExpired(_ facts: [Fact], on id: LinkID) { links[id]?.expired = facts }

    /// Removes and returns the roster facts that a peer sent along with an expired invite. They are
    /// held back until the peer proves, with the newsroom key, that it had joined before the invite
    /// expired.
    mutating func takeExpired(on id: LinkID) -> [Fact]? {
        defer { links[id]?.expired = nil }
        return links[id]?.expired
    }

    /// Marks this key generation as sent on the links, and returns those that did not have it yet.
    mutating func handKey(_ generation: UInt32, to ids: [LinkID]) -> [LinkID] {
        let targets = ids.filter { links[$0]?.handedKey != generation }
        for id in targets { links[id]?.handedKey = generation }
        return targets
    }

    /// Keeps one link per member and limits the dialled links. Returns the link to close, if any.
    ///
    /// - Parameter isCovered: returns whether a member is heard by multicast.
    mutating func prune(
        after id: LinkID, of member: MemberID, isBehind: Bool, isCovered: (MemberID) -> Bool
    ) -> LinkID? {
        guard let link = links[id] else { return nil }
        let lower = min(member, link.member)
        for (other, existing) in links.sorted(by: { $0.key < $1.key })
        where other != id && existing.member == link.member && existing.isGreeted {
            if let hello = link.hello, let existingHello = existing.hello,
                hello.instance != existingHello.instance
            {
                // An older instance on a newer link is another machine with the same key, or a
                // restored disk. Keep the link, so that it learns of the newer instance.
                guard hello.instance > existingHello.instance else { continue }
                // At another address it may be a duplicate, and this node may be the only path
                // between the two. A dead link closes by itself.
                guard existing.endpoint.host == link.endpoint.host else { continue }
                // The peer has restarted, so the link to its previous instance is dead.
                return other
            }
            // Both sides apply the same rule: keep the lower member's dial, or else the newer link.
            let existingDialler = existing.isDialled ? member : existing.member
            let dialler = link.isDialled ? member : link.member
            return existingDialler == lower && dialler != lower ? id : other
        }
        if isBehind {
            // Keep the link until its entries have arrived. It counts towards the limit for later
            // links.
            links[id]?.isCatchingUp = true
            return nil
        }
        let dialled = links.values.filter { $0.isDialled && $0.isGreeted }.count  // order-free
        guard link.isDialled, dialled > NewsroomLimits.activeLinks else { return nil }
        let spare = leastNeeded(among: greeted().filter { links[$0]?.isDialled == true }, isCovered)
        return spare.contains(id) ? id : spare.first
    }

    /// Returns the links that are the best to close. A link that multicast cannot replace may be
    /// the only path to another site, and is most likely that if its address was configured.
    private func leastNeeded(among ids: [LinkID], _ isCovered: (MemberID) -> Bool) -> [LinkID] {
        let needs = ids.map { id in
            guard let link = links[id], !isCovered(link.member) else { return 0 }
            return addresses.configured.contains(link.endpoint) ? 2 : 1
        }
        let least = needs.min()
        return zip(ids, needs).filter { $1 == least }.map(\.0)
    }

    /// Records that a link over the limit has delivered its entries, and returns another link to
    /// close instead. This one stays, because it may be the only path between two halves of the
    /// newsroom.
    mutating func caughtUp(
        on id: LinkID, using random: inout SplitMix64, isCovered: (MemberID) -> Bool
    ) -> LinkID? {
        guard links[id]?.isCatchingUp == true else { return nil }
        links[id]?.isCatchingUp = false
        let dialled = links.filter { _, link in
            link.isDialled && link.isGreeted && !link.isEnding && !link.isCatchingUp
        }.keys.sorted()
        guard dialled.count > NewsroomLimits.activeLinks else { return nil }
        let spare = leastNeeded(among: dialled.filter { $0 != id }, isCovered)
        return spare.randomElement(using: &random)
    }

    /// Chooses the addresses to dial: unknown daemons, members that are not heard, and a few more.
    /// If none is due, also returns the time until which that holds unless an event occurs.
    mutating func dial(
        as member: MemberID, _ peers: [MemberID: Peer], _ roster: Roster, at now: Moment,
        using random: inout SplitMix64, beaconSource: (MemberID) -> Endpoint? = { _ in nil }
    ) -> (endpoints: [Endpoint], restsUntil: Moment?) {
        let linked = Set(links.values.filter { !$0.isEnding }.map(\.member))
        let dialled = links.values.filter { $0.isDialled && !$0.isEnding }.count
        let missedSince = now - roster.beaconPeriod * 2
        let removed = roster.removed
        var draws = random
        var firstBehind = Moment.never
        let due = addresses.due(at: now, using: &draws, beaconSource: beaconSource) { other in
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
            // A member whose entries stay missing for long enough will be dialled.
            let isNone = firstBehind == .never
            return ([], isNone ? .never : firstBehind + roster.beaconPeriod * 2)
        }
        random = draws
        let linkedHosts = Set(links.values.filter(\.isDialled).map(\.endpoint))
        var catchUps = links.values.filter { $0.isDialled && $0.isCatchingUp }.count  // order-free
        // In a large newsroom, echoes prove most instances alive before a dial could.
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

    package func links(towards member: MemberID, or others: [LinkID]) -> [LinkID] {
        direct(to: member).map { [$0] } ?? others
    }
}
