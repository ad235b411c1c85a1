internal import Newsroom

extension Simulation {
    /// Returns whether an invariant's checks are off, for some machines or for all. A disk that was
    /// restored or copied has lost its promises, and a liar breaks hers.
    func isExempt(from invariant: Invariant) -> Bool {
        let hasCopy = hosts.contains(where: \.isTainted)
        let hasLiar = hosts.contains { $0.hasMisbehaved || !$0.isHonest }
        let hasEither = hasCopy || hasLiar
        return switch invariant {
        case .certificates, .voters: hasEither && options.policy == .quorum
        case .winners, .colleaguesWork: hasEither && options.policy == .advisory
        case .tokens: hasCopy && options.policy == .advisory
        case .honesty, .notices, .unverified, .orphans, .lines, .history, .sameActions, .forks,
            .meetings:
            hasEither
        case .liveness, .strangers, .revivals, .reportedSaves: hasCopy
        case .savePermission, .unsavedLocks, .actions, .sessions, .revisions, .refused: hasLiar
        case .sameState, .oneHolder, .clocks, .caps, .lastRevision, .removals, .missedWrites,
            .usefulness, .oracle, .agents, .clones, .effectOrder, .beacons, .claimState:
            false
        }
    }
}
