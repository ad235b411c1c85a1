internal import Newsroom
internal import Replication

/// I9: no node claims an orphan while a reachable peer has a fresh beacon from the holder, and no
/// node treats a reserved lock as an orphan.
final class Orphans: Checker {
    private struct PresenceKey: Hashable {
        let of: MemberID
        let by: Int
    }

    /// Since when each node has shown each member as here.
    private var here: [PresenceKey: Instant] = [:]

    func observe(_ observation: Observation, in simulation: Simulation) {
        switch observation {
        case .starts(let host, _), .stopped(let host):
            here = here.filter { $0.key.by != host.index }
        case .performs(let host, .notify(.memberHere(let member))):
            here[PresenceKey(of: member, by: host.index)] = simulation.now
        case .performs(let host, .notify(.memberGone(let member))):
            here[PresenceKey(of: member, by: host.index)] = nil
        case .reduced(let host, .command(_, .claim(_, _, offline: false)), let effects):
            for effect in effects {
                if case .answer(_, .held(let claim)) = effect {
                    checkClaim(claim, host, simulation)
                }
            }
        default: return
        }
    }

    private func checkClaim(_ claim: Claim, _ host: Host, _ simulation: Simulation) {
        guard let state = host.process?.state, host.isHonest,
            // The article may have been taken over and claimed again in the same millisecond.
            claim.since == state.now.wall, !claim.isTakeover
        else { return }
        for named in claim.supersedes where named.member != host.member {
            guard
                let before = state.locking.claims.lockTable.contests[claim.article]?.contenders[
                    named.member]?
                    .claim,
                before.id == named, before.isHeld,
                // An editor may move her own lock between her devices.
                !state.locking.claims.isSameEditor(named.member, host.member)
            else { continue }
            if named == claim.supersedes.first, before.isReserved {
                simulation.fail(
                    .orphans, "node \(host.index) claimed the reserved \(TraceText.name(before))")
            }
            // If two machines share a key, the link may lead to the other machine.
            for peer in simulation.hosts
            where peer !== host && peer.isHonest && peer.isRunning && !peer.isTainted {
                guard isReached(peer, by: host, state, simulation),
                    hears(peer, named.member, simulation)
                else { continue }
                simulation.fail(
                    .orphans,
                    "node \(host.index) took \(TraceText.name(before)) as an orphan, but its peer "
                        + "node \(peer.index) hears the holder")
            }
        }
    }

    private func isReached(
        _ peer: Host, by host: Host, _ state: NewsroomState, _ simulation: Simulation
    ) -> Bool {
        let oldest = Moment(milliseconds: state.now.monotonic.milliseconds - 4_000)
        return simulation.connectivity.carriesStreams(host, peer)
            && simulation.connectivity.isStable(simulation.now)
            && state.peers.linkTable.links.values.contains {
                $0.member == peer.member && $0.isGreeted && !$0.isEnding && $0.since < oldest
            }
    }

    private func hears(_ peer: Host, _ holder: MemberID, _ simulation: Simulation) -> Bool {
        guard let since = here[PresenceKey(of: holder, by: peer.index)],
            simulation.now - since > .seconds(4), let state = peer.process?.state,
            let known = state.peers[holder], known.status == .here, let heard = known.heard
        else { return false }
        return peer.clock.time(at: simulation.now).monotonic - heard < .seconds(2)
    }
}
