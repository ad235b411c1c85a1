internal import Replication

/// The order in which one action updates the slices. Each slice's rules are in its own folder;
/// changes that span several slices are here.
extension NewsroomState {
    // MARK: One action

    /// Applies one action: first the elapsed time, then the event, then their consequences.
    mutating func take(_ action: Action, _ out: inout Outbox) {
        let slept = action.time.monotonic - now.monotonic
        now = action.time
        if membershipState != .stopping {
            if slept > NewsroomLimits.goneAfter {
                resume(after: slept, &out)
                expireWaits(&out)
            } else if slept > NewsroomLimits.beaconPeriod {
                // Ticks were missed, for example during a short suspend.
                tick(&out)
            }
        }
        if membershipState.handles(action.event) { handle(action.event, &out) }
        admitNewcomers(&out)
        vote(&out)
        // After the vote, which may change whose majority counts.
        updateConnectivity(&out)
        processHandovers(&out)
        // Before announcing, so an article that this member takes in its turn never appears free.
        processLines(&out)
        announce(&out)
        deliverActions(&out)
        // Last, so that all acks of the action go in one message.
        sendAcks(&out)
        if !out.journal.isEmpty { out.add(.journal(.note(out.journal))) }
    }

    private mutating func handle(_ event: Event, _ out: inout Outbox) {
        switch event {
        case .started(let boot): start(boot, &out)
        case .tick: tick(&out)
        case .command(let request, let command): begin(command, request, &out)
        case .datagram(let message, let endpoint): receive(message, from: endpoint, &out)
        case .linkUp(let link, let member, let endpoint, let isDialled):
            linkUp(link, member, endpoint, isDialled: isDialled, &out)
        case .message(let link, let message): receive(message, on: link, &out)
        case .linkDown(let link, let isClosedByPeer):
            linkDown(link, isClosedByPeer: isClosedByPeer == true, &out)
        case .dialFailed(let endpoint, let isRefused):
            dialFailed(endpoint, isRefused: isRefused, &out)
        case .pathProbed(let endpoint, let isSent): noteProbe(of: endpoint, isSent: isSent, &out)
        case .networkChanged: changeNetwork(&out)
        case .networkSurveyed(let survey):
            monitor.networks.endSurvey(with: survey, at: moment)
        case .networkIdentified(let network): learnNetwork(network, &out)
        case .sleeping: announceSleep(&out)
        // After a longer sleep, the gap in time has already triggered the resume.
        case .woke: if monitor.sleepAnnounced != nil { resume(after: .zero, &out) }
        case .discovered(let hints): discovered(hints, &out)
        case .peersConfigured(let endpoints): configurePeers(endpoints, &out)
        case .written(let write, let records): written(write, records, &out)
        case .refused(let write, let records): refused(write, records, &out)
        case .gathered: flushQueuedAcks(&out)
        case .checked(let article, let revision):
            noteSaving(of: article)
            noteWorkingCopy(revision, of: article)
        case .sessionClosed(let id):
            sessionTable.close(id, isWaiting: !waitQueue.awaited(in: id).isEmpty, at: moment)
        case .journalAnswered(let answer):
            let now = now
            history?.take(answer, at: now).forEach { out.add($0) }
            learnSaves(from: answer, &out)
        case .stopping: stop(&out)
        }
    }

    // MARK: Time

