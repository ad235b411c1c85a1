package import Replication

extension PeerLayer {
    package mutating func linkUp(
        _ id: LinkID, _ other: MemberID, _ endpoint: Endpoint, isDialled: Bool, digestHint: UInt64,
        _ out: inout Outbox
    ) {
        if other == member {
            // mDNS and multicast also report this node's own address.
            linkTable.addresses.forget(endpoint)
            return out.add(.close(id))
        }
        if isDialled { pathTable.clearFailedDials(of: other) }
        // Links of non-members do not reduce the number available to members.
        let beside = roster.includes(other) ? NewsroomLimits.strangersLinks : 0
        guard linkTable.links.count < NewsroomLimits.links + beside else {
            node.drop(.linkCap)
            if isDialled { linkTable.addresses.failed(endpoint, at: moment) }
            return refuse(id, .enoughLinks, &out)
        }
        detector.followLinks()
        linkTable.open(
            id, Link(member: other, endpoint: endpoint, isDialled: isDialled, since: moment))
        // A listener sends nothing to a non-member until that proves that it knows the newsroom.
        if isDialled || roster.includes(other) { sayHello(on: id, digestHint, &out) }
    }

    private mutating func sayHello(on id: LinkID, _ digestHint: UInt64, _ out: inout Outbox) {
        guard let other = linkTable.links[id]?.member, linkTable.greetsFirst(on: id) else { return }
        let tag = Hello.tag(
            of: membership.newsroom, from: member, to: other, hash: out.signing.hash)
        var hello = Hello(
            tag: tag,
            instance: node.instance, lamport: node.clock.now, factsDigest: facts.digest,
            port: node.port,
            // A non-member must learn nothing about the members.
            digestHint: !roster.includes(other) ? 0 : digestHint, wall: now.wall,
            proof: membership.invitation == nil ? nil : out.signing.proveInvite(over: tag))
        hello.readsFormat1 = true
        out.send(.hello(hello), to: [id])
    }

    /// Sends proof of this node's membership if the peer may lack it. The proof contains names, so
    /// it goes only to members, and to peers that this node dialled and that know the newsroom.
    mutating func introduce(on id: LinkID, _ out: inout Outbox) {
        guard membership.invitation == nil, linkTable.links[id]?.hello?.factsDigest != facts.digest,
            linkTable.introduces(on: id)
        else { return }
        out.send(.facts(facts.credential(of: member)), to: [id])
    }

    package mutating func linkDown(_ id: LinkID, isClosedByPeer: Bool, _ out: inout Outbox) {
        guard let link = linkTable.close(id) else { return }
        detector.followLinks()
        let other = link.member
        guard link.isGreeted, !link.isEnding, !linkTable.isLinked(to: other),
            let peer = detector.peers[other], peer.status != .gone
        else { return }
        // A broken link is the first sign of a crash, so probe immediately.
        detector.suspect(other, hasClosedLink: isClosedByPeer)
        linkTable.addresses.resetBackoff(of: other, at: moment)
        dialSoon(&out)
    }

    package mutating func dialFailed(_ endpoint: Endpoint, isRefused: Bool, _ out: inout Outbox) {
        let address = linkTable.addresses.addresses[endpoint]
        linkTable.addresses.failed(endpoint, at: moment, most: longestDialPause(address))
        guard let address, let other = address.member else { return }
        pathTable.recordFailedDial(to: endpoint, of: other, at: moment)
        if isRefused, mayHaveCrashed(other, at: endpoint) { out.add(.probePath(endpoint)) }
        guard let peer = detector.peers[other], peer.isSuspect, peer.status == .quiet else {
            if address.isDueAgain { dialSoon(&out) }
            return
        }
        // A dying process may still accept the first dial and then reset it, so repeat that dial.
        // The member's other addresses are tried at once too.
        if !isRefused && address.failures == 0 { linkTable.addresses.hasten(other, at: moment) }
        dialSoon(&out)
    }

    /// Returns the maximum dial backoff for an address. It is short for a member that is heard,
    /// which will soon be reachable, as after a partition. Without multicast only dials detect that
    /// the network is back, so the fewer members are missing, the sooner each is retried.
    private func longestDialPause(_ address: Address?) -> Span {
        guard let other = address?.member, roster.includes(other) else {
            return NewsroomLimits.dialPauseMax
        }
        if detector.peers[other]?.status == .here { return NewsroomLimits.dialPauseHeard }
        guard !roster.isLarge else { return NewsroomLimits.dialPauseMax }
        let here = detector.watch.hereCount
        let shared = NewsroomLimits.dialPause * Int64(max(0, roster.members.count - 1 - here))
        return min(max(NewsroomLimits.dialPauseHeard, shared), NewsroomLimits.dialPauseMax)
    }

    package mutating func discovered(_ addresses: [DiscoveredAddress], _ out: inout Outbox) {
        for address in addresses where address.member != member {
            if !linkTable.addresses.take(address, at: moment) { node.drop(.hintCap) }
        }
        dialSoon(&out)
    }

