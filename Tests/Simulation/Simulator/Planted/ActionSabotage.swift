internal import Newsroom
internal import Redux
internal import Replication
internal import Wire

// The bugs that give the reducer other actions than the checkers see.
extension PlantedBug {
    /// The request of an added command, whose answer nobody gets.
    private static let added = RequestID(.max)

    func changingActions(signer: Signer) -> Sabotage {
        { state, timed, next in
            let actions =
                replacements(for: timed.action, in: state(), signer: signer) ?? [timed.action]
            return actions.flatMap { next(TimedAction(at: timed.time, $0)) }.filter {
                if case .answer(Self.added, _) = $0 { false } else { true }
            }
        }
    }

    private func replacements(for action: Action, in state: NewsroomState, signer: Signer)
        -> [Action]?
    {
        switch (self, action) {
        case (.knownNetworksIgnored, .started(var boot)):
            boot.trustsKnownNetworks = false
            return [.started(boot)]
        case (.storedAddressesIgnored, .started(var boot)):
            boot.peers = [:]
            return [.started(boot)]
        case (.clockUnbounded, .started(var boot)):
            boot.ceiling = boot.ceiling.advanced(by: NewsroomLimits.firstClockAdvance)
            return [.started(boot)]
        case (.hotspotTakenForOffice, .networkIdentified(let network)):
            return [.command(Self.added, .setNetwork(network, isKnown: true)), action]
        case (.oneSessionEndsClaim, .command(_, .endSession(let id))):
            let owners = state.locking.sessionTable.claimOwners
            let open = owners.keys.sorted().filter { owners[$0]?.sessions.contains(id) == true }
            return open.map { .command(Self.added, .release($0)) } + [action]
        case (.removalKeepsNothing, .command(let request, .remove(let member, _))):
            let removal = Removal(member: member, remains: [])
            let fact = signer.sign(.removal(removal), lamport: state.node.clock.now.advanced())
            return [.command(request, .adopt(fact))]
        case (_, .command(let request, let command)):
            return replacement(for: command, in: state).map { [.command(request, $0)] }
        default: return nil
        }
    }

    private func replacement(for command: Command, in state: NewsroomState) -> Command? {
        switch (self, command) {
        case (.unsavedOrphanClaimed, .claim(let article, let details, let offline)):
            let lock = state.locking.claims.lockTable.lock(of: article)
            guard lock.map(state.locking.isUnsavedOrphan) == true else { return nil }
            return .take(article, details, offline: offline, .confirmed)
        case (.offerIgnored, .claim(let article, let details, let offline)):
            guard state.locking.claims.lockTable.lock(of: article) == nil else { return nil }
            return .take(article, details, offline: offline, .confirmed)
        case (.failureTakenForSave, .reportChanges(let article, let report))
        where report.cannotSave:
            return .reportChanges(article, ChangeReport(.saved, session: report.session))
        case (.exclusiveClaimShared, .openSession(let id, let agent, _)):
            return .openSession(id, agent: agent, isExclusive: nil)
        case (.agentAskTakenForPerson, .openSession(let id, _, let isExclusive)):
            return .openSession(id, agent: nil, isExclusive: isExclusive)
        default: return nil
        }
    }
}