    private mutating func tick(_ out: inout Outbox) {
        guard membershipState != .outsider else {
            closeUngreeted(&out)
            return keepDurable(&out)
        }
        if let announced = monitor.sleepAnnounced, moment - announced > NewsroomLimits.sleepDelay {
            resume(after: .zero, &out)
        }
        if detector.isBeaconDue(at: moment) { sendBeacon(&out) }
        // Update liveness first, because the following steps depend on it.
        follow(detector.updateStatuses(roster, at: moment), &out)
        monitorConnectivity(&out)
        if detector.catchesUp(roster, isAlone: monitor.state == .alone, since: started, at: moment)
        {
            out.add(.notify(.caughtUp))
        }
        let effects = detector.requests(over: linkTable, roster, at: moment, using: &random)
        for effect in effects { out.add(effect) }
        if !linkTable.digestsOwed.isEmpty {
            for link in linkTable.digestsOwed.sorted() { requestSync(on: link, &out) }
        }
        // Closing links makes room for dials.
        closeUngreeted(&out)
        dialDue(&out)
        // Expire first, so that expired actions are not rewritten above the tombstone floor.
        expireActions(&out)
        collectTombstones(&out)
        rotateKeyIfDue(&out)
        beginBallotIfDue(&out)
        // Release the claims of abandoned sessions before pending claims are retried.
        expireSessions(&out)
        withdrawFoldersIfUnwatched(&out)
        retryPendingClaims(&out)
        retryRelayedAcks(&out)
        remind(&out)
        keepDurable(&out)
        if peerCache.isDue(every: roster.beaconPeriod, at: moment) {
            savePeerCache(refreshing: false, &out)
        }
        expireSaves(&out)
        checkDuplicate(&out)
        // An article whose vanished claim has not reappeared in time is free.
        let span = roster.beaconPeriod * NewsroomLimits.vanishedBeacons
        out.touched.formUnion(lockTable.dropVanished(for: span, at: moment))
        exchangeHistory(&out)
        applySuccessions(&out)
    }

    /// Handles the end of a suspend. The node's state is stale and its peers have closed its links,
    /// so it cannot vouch for its own claims or for other members until it hears from a peer.
    private mutating func resume(after slept: Span, _ out: inout Outbox) {
        for link in linkTable.links.keys.sorted() where linkTable.links[link]?.isEnding == false {
            linkTable.end(link)
            detector.followLinks()
            out.add(.close(link))
        }
        follow(detector.wake(roster, isAtStake: isAtStake, at: moment), &out)
        monitor.wake(at: moment)
        noteAbsence()
        verification.forgetClaimTimes()
        updateConnectivity(&out)
        guard slept > NewsroomLimits.horizon else { return }
        mark(.sleptBeyondHorizon)
        for article in heldArticles { endTenure(of: article) }
        drop(ownClaims, &out)
        out.write(waitQueue.forgetOwn())
        lockTable.forgetReleases()
        sessionTable.disownAll()
        beginInstance(keeping: [], &out)
        detector.verify()
    }

    // MARK: Startup and shutdown

    /// Starts a run with a new instance. The instance's first batch contains the claims that this
    /// member keeps, and its window of application actions follows.
    private mutating func start(_ boot: Boot, _ out: inout Outbox) {
        restore(boot, &out)
        let kept = keepClaims(boot, &out)
        quotas.restore(kept)
        sessionTable.restore(boot, keeping: kept, and: waitQueue.waits, at: moment)
        restoreChanges(of: kept)
        if let last = actionWindow.restore(boot, at: now) {
            out.write([.forgetOwnActions(through: last)])
        }
        // A member that waits for an article does not know the current holder yet.
        let isAtStake = !waitQueue.waits.isEmpty || kept.contains(where: \.isHeld)
        if !isAtStake || roster.members.count <= 1 { detector.verify() }
        detector.beginListening(roster)
        restorePeerCache(boot.memory, &out)
        beginInstance(keeping: kept.sorted { $0.article < $1.article }, &out)
        markLastKnownLocksAnnounced()
        noteAbsence()
        // No sync will deliver the last known claims again, so they are acknowledged now.
        let others = out.touched.filter { lockTable.lock(of: $0)?.member != member }
        settle(others.union(needsMajority ? kept.map(\.article) : []), &out)
        if !needsMajority {
            for claim in kept where lockTable.promises[claim.article]?[claim.term] == claim.id {
                countOwnAck(of: claim.id, claim.article, &out)
            }
        }
        admitFormat1Members(&out)
        keepDurable(&out)
        sendBeacon(&out)
        dialDue(&out)
        surveyNetworkIfDue(&out)
        if boot.hasJournal && !boot.memory.hasImportedSaves { out.add(.journal(.listSaves)) }
    }