    /// Handles the peer's hello. Returns false if the handshake must not go on.
    package mutating func greet(
        _ hello: Hello, on id: LinkID, digestHint: UInt64, _ out: inout Outbox
    )
        -> Bool
    {
        guard let link = linkTable.links[id], link.hello == nil else {
            node.drop(.outOfPlace)
            return false
        }
        let tag = Hello.tag(
            of: membership.newsroom, from: link.member, to: member, hash: out.signing.hash)
        guard hello.tag == tag else {
            recordFormat1Greeting(hello, from: link.member)
            node.drop(.otherNewsroom)
            refuse(id, .otherNewsroom, &out)
            return false
        }
        linkTable.hear(hello, on: id)
        sayHello(on: id, digestHint, &out)
        if roster.removed[link.member] != nil {
            node.drop(.refusedLink)
            out.send(.facts(facts.evidence(against: link.member)), to: [id])
            // The member that removed the peer may itself be removed, and only the peer may know
            // that.
            if hello.factsDigest == facts.digest { refuse(id, .removed, &out) }
            return false
        }
        if turnsAway(hello) {
            refuse(id, .notAMember, &out)
            return false
        }
        if let proof = hello.proof { answerInviteProof(proof, on: id, &out) }
        // The dialler identifies itself first, so a non-member learns no names before that.
        if link.isDialled { introduce(on: id, &out) }
        return true
    }

    /// Completes the handshake once the peer has sent its hello and is known to be a member.
    /// Returns the link if it has done so now.
    package mutating func completeHandshake(of id: LinkID, _ out: inout Outbox) -> Link? {
        guard let link = linkTable.links[id], let hello = link.hello, !link.isGreeted,
            roster.includes(link.member)
        else { return nil }
        let addressRecords = linkTable.greet(id, at: moment)
        sight(link.member, at: link.endpoint.host, isForwarded: link.isForwarded)
        membership.advanceClockOnGreeting(hello.lamport, from: link.member)
        takeRank()
        if !addressRecords.isEmpty { out.write(addressRecords) }
        introduce(on: id, &out)
        // Send the facts first, because they identify the current newsroom key.
        if hello.factsDigest != facts.digest { out.send(.facts(facts.ordered), to: [id]) }
        sendKey(to: [id], &out)
        return link
    }

    /// Closes the link that a new one to this member has made unnecessary.
    package mutating func pruneLinks(after id: LinkID, to other: MemberID, _ out: inout Outbox) {
        let isBehind = detector.peers[other]?.behindSince != nil
        let covered = linkedMembersOnMulticast
        let surplus = linkTable.prune(
            after: id, of: member, isBehind: isBehind, isCovered: covered.contains)
        if let surplus { end(surplus, &out) }
    }

    mutating func end(_ id: LinkID, _ out: inout Outbox) {
        guard linkTable.links[id]?.isEnding == false else { return }
        refuse(id, .enoughLinks, &out)
    }

    mutating func refuse(_ id: LinkID, _ refusal: Refusal, _ out: inout Outbox) {
        // Back off from an address whose daemon does not belong to the newsroom.
        if refusal != .enoughLinks, let link = linkTable.links[id], link.isDialled {
            linkTable.addresses.failed(link.endpoint, at: moment)
        }
        linkTable.end(id)
        detector.followLinks()
        out.send(.refused(refusal), to: [id])
        out.add(.close(id))
    }

    /// Closes links that did not complete the handshake in time.
    package mutating func closeUngreeted(_ out: inout Outbox) {
        for id in linkTable.overdue(at: moment) {
            node.drop(.refusedLink)
            let isExpired = linkTable.links[id]?.expired != nil
            refuse(id, isExpired ? .inviteExpired : .notAMember, &out)
        }
    }

    /// Dials immediately, except in a large newsroom, where scanning the addresses is slow and the
    /// next tick is soon enough.
    package mutating func dialSoon(_ out: inout Outbox) {
        if !roster.isLarge { dialDue(&out) }
    }

    package mutating func dialDue(_ out: inout Outbox) {
        guard membership.isActive,
            moment >= linkTable.addresses.nextDue || detector.watch.isDue(.dialling, at: moment)
        else { return }
        let dials = linkTable.dial(
            as: member, detector.peers, roster, at: moment, using: &membership.node.random,
            beaconSource: { [pathTable] in pathTable.receptions[$0]?.source })
        if let end = dials.restsUntil { detector.postponeScan(.dialling, until: end) }
        for endpoint in dials.endpoints { out.add(.dial(endpoint)) }
    }

    package mutating func refused(_ refusal: Refusal, on id: LinkID, _ out: inout Outbox) {
        linkTable.end(id, because: refusal, roster, at: now)
        detector.followLinks()
        out.add(.close(id))
    }

    /// Dials a member without waiting for the backoff of earlier dials.
    package mutating func redial(_ other: MemberID, _ out: inout Outbox) {
        linkTable.addresses.hasten(other, at: moment)
        dialSoon(&out)
    }

    /// Returns whether acks need a relay to reach a member.
    package func needsRelay(to claimant: MemberID) -> Bool {
        linkTable.direct(to: claimant) == nil && !isReachedByMulticast(claimant)
    }

    /// Returns a link that leads towards a member to which this node has no link.
    package mutating func nextHop(towards claimant: MemberID, except source: LinkID?) -> LinkID? {
        let links = linkTable.greeted(except: source)
        if let feed = detector.peers[claimant]?.feed.link, links.contains(feed) { return feed }
        let neighbour = links.first { id in
            linkTable.links[id].flatMap { path(from: claimant, to: $0.member) }?.isLinked == true
        }
        return neighbour ?? links.randomElement(using: &membership.node.random)
    }
}
