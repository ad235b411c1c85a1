internal import Newsroom
internal import Replication

extension PlantedBug {
    /// Returns the production rules, with one rule replaced if this bug is a wrong rule.
    func rules(of policy: LockPolicy) -> LockRules {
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
        case .ackCountsAcrossRosters:
            rules.isCurrent = { _, _ in true }
            weakenCertificates(&rules) { voters, size in voters * 2 > size }
        case .quorumMinorityCertifies:
            weakenCertificates(&rules) { voters, size in voters * 2 >= size }
        case .quorumAckOfAnyVoters:
            rules.isCurrent = { _, _ in true }
            weakenCertificates(&rules) { voters, size in voters * 2 > size }
        case .quorumUnnamedTenure: ignoreConflicts(&rules, tenures: true)
        case .quorumOpenPromiseIgnored: ignoreConflicts(&rules, tenures: false)
        case .quorumWordBeforeItsDisk: rules.persistsClaimsBeforeSending = false
        case .doneAnsweredAsRefused: rules.hasRoom = { _, _ in true }
        case .rosterChangedBeforeItsDisk: rules.writesFactsFirst = false
        case .removedMemberKept: rules.isForgotten = { _, _ in false }
        case .clockUnbounded: rules.boundsClocks = false
        case .factsUnbounded: rules.boundsFacts = false
        case .giftsUnbounded: rules.boundsGifts = false
        case .hearingTakenForBeingHeard: rules.needsToBeHeard = false
        case .knownNetworksIgnored: rules.usesKnownNetworks = false
        case .unsavedOrphanClaimed: rules.protectsUnsaved = false
        case .silenceTakenForSave: rules.takesSilenceForSave = true
        case .offerIgnored: rules.keepsOffers = false
        case .turnForgotten: rules.takesTurns = false
        case .turnTakenTooSoon: rules.syncsBeforeTakingTurn = false
        case .newestSessionAlone:
            let endsClaim = rules.endsClaim
            rules.endsClaim = { endsClaim($0, $1) || $1 }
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
        _ rules: inout LockRules, _ isEnough: @escaping @Sendable (Int, Int) -> Bool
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
        let lock = state.lock(of: article)?.claim.id
        let isTokenAlone = bug == .tokenAloneCompared && lock?.lamport == claim.lamport
        switch state.check(article, isTokenAlone ? lock : claim, revision: copy) {
        case .current: return true
        case .unverified(let lock?, .cutOff(.hearsNobody)) where bug == .cutOffShownAsHeld:
            return lock.claim.id == claim && copy == nil && state.detector.isVerified
        default: return false
        }
    }
}
