package import Replication

/// How a beacon's instance relates to the known instances of its member.
enum BeaconClassification: Hashable {
    /// The instance is older than the newest. `isNews` is true if the two are running concurrently.
    case outdated(isNews: Bool)
    /// The instance is newer, but has not been proved alive.
    case unproven
    /// The instance is newer, and the beacon was signed no earlier than this time.
    case newRun(Moment)
    /// The instance is the newest. `isRecent` is true if the beacon is proved to be recent.
    case newestRun(isRecent: Bool)
}

/// The result of proving that a member's instance is alive.
enum ProofOfLife: Hashable {
    case counts
    /// A newer instance is known. This is its last beacon, if there is one.
    case isOutdated(by: Beacon?)
}

extension FailureDetector {
    /// Returns the last beacon of a member's newest instance, or nil if the member is gone.
    package func currentBeacon(of other: MemberID) -> Beacon? {
        guard let peer = peers[other], peer.status != .gone, let beacon = newestBeacons[other],
            beacon.instance == peer.instance
        else { return nil }
        return beacon
    }

    /// Returns whether a beacon would change nothing, and so need not be verified.
    func isStale(_ beacon: Beacon) -> Bool {
        guard let peer = peers[beacon.member], let known = peer.instance else { return false }
        guard beacon.instance < known else {
            let isAsNew = beacon.instance == known && beacon.counter <= peer.counter
            // Another copy of a duplicate's beacon may reveal its host.
            return isAsNew && (beacon.duplicate == nil || peer.host != nil)
        }
        // If the member is not heard, the newer instance may have been a duplicate's, and this
        // older one may be the survivor.
        return peer.status != .gone && !hearsNobody && !isNewForDuplicate(beacon)
    }

    /// Returns whether an unseen beacon of an older instance comes from a machine that runs
    /// concurrently with the newest. The newest instance must receive it, and may be reachable only
    /// over links. If three machines use one key, the beacon may report an even newer instance.
    ///
    /// The counter decides what is unseen, and not the signature. Otherwise a dishonest machine
    /// with that key could sign each relayed copy again, and the copies would multiply without end.
    func isNewForDuplicate(_ beacon: Beacon) -> Bool {
        guard let run = beacon.duplicate?.run, let newest = peers[beacon.member]?.instance,
            run >= newest
        else { return false }
        let counters = duplicateCounters[beacon.member] ?? [:]
        if let relayed = counters[beacon.instance] { return beacon.counter > relayed }
        return counters.count < NewsroomLimits.duplicateInstances
    }

    /// Forgets an instance that a link announced but that never sent a beacon. Otherwise all
    /// beacons of an older instance that is still running would count as stale. A duplicate's
    /// instance can end before its first beacon.
    func forgetUnheardRun(of other: MemberID, _ peer: inout Peer) {
        let newest = newestBeacons[other]
        guard newest?.instance != peer.instance else { return }
        peer.instance = newest?.instance
        peer.counter = newest?.counter ?? 0
    }
}

extension FailureDetector {
    /// Returns whether an entry that arrived over a link is probably just ahead of its multicast
    /// copy, or of the beacon that announces it. Such an entry does not show that any node is
    /// behind, and relaying it on every link would only add load to a busy newsroom.
    package func hasOvertakenDatagram(_ entry: NewsroomEntry) -> Bool {
        guard peers[entry.member]?.feed.isHeardByMulticast == true,
            let beacon = currentBeacon(of: entry.member)
        else { return false }
        return beacon.instance == entry.instance && beacon.version < entry.version
            && entry.payload.statement.fitsDatagram
    }
}
