internal import Newsroom
internal import Replication
internal import Wire

/// A Byzantine member that pushes the Lamport clock and the terms towards their maximum, where
/// tokens could no longer rise. There, at 2^53 - 1, the nodes must still not crash.
extension Simulation {
    /// Returns the message with inflated stamps in the host's own claims and beacons.
    func inflated(
        _ message: Message, _ host: Host, _ random: inout SplitMix64
    ) -> Message {
        guard let clock = host.process?.state.node.clock.now else { return message }
        guard case .beacons(let beacons) = message else {
            return tampered(message, host, &random) { claim, random in
                let lamport = Simulation.ahead(of: clock, &random)
                let term = Bool.random(using: &random) ? lamport.value : claim.term.number
                return claim.with(lamport: lamport, term: Term(clamping: term))
            }
        }
        return .beacons(
            beacons.map { beacon in
                guard beacon.member == host.member, let activity = beacon.activity else {
                    return beacon
                }
                return host.signer.signBeacon(
                    instance: beacon.instance, counter: beacon.counter,
                    lamport: Simulation.ahead(of: clock, &random), version: beacon.version,
                    digestHint: beacon.digestHint, port: beacon.port, isGoodbye: beacon.isGoodbye,
                    echoes: beacon.echoes, duplicate: beacon.duplicate, wall: beacon.wall,
                    activity: activity, paths: beacon.paths)
            })
    }

    /// Returns a stamp ahead of `clock`: within the limit for one message, far beyond it, or at the
    /// maximum.
    private static func ahead(
        of clock: LamportStamp, _ random: inout SplitMix64
    ) -> LamportStamp {
        let most: [UInt64] = [1 << 12, 1 << 20, NewsroomLimits.clockAdvance, 1 << 40, .max]
        let step = most.randomElement(using: &random) ?? .max
        return clock.advanced(by: .random(in: step / 2...step, using: &random))
    }
}
