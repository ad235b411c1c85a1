internal import Newsroom
internal import Replication

extension PlantedBug {
    /// The production rules, with a replacement if this bug is a wrong rule.
    var rulebook: Rulebook { Rulebook(lockRules: lockRules) }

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
        case .withdrawalForgotten, .restampForgotten, .standingIgnored:
            let settle = rules.settle
            rules.settle = { own, contenders, node in
                let settlement = settle(own, contenders, node)
                return switch (self, settlement) {
                case (.withdrawalForgotten, .withdraw), (.restampForgotten, .claimAgain): .keep
                case (.standingIgnored, .claimAgain(_, .seniorRenews)):
                    .withdraw(to: AdvisoryPolicy.deciding(contenders)?.claim, .tie)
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

    /// Returns the claims of the highest term.
    private static func newest(_ contenders: [Contender]) -> [Contender] {
        let term = contenders.map(\.claim.term).max()
        return contenders.filter { $0.claim.term == term }
    }

    /// Makes voters ignore conflicting claims: the certified held ones if `tenures` is true,
    /// otherwise all other promised ones.
    private func ignoreConflicts(_ rules: inout LockRules, tenures: Bool) {
        let judge = rules.judge
        rules.judge = { state, claim, configuration in
            let judgement = judge(state, claim, configuration)
            guard configuration != nil else { return judgement }
            guard case .refuse(let conflicts) = judgement else { return judgement }
            let contenders = state.lockTable.contests[claim.article]?.contenders ?? [:]
            let left = conflicts.claims.filter { other in
                let isTenure =
                    contenders[other.member].map {
                        $0.claim.id == other && $0.isEstablished && $0.claim.isHeld
                    } ?? false
                return isTenure != tenures
            }
            guard !left.isEmpty || conflicts.isOutranked else { return .acknowledge }
            return .refuse(VoteConflicts(claims: left, isOutranked: conflicts.isOutranked))
        }
    }
}

extension Simulation {
    /// Returns whether a node permits a save under a claim. Some planted bugs make the result
    /// wrong.
    func permits(
        _ article: ArticleID, _ claim: StampID, revision copy: Text? = nil, on state: NewsroomState
    ) -> Bool {
        let lock = state.locking.claims.lock(of: article)?.claim.id
        let isTokenAlone = bug == .tokenAloneCompared && lock?.lamport == claim.lamport
        switch state.locking.claims.check(article, isTokenAlone ? lock : claim, revision: copy) {
        case .current: return true
        case .staleCopy: return bug == .revisionNotCompared
        case .unverified(let lock?, .cutOff(.behind)) where bug == .missedWriteIgnored:
            return lock.claim.id == claim && copy == nil
        case .unverified(let lock?, .cutOff(.hearsNobody)) where bug == .cutOffShownAsHeld:
            return lock.claim.id == claim && copy == nil && state.peers.detector.isVerified
        case .unverified(let lock?, .cutOff(.unheard)) where bug == .hearingTakenForBeingHeard:
            return lock.claim.id == claim && copy == nil && state.peers.detector.isVerified
        default: return false
        }
    }

    /// Returns the actions that a node gives a new page. A planted bug adds the colleagues' actions
    /// that it has stored, as if its start had made them young.
    func actionsForNewPage(on state: NewsroomState) -> [ApplicationAction] {
        guard bug == .actionsAgeFromDelivery else { return state.log.deliveredActions }
        return state.log.deliveredActions
            + state.log.replica.orderedEntries.compactMap { entry in
                guard case .action(let action) = entry.payload.body else { return nil }
                return entry.member == state.member ? nil : action
            }
    }
}