    /// Restores the state that the last run persisted. This must finish before the first stamp is
    /// issued, because that stamp must be above every promised one.
    private mutating func restore(_ boot: Boot, _ out: inout Outbox) {
        port = boot.port
        software = boot.software
        history = boot.hasJournal ? HistoryExchange() : nil
        clock = LamportClock(restartingFrom: boot.ceiling)
        random = SplitMix64(seed: boot.entropy)
        keyring = Keyring(newsroomKey: boot.newsroomKey)
        invitation = boot.invitation
        hasInherited = boot.hasInherited
        pastRuns = PastRuns(
            lastAlive: boot.lastAlive ?? .unknown,
            notedLosses: boot.seenLosses + boot.notices.map(\.claim))
        adminHeard = boot.adminHeard
        ownAway = boot.away
        lockTable.restore(boot)
        let memory = boot.memory
        monitor.networks.restore(memory, isEnabled: boot.trustsKnownNetworks)
        verification = ClaimVerification(memory.departure)
        revisions = RevisionLedger(memory.saves)
        inbox = Inbox(
            notices: boot.notices, answers: boot.answers, seenFacts: boot.seenFacts)
        restoreFacts(boot.facts, &out)
        out.follow(policy)
        installRotatedKey(&out)
        if needsMajority {
            // A new claim's stamp must be above every promised one.
            for promised in lockTable.promises.values.flatMap(\.values) {  // order-free: a maximum
                clock.merge(promised.lamport)
            }
            clock.merge(facts.voters.current?.configuration.floor ?? .zero)
        }
        _ = linkTable.addresses.configure(boot.namedPeers, at: moment)
        for endpoint in boot.peers.keys.sorted() {
            linkTable.addresses.learn(endpoint, member: boot.peers[endpoint], at: moment)
        }
    }

    /// Restores this member's claims, wait requests and answers, unless it was removed or was away
    /// beyond the horizon. Returns the claims that it keeps.
    private mutating func keepClaims(_ boot: Boot, _ out: inout Outbox) -> [Claim] {
        let isOut = membershipState == .outsider
        let away = boot.lastAlive.map {
            now.wall.millisecondsSinceEpoch - $0.millisecondsSinceEpoch
        }
        guard isOut || away ?? 0 > NewsroomLimits.horizon.milliseconds else {
            waitQueue = WaitQueue(waits: boot.waits, ownAnswers: boot.ownAnswers)
            return boot.ownClaims
        }
        if isOut {
            out.write(boot.ownClaims.map { .forgetOwnClaim($0.article) })
        } else {
            drop(boot.ownClaims, &out)
        }
        out.write(
            boot.waits.map { .forgetOwnWish($0.wish.article) }
                + boot.ownAnswers.map { .forgetOwnAnswer($0.article, $0.asker) })
        return []
    }

    private mutating func stop(_ out: inout Outbox) {
        isStopping = true
        out.write(livenessRecords())
        savePeerCache(&out)
        // With `isStopping` set, this beacon is a goodbye.
        sendBeacon(&out)
        for link in linkTable.links.keys.sorted() { out.add(.close(link)) }
    }

    // MARK: Facts

    /// A crash may have come between storing a fact and deleting the one that it displaced. No peer
    /// would accept that one again, so the fact sets would differ for good.
    private mutating func restoreFacts(_ stored: [Fact], _ out: inout Outbox) {
        _ = facts.mergeWithinQuotas(
            stored, for: member, surplus: out.common.surplusFacts, hash: out.signing.hash)
        let surplus = stored.filter { facts.facts[$0.id] == nil }
        if !surplus.isEmpty { mark(.surplusFactsRestored) }
        out.write(surplus.map { .forgetFact($0.id) })
    }

