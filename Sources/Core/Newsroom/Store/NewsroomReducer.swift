public import Redux
internal import Replication

/// The root reducer, which every node runs, in the daemon and in the simulator.
public struct NewsroomReducer: Reducer {
    private let signing: any Signing

    /// Creates a reducer that signs its node's statements and applies the newsroom's lock policy.
    public init(signing: any Signing) { self.signing = signing }

    /// Applies an action to `state`, and returns the effects in the order in which to perform them.
    public func reduce(_ state: inout NewsroomState, _ timed: TimedAction) -> [Effect] {
        var out = Outbox(signing: signing)
        state.apply(timed, &out)
        return state.log.takeReadyEffects(
            holdsClaimsBack: state.locking.claims.rules.persistsClaimsBeforeSending, &out)
    }
}

/// The order in which one action updates the layers.
extension NewsroomState {
    // MARK: One action

    /// Applies one action in three steps. It first catches up with the time that has passed, then
    /// handles the action itself, and then updates everything that depends on the result.
    mutating func apply(_ timed: TimedAction, _ out: inout Outbox) {
        let slept = timed.time.monotonic - now.monotonic
        let clockStep = timed.time.clockStep(since: now)
        node.now = timed.time
        if membershipState != .stopping {
            if let clockStep {
                locking.followClockStep(clockStep, &out)
                log.followClockStep(&out)
            }
            if slept > NewsroomLimits.goneAfter {
                resume(after: slept, &out)
                locking.expireWaits(&out)
            } else if slept > NewsroomLimits.beaconPeriod {
                // Ticks were missed, for example during a short suspend.
                tick(&out)
            }
        }
        if membershipState.handles(timed.action) { handle(timed.action, &out) }
        admitNewcomers(&out)
        vote(&out)
        // `vote` takes part in choosing the next set of voters under `quorum`. Connectivity is
        // updated after it, because this node needs a majority of those voters to be connected.
        updateConnectivity(&out)
        locking.followFolders(&out)
        locking.dropReplacedAway(&out)
        locking.processHandovers(&out)
        if let due = locking.dueTakeovers() {
            for (request, command) in due { begin(command, request, &out) }
            locking.publishStatus(&out)
        }
        // Serve the queues before announcing. Otherwise an article that passes to this member from
        // its queue would briefly be shown as free.
        locking.processLines(after: timed.action, &out)
        locking.announce(&out)
        log.deliverActions(&out)
        // Send acknowledgements last, so that all those of this action share one message.
        locking.mutableClaims.sendAcks(&out)
        if !out.journal.isEmpty { out.add(.journal(.note(out.journal))) }
    }

