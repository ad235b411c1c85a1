internal import Replication

extension NewsroomState {
    mutating func linkUp(
        _ id: LinkID, _ other: MemberID, _ endpoint: Endpoint, isDialled: Bool,
        _ out: inout Outbox
    ) {
        if other == member {
            // mDNS and multicast bring this node its own address, too.
            linkTable.addresses.forget(endpoint)
            return out.add(.close(id))
        }
        // Whatever strangers may have is room beside that of members.
        let beside = roster.includes(other) ? NewsroomLimits.strangersLinks : 0
        guard linkTable.links.count < NewsroomLimits.links + beside else {
            drop(.linkCap)
            if isDialled { linkTable.addresses.failed(endpoint, at: moment) }
            return refuse(id, .enoughLinks, &out)
        }
        detector.followLinks()
        linkTable.open(
            id, Link(member: other, endpoint: endpoint, isDialled: isDialled, since: moment))
        // To a stranger a listener says nothing: whoever dials first shows that it knows the
        // newsroom.
        if isDialled || roster.includes(other) { sayHello(on: id, &out) }
    }

    private mutating func sayHello(on id: LinkID, _ out: inout Outbox) {
        guard let other = linkTable.links[id]?.member, linkTable.greetsFirst(on: id) else { return }
        let tag = Hello.tag(of: newsroom, from: member, to: other, hash: out.signing.hash)
        var hello = Hello(
            tag: tag,
            instance: instance, lamport: clock.now, factsDigest: facts.digest, port: port,
            // A stranger need not know who there is.
            digestHint: !roster.includes(other) ? 0 : digestHint, wall: now.wall,
            proof: invitation == nil ? nil : out.signing.proveInvite(over: tag))
        hello.readsFormat1 = true
        out.send(.hello(hello), to: [id])
    }

    /// Shows the other side that this one is a member, if it may not know: with names in clear, so
    /// only to members, and to whom this side dialled and who knows the newsroom.
    mutating func introduce(on id: LinkID, _ out: inout Outbox) {
        guard invitation == nil, linkTable.links[id]?.hello?.factsDigest != facts.digest,
            linkTable.introduces(on: id)
        else { return }
        out.send(.facts(facts.credential(of: member)), to: [id])
    }

    mutating func linkDown(_ id: LinkID, _ out: inout Outbox) {
        guard let link = linkTable.close(id) else { return }
        detector.followLinks()
        let other = link.member
        guard link.isGreeted, !link.isEnding, !linkTable.isLinked(to: other),
            let peer = detector.peers[other], peer.status != .gone
        else { return }
        // A broken link is the first sign of a crash: probe at once.
        detector.suspect(other)
        linkTable.addresses.hasten(other, at: moment)
        dialSoon(&out)
    }

    mutating func dialFailed(_ endpoint: Endpoint, isRefused: Bool, _ out: inout Outbox) {
        let address = linkTable.addresses.addresses[endpoint]
        linkTable.addresses.failed(endpoint, at: moment, most: longestDialPause(address))
        // A hint, which anyone can give, says nothing of where the member really is.
        guard isRefused, let other = address?.member, address?.isKept == true,
            let peer = detector.peers[other], peer.isSuspect, !linkTable.isLinked(to: other)
        else { return }
        takeLeave(of: other, saysGoodbye: false, &out)
    }

    /// Whoever is heard can be reached before long, as after a partition. Where multicast does not
    /// pass, dials alone tell that the network is back: the fewer members are missing, the sooner
    /// each is tried again.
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

    mutating func discovered(_ hints: [Hint], _ out: inout Outbox) {
        for hint in hints where hint.member != member {
            if !linkTable.addresses.take(hint, at: moment) { drop(.hintCap) }
        }
        dialSoon(&out)
    }

