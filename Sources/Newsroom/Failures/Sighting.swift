internal import Replication

/// What a beacon shows of its member's runs.
enum Sighting: Hashable {
    /// It is of an older run than the newest. It is news if its machine runs beside that one.
    case outdated(isNews: Bool)
    /// It is of a newer run, which nothing has shown to be alive.
    case unproven
    /// It is of a newer run, and was not signed before that moment.
    case newRun(Moment)
    /// It is of the newest run; recent if something shows that it was signed of late.
    case newestRun(isRecent: Bool)
}

/// What follows when something shows that a member's run is alive.
enum ProofOfLife: Hashable {
    case counts
    /// A newer run is known, perhaps by this beacon.
    case isOutdated(by: Beacon?)
}

extension FailureDetector {
    /// The last beacon of a member's newest run, unless the member is gone.
    func currentBeacon(of other: MemberID) -> Beacon? {
        guard let peer = peers[other], peer.status != .gone, let beacon = newestBeacons[other],
            beacon.instance == peer.instance
        else { return nil }
        return beacon
    }

    /// Whether a beacon would change nothing, so that nobody need verify it.
    func isStale(_ beacon: Beacon) -> Bool {
        guard let peer = peers[beacon.member], let known = peer.instance else { return false }
        guard beacon.instance < known else {
            let isAsNew = beacon.instance == known && beacon.counter <= peer.counter
            // Another copy of what a clone said may tell where it is.
            return isAsNew && (beacon.twin == nil || peer.host != nil)
        }
        // Of one who is not heard an older run may be the one that is left, where the newer was a
        // clone's.
        return peer.status != .gone && !hearsNobody && !isNewsForTwin(beacon)
    }

    /// Whether a beacon of an older run than the newest is of a machine that runs beside that one,
    /// and was not heard before: the newest is to hear it, and only links may bring it there. Where
    /// three machines run with one key, it may speak of a run newer still.
    func isNewsForTwin(_ beacon: Beacon) -> Bool {
        guard let run = beacon.twin?.run, let newest = peers[beacon.member]?.instance else {
            return false
        }
        return run >= newest && !echoes.holds(beacon.mark)
    }

    /// Forgets a run that a link once spoke of and that nobody can show any more: every beacon of
    /// an older run, should its machine go on with that, would be stale. A clone's run can be over
    /// before its first beacon.
    func forgetUnheardRun(of other: MemberID, _ peer: inout Peer) {
        let newest = newestBeacons[other]
        guard newest?.instance != peer.instance else { return }
        peer.instance = newest?.instance
        peer.counter = newest?.counter ?? 0
    }
}
