internal import Newsroom
internal import Replication

/// Checks that once two machines with one key have met, every member knows it and neither machine
/// saves or claims. Other members must see no further effect: the duplicates' locks are not
/// released and claimed again.
final class Duplicates: Checker {
    /// The instances of the machines that share a key, while both run and no other fault occurs.
    private var runs: [Int: Instance] = [:]
    private var duplicated: Set<MemberID> = []
    /// The hosts that were members when the duplicates met. Removed machines are not notified.
    private var members: Set<Int> = []
    /// The earlier claims that each host has deferred while its clock catches up with an inflated
    /// one.
    private var deferred: [Int: Set<StampID>] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .clonesMet: begin(simulation)
        case .stopped(let host) where duplicated.remove(host.member) != nil: runs[host.index] = nil
        case .reduced(let host, _, _) where !duplicated.isEmpty && members.contains(host.index):
            checkDuplicates(at: host, simulation)
        case .performs(let host, .notify(let announcement)) where members.contains(host.index):
            checkAnnouncement(announcement, host, simulation)
        default: return
        }
    }

    private func begin(_ simulation: Simulation) {
        let running = simulation.newsroomHosts
        let active = running.filter { $0.process?.state.membership.isOutsider == false }
        // A machine that believes itself removed is silent and holds nothing. If the removal was
        // overruled, colleagues dial it only once its active copy is gone.
        let hosts = running.filter { host in
            active.contains { $0 === host } || !active.contains { $0.member == host.member }
        }
        members = Set(hosts.map(\.index))
        let made = Set(hosts.flatMap(claims))
        for host in hosts where host.process?.state.node.drops[.farAhead] != nil {
            deferred[host.index] = made.subtracting(claims(at: host))
        }
        for host in hosts {
            guard let state = host.process?.state,
                hosts.contains(where: { $0 !== host && $0.member == host.member })
            else { continue }
            duplicated.insert(host.member)
            runs[host.index] = state.node.instance
            for other in hosts where other.process?.state.peers.isDuplicated(host.member) != true {
                simulation.fail(
                    .clones,
                    "node \(other.index) does not know that node \(host.index) is duplicated")
            }
        }
        for host in hosts { checkDuplicates(at: host, simulation) }
    }

    private func claims(at host: Host) -> [StampID] {
        guard let table = host.process?.state.locking.claims.lockTable else { return [] }
        // order-free: its caller makes sets
        return table.contests.values.flatMap { $0.contenders.values.map(\.claim.id) }
    }

    private func checkDuplicates(at host: Host, _ simulation: Simulation) {
        host.process?.ask { checkDuplicates(at: $0, of: host, simulation) }
    }

    private func checkDuplicates(at state: NewsroomState, of host: Host, _ simulation: Simulation) {
        if duplicated.contains(host.member), let run = runs[host.index], run != state.node.instance
        {
            simulation.fail(.clones, "node \(host.index) started a new instance while duplicated")
        }
        // order-free: any of them
        for contest in state.locking.claims.lockTable.contests.values {
            guard let lock = contest.lock?.claim, duplicated.contains(lock.member),
                simulation.permits(lock.article, lock.id, on: state)
            else { continue }
            simulation.fail(
                .clones,
                "node \(host.index) permits a save under duplicated \(TraceText.name(lock))")
        }
    }

    private func checkAnnouncement(
        _ announcement: Announcement, _ host: Host, _ simulation: Simulation
    ) {
        switch announcement {
        case .claimed(let claim), .taken(let claim, _), .given(let claim, _), .pending(let claim):
            guard duplicated.contains(claim.member) else { return }
            // A deferred claim is announced late, but only once.
            guard deferred[host.index]?.remove(claim.id) == nil else { return }
            simulation.fail(
                .clones, "node \(host.index) announces \(TraceText.name(claim)) of a duplicated key"
            )
        default: return
        }
    }
}