    /// Takes in the other side's greeting; members begin to exchange what they hold.
    mutating func greet(_ hello: Hello, on id: LinkID, _ out: inout Outbox) {
        guard let link = linkTable.links[id], link.hello == nil else { return drop(.outOfPlace) }
        let tag = Hello.tag(of: newsroom, from: link.member, to: member, hash: out.signing.hash)
        guard hello.tag == tag else {
            noteFormat1Greeting(hello, from: link.member)
            drop(.otherNewsroom)
            return refuse(id, .otherNewsroom, &out)
        }
        linkTable.hear(hello, on: id)
        sayHello(on: id, &out)
        if roster.removed[link.member] != nil {
            drop(.refusedLink)
            out.send(.facts(facts.evidence(against: link.member)), to: [id])
            // Whoever removed it may be out itself, and only it may know that.
            if hello.factsDigest == facts.digest { refuse(id, .removed, &out) }
            return
        }
        if turnsAway(hello, on: link) { return refuse(id, .notAMember, &out) }
        if let proof = hello.proof { welcome(proof, on: id, &out) }
        // Whoever dialled shows first who it is; a stranger learns no names before that.
        if link.isDialled { introduce(on: id, &out) }
        completeGreeting(of: id, &out)
    }

    /// Goes on with a link whose other side has greeted and is known as a member.
    mutating func completeGreeting(of id: LinkID, _ out: inout Outbox) {
        guard let link = linkTable.links[id], let hello = link.hello, !link.isGreeted,
            roster.includes(link.member)
        else { return }
        linkTable.greet(id, at: moment)
        hearGreeting(hello.lamport, from: link.member, under: out.rules)
        takeRank()
        if link.isDialled { out.write([.peer(link.member, link.endpoint)]) }
        introduce(on: id, &out)
        // The facts first: they tell which key is the newsroom's.
        if hello.factsDigest != facts.digest { out.send(.facts(facts.ordered), to: [id]) }
        handKey(to: [id], &out)
        proveAlive(link.member, hello.instance, at: moment, &out)
        // A handshake needs both directions.
        noteAcknowledgement(by: link.member, sent: link.since, received: moment)
        acknowledgeAgain(to: id, &out)
        let isBehind = detector.peers[link.member]?.behindSince != nil
        if let surplus = linkTable.prune(after: id, of: member, isBehind: isBehind) {
            end(surplus, &out)
        }
        // Who dialled knows whether the link will stay, and so whether a sync is worth its bytes.
        if hello.digestHint == digestHint {
            detector.noteSync()
        } else if link.isDialled, linkTable.links[id]?.isEnding == false {
            askForMore(on: id, &out)
        }
        dialSoon(&out)
    }

    mutating func end(_ id: LinkID, _ out: inout Outbox) {
        guard linkTable.links[id]?.isEnding == false else { return }
        refuse(id, .enoughLinks, &out)
    }

    mutating func refuse(_ id: LinkID, _ refusal: Refusal, _ out: inout Outbox) {
        // Whoever does not belong here is dialled ever more rarely.
        if refusal != .enoughLinks, let link = linkTable.links[id], link.isDialled {
            linkTable.addresses.failed(link.endpoint, at: moment)
        }
        linkTable.end(id)
        detector.followLinks()
        out.send(.refused(refusal), to: [id])
        out.add(.close(id))
    }

    /// Links that do not show in time that they belong here are closed.
    mutating func closeUngreeted(_ out: inout Outbox) {
        for id in linkTable.overdue(at: moment) {
            drop(.refusedLink)
            let isExpired = linkTable.links[id]?.expired != nil
            refuse(id, isExpired ? .inviteExpired : .notAMember, &out)
        }
    }

    /// Dials at once, except in a large newsroom, where every walk through the addresses is long
    /// and the next tick is soon enough.
    mutating func dialSoon(_ out: inout Outbox) {
        if !roster.isLarge { dialDue(&out) }
    }

    mutating func dialDue(_ out: inout Outbox) {
        guard standing.isActive,
            moment >= linkTable.addresses.nextDue || detector.watch.isDue(.dialling, at: moment)
        else { return }
        let dials = linkTable.dial(as: member, detector.peers, roster, at: moment, using: &random)
        if let end = dials.restsUntil { detector.rest(.dialling, until: end) }
        for endpoint in dials.endpoints { out.add(.dial(endpoint)) }
    }
}
