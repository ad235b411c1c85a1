internal import Newsroom
internal import Replication

/// I16: a claim that a release has beaten never becomes the lock again, unless the release's author
/// is removed or restored from a backup.
final class Revivals: Checker {
    /// The author of the latest release that beat each held claim.
    private var beaten: [StampID: MemberID] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        guard case .settled = observation else { return }
        for host in simulation.newsroomHosts {
            guard let state = host.process?.state else { continue }
            let contests = state.locking.lockTable.contests
            for article in contests.keys.sorted() {
                guard let contest = contests[article], let decider = contest.deciding?.claim else {
                    continue
                }
                guard decider.isHeld else {
                    // order-free: builds a dictionary
                    for loser in contest.contenders.values where loser.claim.term < decider.term {
                        beaten[loser.claim.id] = decider.member
                    }
                    continue
                }
                guard let author = beaten[decider.id], state.roster.includes(author),
                    state.peers.connectivity == .connected,
                    !simulation.hosts.contains(where: { $0.member == author && $0.isTainted })
                else { continue }
                simulation.fail(
                    .revivals, "\(TraceText.name(decider)) is the lock again on node \(host.index)")
            }
        }
    }
}
