internal import Replication

/// How one member's beacons have been arriving since the last gap. Unlike `Peer`, it also records
/// an instance that is not proved alive, because a member that hears nobody can never prove that.
struct Reception: Hashable, Sendable {
    /// The newest beacon.
    private(set) var beacon: Beacon
    /// When the first beacon after the last gap arrived.
    let since: Moment
    /// When the newest beacon arrived, by any path.
    private(set) var heard: Moment
    /// When the last beacon arrived by multicast.
    private(set) var heardByMulticast = Moment.distantPast
    /// The address from which it came, with the port for links.
    private(set) var source: Endpoint?
    /// Bit n is set if the multicast beacon n places before the newest one arrived by multicast.
    private var window: UInt64 = 0
    /// The number of beacons that `window` covers.
    private var covered = 1
    /// When a dial first and last failed, since the last one that succeeded.
    private var failedDials: ClosedRange<Moment>?

    init(_ beacon: Beacon, at now: Moment) {
        self.beacon = beacon
        since = now
        heard = now
    }

    /// Records a beacon of the same instance. Older beacons are ignored, as they may be replays.
    mutating func record(_ next: Beacon, from endpoint: Endpoint?, at now: Moment) {
        if next.counter > beacon.counter {
            let steps = next.sequence - min(next.sequence, beacon.sequence)
            window <<= steps
            covered = min(covered + Int(min(steps, UInt64(UInt64.bitWidth))), UInt64.bitWidth)
            beacon = next
            heard = now
        }
        guard let endpoint, awaitsDatagram(of: next) else { return }
        // A long run of losses was an outage that has now ended, and says nothing about the path.
        // Nor do the beacons before the first datagram: this daemon may not have been listening.
        if window.trailingZeroBitCount > NewsroomLimits.outageBeacons {
            window = 0
            covered = 1
        }
        window |= 1
        heardByMulticast = now
        source = Endpoint(host: endpoint.host, port: next.port)
    }

    /// Returns whether the multicast copy of this beacon is still missing. A relayed copy often
    /// overtakes it on Wi-Fi, where access points delay multicast.
    func awaitsDatagram(of other: Beacon) -> Bool {
        window & 1 == 0 && other.instance == beacon.instance && other.sequence == beacon.sequence
    }

    /// The percentage of the covered beacons that were lost. The newest may still be on its way.
    var multicastLoss: Int? {
        let expected = covered - (window & 1 == 0 ? 1 : 0)
        guard beacon.paths != nil, expected >= NewsroomLimits.lossSamples else { return nil }
        return 100 * (expected - window.nonzeroBitCount) / expected
    }

    /// Records a failed dial, unless it may have begun while the member was still away.
    mutating func recordFailedDial(at now: Moment) {
        guard now - since > NewsroomLimits.dialDuration else { return }
        failedDials = (failedDials?.lowerBound ?? now)...now
    }

    mutating func clearFailedDials() { failedDials = nil }

    /// Returns whether dials fail although the member was heard afterwards, and so is running.
    func isDialFailing(at now: Moment) -> Bool {
        guard let failedDials else { return false }
        return heard > failedDials.lowerBound
            && now - failedDials.upperBound <= NewsroomLimits.failedDialShown
    }
}

extension Beacon {
    /// The position among its instance's multicast beacons; approximate without a path report.
    fileprivate var sequence: UInt64 { paths?.multicasts ?? counter }
}