    /// Merges facts from this member, a peer or a non-member, and applies their consequences.
    ///
    /// - Parameter stranger: the sender, or nil if it is a member or this machine.
    mutating func merge(
        _ new: [Fact], from id: LinkID?, stranger: MemberID?, _ out: inout Outbox
    ) {
        let knew = roster
        let voted = facts.voters.current?.id
        let wasOutsider = isOutsider
        let credible = stranger.map { facts.acceptableFacts(new, from: $0) } ?? new
        let (added, left) = facts.mergeWithinQuotas(
            credible, for: member, surplus: out.common.surplusFacts, hash: out.signing.hash)
        // Facts about a change of voters are obsolete once it is decided, so they are not counted.
        for fact in credible where facts.facts[fact.id] == nil && fact.succeeding == nil {
            drop(.factQuota)
        }
        out.follow(policy)
        if !added.isEmpty || !left.isEmpty {
            // No fact is rejected for its stamp: facts are evaluated as a set, and no claim has to
            // exceed their stamps.
            for fact in added where roster.includes(fact.author) {
                advanceClock(fact.lamport, from: fact.author, under: out.common)
            }
            clock.merge(facts.voters.current?.configuration.floor ?? .zero)
            unknownStatements += UInt64(added.count { $0.body == .unknown })
            detector.followRoster()
            let unwritten = added.filter { !stagedFacts.contains($0) }
            out.write(unwritten.map { .fact($0) } + left.map { .forgetFact($0) })
            // Send before closing links, so that a removed member learns the reason.
            out.send(.facts(added), to: linkTable.greeted(except: id))
            followRoster(after: knew, wasOutsider: wasOutsider, &out)
            if facts.voters.current?.id != voted { applyNewVoters(&out) }
        }
        // A node that has not been admitted itself does not refuse others.
        if let id, let stranger, !roster.includes(stranger), linkTable.links[id]?.hello != nil,
            membershipState != .joining
        {
            refuseStranger(id, new, &out)
        }
    }

    private mutating func followRoster(
        after knew: Roster, wasOutsider: Bool, _ out: inout Outbox
    ) {
        if roster.members != knew.members || roster.removed != knew.removed {
            announceChanges(since: knew, &out)
        }
        if roster.orderedIDs != knew.orderedIDs || roster.removed != knew.removed {
            rosterChanged(wasOutsider: wasOutsider, &out)
        }
        for (invite, redeemers) in roster.overused.sorted(by: { $0.key < $1.key })
        where knew.overused[invite] != redeemers && (isAdmin || redeemers.contains(member)) {
            out.add(.notify(.inviteOverused(by: redeemers)))
        }
        installRotatedKey(&out)
        for link in linkTable.links.keys.sorted() { completeGreeting(of: link, &out) }
        sendKey(to: linkTable.greeted(), &out)
    }

    private mutating func rosterChanged(wasOutsider: Bool, _ out: inout Outbox) {
        if isOutsider {
            if !wasOutsider {
                for claim in ownClaims where claim.isHeld {
                    noteLoss(of: claim, to: nil, .removed, &out)
                }
                // If the removal is invalidated, peers that were away still have some of these
                // claims.
                pastRuns.drop(through: clock.now)
            }
            out.write(ownClaims.map { .forgetOwnClaim($0.article) } + waitQueue.forgetOwn())
        }
        // Discard all entries of removed members before any lock is settled.
        disconnectNonMembers(&out)
        out.touchedMembers.formUnion(roster.orderedIDs)
        for other in replica.namespaces.keys.sorted() where out.common.isForgotten(other, roster) {
            // This node may only lack the facts that admit it. It would then resume its run with a
            // gap in its log, which nobody can fill.
            guard other != member || isOutsider else { continue }
            index(replica.forget(other), of: other, &out)
        }
        lockTable.forgetAcks(ofOthersThan: roster)
        reindex(&out)
        settle(out.touched, &out)
        if needsMajority {
            acknowledgeAgain(to: nil, &out)
        } else {
            // The members that acknowledged a claim may now be a majority.
            establish(ownClaims.filter(\.isHeld).map(\.article), &out)
        }
        // A new member's entries may have been dropped before its admission was known.
        linkTable.resetDeliveredProgress()
        for link in linkTable.greeted() { requestSync(on: link, &out) }
        // A removed member writes nothing more, unless its removal is invalidated.
        if isOutsider {
            lockTable.forgetReleases()
        } else if wasOutsider {
            beginInstance(keeping: [], &out)
            dialDue(&out)
        }
    }
}
