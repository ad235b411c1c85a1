internal import Newsroom
internal import Replication

extension PlantedBug {
    /// The production rules, with a replacement if this bug is a wrong rule.
    var rulebook: Rulebook { Rulebook(common: commonRules, lockRules: lockRules) }

    private func lockRules(of policy: LockPolicy) -> LockRules {
        var rules = policy.rules
        switch self {
        case .highestStampWins:
            rules.deciding = { contenders in
                let newest = PlantedBug.newest(contenders)
                let settled = newest.filter(\.isEstablished)
                return (settled.isEmpty ? newest : settled).max { $0.claim.id < $1.claim.id }
            }
        case .establishedEvictedByLowerStamp, .quorumPendingCounts:
            rules.deciding = { PlantedBug.newest($0).min { $0.claim.id < $1.claim.id } }
        case .withdrawalForgotten, .restampForgotten:
            let settle = rules.settle
            rules.settle = { mine, contenders in
                let settlement = settle(mine, contenders)
                return switch (self, settlement) {
                case (.withdrawalForgotten, .withdraw), (.restampForgotten, .claimAgain): .keep
                default: settlement
                }
            }
        case .quorumUnnamedTenure: ignoreConflicts(&rules, tenures: true)
        case .quorumOpenPromiseIgnored: ignoreConflicts(&rules, tenures: false)
        case .quorumWordBeforeItsDisk: rules.persistsClaimsBeforeSending = false
        default: break
        }
        return rules
    }

    private var commonRules: CommonRules {
        var rules = CommonRules()
        switch self {
        case .ackCountsAcrossRosters, .quorumAckOfAnyVoters:
            rules.isCurrent = { _, _ in true }
            weakenCertificates(&rules) { voters, size in voters * 2 > size }
        case .quorumMinorityCertifies:
            weakenCertificates(&rules) { voters, size in voters * 2 >= size }
        case .hotspotTakenForOffice: rules.connectivity.probation = .zero
        case .doneAnsweredAsRefused: rules.hasRoomForStamps = { _, _ in true }
        case .rosterChangedBeforeItsDisk: rules.membership.needsStaging = { _, _ in false }
        case .removedMemberKept: rules.membership.isForgotten = { _, _ in false }
        case .clockUnbounded:
            rules.advanceClock = { _, clock, stamp, _, _ in
                clock.merge(stamp)
                return true
            }
        case .factsUnbounded: rules.membership.surplusFacts = { _ in [] }
        case .giftsUnbounded: rules.acceptsGift = { _, _ in true }
        case .hearingTakenForBeingHeard: rules.connectivity.isHeard = { _ in true }
        case .knownNetworksIgnored: rules.connectivity.networkObstacle = { _, _ in .hearsNobody }
        case .unsavedOrphanClaimed: rules.needsTakeover = { _ in false }
        case .silenceTakenForSave:
            let lockAfterYield = rules.lockAfterYield
            rules.lockAfterYield = { state, lock, started in
                var after = lockAfterYield(state, lock, started)
                if state.now.monotonic - started >= NewsroomLimits.yieldDeadline {
                    after?.changes = Changes(.saved, since: state.now.wall)
                }
                return after
            }
        case .offerIgnored: rules.rivalHeir = { _, _ in nil }
        case .turnForgotten: rules.mayTakeTurns = { _ in false }
        case .turnTakenTooSoon: rules.isHolderUnknown = { _, _ in false }
        case .newestSessionAlone:
            let endsClaim = rules.endsClaim
            rules.endsClaim = { endsClaim($0, $1) || $1 }
        case .exclusiveClaimShared: rules.isHeldExclusively = { _, _ in false }
        case .agentAskTakenForPerson: rules.isAgentRequest = { _, _ in false }
        default: break
        }
        return rules
    }

    /// Returns the claims of the highest term.
    private static func newest(_ contenders: [Contender]) -> [Contender] {
        let term = contenders.map(\.claim.term).max()
        return contenders.filter { $0.claim.term == term }
    }

    /// Makes the rules accept invalid certificates for which `isEnough` returns true.
    private func weakenCertificates(
        _ rules: inout CommonRules, _ isEnough: @escaping @Sendable (Int, Int) -> Bool
    ) {
        let establishes = rules.establishes
        rules.establishes = { certificate, claim, facts in
            let voters = Set(certificate.acks.filter { $0.acknowledges(claim) }.map(\.member))
            return establishes(certificate, claim, facts)
                || certificate.acks.first.map { isEnough(voters.count, $0.rosterSize) } ?? false
        }
    }

    /// Makes voters ignore conflicting claims: the certified held ones if `tenures` is true,
    /// otherwise all other promised ones.
    private func ignoreConflicts(_ rules: inout LockRules, tenures: Bool) {
        let judge = rules.judge
        rules.judge = { state, claim, configuration in
            let judgement = judge(state, claim, configuration)
            guard configuration != nil else { return judgement }
            guard case .refuse(let obstacles) = judgement else { return judgement }
            let contenders = state.lockTable.contests[claim.article]?.contenders ?? [:]
            let left = obstacles.claims.filter { other in
                let isTenure =
                    contenders[other.member].map {
                        $0.claim.id == other && $0.isEstablished && $0.claim.isHeld
                    } ?? false
                return isTenure != tenures
            }
            guard !left.isEmpty || obstacles.isOutranked else { return .acknowledge }
            return .refuse(Obstacles(claims: left, isOutranked: obstacles.isOutranked))
        }
    }
}

extension Simulation {
    /// Returns whether a node permits a save under a claim. Some planted bugs make the result
    /// wrong.
    func permits(
        _ article: ArticleID, _ claim: StampID, revision copy: Text? = nil, on state: NewsroomState
    ) -> Bool {
        let lock = state.locking.lock(of: article)?.claim.id
        let isTokenAlone = bug == .tokenAloneCompared && lock?.lamport == claim.lamport
        switch state.locking.check(article, isTokenAlone ? lock : claim, revision: copy) {
        case .current: return true
        case .unverified(let lock?, .cutOff(.hearsNobody)) where bug == .cutOffShownAsHeld:
            return lock.claim.id == claim && copy == nil && state.peers.detector.isVerified
        default: return false
        }
    }
}