    /// Passes an action to the layer that it concerns.
    private mutating func handle(_ action: Action, _ out: inout Outbox) {
        switch action {
        case .started(let boot): start(boot, &out)
        case .tick: tick(&out)
        case .command(let request, let command): begin(command, request, &out)
        case .datagram(let message, let endpoint): receive(message, from: endpoint, &out)
        case .linkUp(let link, let member, let endpoint, let isDialled):
            peers.linkUp(
                link, member, endpoint, isDialled: isDialled, digestHint: log.digestHint, &out)
        case .message(let link, let message): receive(message, on: link, &out)
        case .linkDown(let link, let isClosedByPeer):
            log.endSync(on: link)
            peers.linkDown(link, isClosedByPeer: isClosedByPeer, &out)
        case .dialFailed(let endpoint, let isRefused):
            peers.dialFailed(endpoint, isRefused: isRefused, &out)
        case .pathProbed(let endpoint, let isSent):
            followPeerDown(peers.handleProbe(of: endpoint, isSent: isSent, &out), &out)
        case .networkChanged: changeNetwork(&out)
        case .cardsChanged(let interfaces): if peers.follow(interfaces) { changeNetwork(&out) }
        case .networkSurveyed(let survey): peers.endSurvey(with: survey)
        case .networkIdentified(let network):
            peers.learnNetwork(network, &out)
        case .hostLocated(let host, let place): peers.locate(host, at: place)
        case .moveAnnounced(let isAnnounced): peers.isMoveAnnounced = isAnnounced
        case .sleeping: announceSleep(&out)
        // After a long sleep, `apply` has already noticed the gap in time and called `resume`.
        case .woke: if peers.sleepAnnounced != nil { resume(after: .zero, &out) }
        case .discovered(let addresses): peers.discovered(addresses, &out)
        case .peersConfigured(let endpoints): peers.configurePeers(endpoints, &out)
        case .written(let write, let records): written(write, records, &out)
        case .refused(let write, let records):
            log.failWrite(write, &out)
            locking.announceUnwritten(records, &out)
        case .gathered: locking.mutableClaims.flushQueuedAcks(&out)
        case .checked(let article, let revision):
            locking.recordSaveActivity(of: article)
            locking.mutableClaims.recordWorkingCopy(revision, of: article)
        case .sessionClosed(let id): locking.disconnectSession(id)
        case .desktopInput: locking.recordDesktopInput()
        case .journalAnswered(let answer):
            log.receive(answer, &out)
            locking.mutableClaims.learnSaves(from: answer, &out)
        case .stopping: stop(&out)
        }
    }

    // MARK: Time

    /// Does the work that becomes due as time passes.
    private mutating func tick(_ out: inout Outbox) {
        guard membershipState != .outsider else {
            peers.closeUngreeted(&out)
            return log.keepDurable(&out)
        }
        // Update presence first, because the other steps depend on which members are present.
        updatePresence(&out)
        maintainLinks(&out)
        dropExpiredEntries(&out)
        maintainMembership(&out)
        retryAndPersist(&out)
        maintainClaims(&out)
    }

    /// Sends this node's beacon if it is due, and works out which colleagues are present.
    private mutating func updatePresence(_ out: inout Outbox) {
        if let announced = peers.sleepAnnounced,
            moment - announced > NewsroomLimits.sleepDelay
        {
            resume(after: .zero, &out)
        }
        if moment >= peers.beaconDue { sendBeacon(&out) }
        locking.follow(peers.updateStatuses(), &out)
        monitorConnectivity(&out)
    }

    /// Requests what this node has missed over its open links, and dials the peers that need a
    /// link.
    private mutating func maintainLinks(_ out: inout Outbox) {
        peers.catchUp(&out)
        log.sendOwedDigests(&out)
        // Close the links whose handshake has timed out first, so that new dials can take their
        // place.
        peers.closeUngreeted(&out)
        peers.dialDue(&out)
    }

    /// Deletes the application actions and released claims that nobody needs any more.
    private mutating func dropExpiredEntries(_ out: inout Outbox) {
        // Expire actions first. To delete released claims (tombstones), the node declares all its
        // entries up to some version dead, and writes the live ones again above that version.
        // Expired actions should not be written again.
        log.expireActions(&out)
        locking.collectTombstones(&out)
    }

    /// Updates the guest accounts, the newsroom's key and the voters after changes in membership.
    private mutating func maintainMembership(_ out: inout Outbox) {
        removeStrandedSeats(&out)
        let needsRotation = facts.needsRotation
        membership.rotateKeyIfDue(here: needsRotation ? peers.membersHere : [], &out)
        beginBallotIfDue(&out)
    }

    /// Ends or retries the requests that have timed out, and writes unsaved state to disk.
    private mutating func retryAndPersist(_ out: inout Outbox) {
        locking.expireAndRetry(&out)
        log.remind(&out)
        log.keepDurable(&out)
        log.savePeerCacheIfDue(&out)
    }

    /// Does the housekeeping for claims and their history. It forgets old saves, and checks whether
    /// a second machine uses this member's key. It frees locks that vanished without a release and
    /// have not come back, and compares its history with its peers'. If this member's key replaces
    /// an older one, it claims the articles that were reserved under the old key.
    private mutating func maintainClaims(_ out: inout Outbox) {
        locking.mutableClaims.expireSaves(&out)
        checkDuplicate(&out)
        locking.mutableClaims.dropVanishedLocks(&out)
        log.exchangeHistory(&out)
        locking.applySuccessions(&out)
    }

    /// Handles waking from sleep. The node's state is out of date and its peers have closed its
    /// links, so it trusts neither its own locks nor its view of who is present until it has
    /// checked again.
    private mutating func resume(after slept: Span, _ out: inout Outbox) {
        locking.follow(peers.wake(isAtStake: locking.isAtStake, &out), &out)
        locking.mutableClaims.recordAbsence()
        updateConnectivity(&out)
        if slept > NewsroomLimits.horizon { locking.startOver(after: slept, &out) }
    }

    // MARK: Startup and shutdown

    /// Restores the state from disk, and starts a new run of the daemon (an "instance"). Each run
    /// has a new log, so the node first republishes the claims that it keeps, and then its
    /// unexpired application actions.
    private mutating func start(_ boot: Boot, _ out: inout Outbox) {
        node.restore(boot)
        membership.restore(boot, &out)
        peers.restore(boot, &out)
        log.restore(boot)
        let kept = locking.restore(boot, &out)
        log.restoreActions(boot, &out)
        // A member that holds a lock must not trust the state that it restored until it has checked
        // it. Nor must one that waits for an article, because the holder may have changed.
        let isAtStake = !locking.waitQueue.waits.isEmpty || kept.contains(where: \.isHeld)
        let recent = peers.beginListening(after: boot.memory.lastSeen, isAtStake: isAtStake)
        let known = Dictionary(grouping: boot.memory.peerEntries, by: \.member)
        for (author, entries) in known.sorted(by: { $0.key < $1.key }) {
            let keys = log.restore(entries, of: author, isRecent: recent.contains(author), &out)
            locking.index(keys, of: author, &out)
        }
        locking.start(keeping: kept, &out)
        followLinkedMachines()
        stage(membership.format1Admissions(out.signing), &out)
        log.keepDurable(&out)
        sendBeacon(&out)
        peers.dialDue(&out)
        peers.surveyNetworkIfDue(&out)
        if boot.hasJournal && !boot.memory.hasImportedSaves { out.add(.journal(.listSaves)) }
    }

    private mutating func stop(_ out: inout Outbox) {
        node.isStopping = true
        locking.flagClaimsByHand(locking.claims.heldArticles.sorted(), &out)
        log.saveLiveness(&out)
        // With `isStopping` set, this beacon is a goodbye.
        sendBeacon(&out)
        for link in peers.linkTable.links.keys.sorted() { out.add(.close(link)) }
    }

    // MARK: The disk

    /// Handles a completed write, and resumes the effects and commands that waited for it.
    private mutating func written(_ write: UInt64, _ records: [Record], _ out: inout Outbox) {
        let wasRefusing = log.gate.isRefusing
        let unwritten = log.gate.unwritten
        let commands = log.completeWrite(write, &out)
        for record in records {
            switch record {
            case .ceiling(let stamp): node.clock.reservationCompleted(stamp)
            case .promise(let article, _, let claim) where claim.member == member:
                locking.mutableClaims.countOwnAck(of: claim, article, &out)
            case .ownAction(let action): log.publishAction(action, &out)
            default: continue
            }
        }
        locking.announceWritten(unwritten, &out)
        if let durable = membership.durableFacts(upTo: write) {
            adopt(durable, from: nil, &out)
            membership.completeStaging(&out)
        }
        // The earlier failed write dropped the acknowledgements that waited for it, so send them
        // again.
        if wasRefusing { locking.mutableClaims.acknowledgeAgain(to: nil, &out) }
        for (request, command) in commands { begin(command, request, &out) }
    }
}
