internal import Replication

/// The marks of recently received beacons.
///
/// A beacon echoes the marks of a few beacons that its sender has just received, which proves that
/// it was signed after them. A node knows the earliest signing time of a beacon that is its own,
/// that came directly from its sender over a link, or that echoes such a beacon. An echo of it
/// proves that the echoing instance was alive at that time. This is a challenge-response protocol
/// in which ordinary beacons are the challenges and responses can be relayed. A replayed beacon
/// echoes only old marks.
struct EchoLog: Hashable, Sendable {
    private struct Heard: Hashable, Sendable {
        let mark: BeaconMark
        let isOwn: Bool
        /// The earliest time at which the beacon can have been signed; nil if unknown.
        let notBefore: Moment?
        /// The send time of this node's newest beacon that it echoes, directly or indirectly.
        let echoed: Moment?
    }

    /// The beacons in order of arrival.
    private var log: [Heard] = []
    private var lastOwn: Moment?

    mutating func record(_ mark: BeaconMark, notBefore: Moment?, echoed: Moment? = nil) {
        append(Heard(mark: mark, isOwn: false, notBefore: notBefore, echoed: echoed))
    }

    mutating func recordOwn(_ mark: BeaconMark, at now: Moment) {
        append(Heard(mark: mark, isOwn: true, notBefore: now, echoed: now))
    }

    private mutating func append(_ heard: Heard) {
        // Drop half of the log at once, to amortise the cost of moving the rest.
        if log.count >= 2 * NewsroomLimits.marks { log.removeFirst(NewsroomLimits.marks) }
        log.append(heard)
        if heard.isOwn { lastOwn = heard.echoed }
    }

    /// Returns the send time of this node's newest beacon that these marks lead back to, and that a
    /// peer has therefore received. A beacon echoes only four others, so in a large newsroom the
    /// chain has several steps.
    func newestOwnBeacon(echoedBy echoes: [BeaconMark], since: Moment) -> Moment? {
        var newest: Moment?
        for heard in log.reversed() {
            guard let time = heard.echoed else { continue }
            if time > newest ?? .distantPast, echoes.contains(heard.mark) {
                newest = time
                if time == lastOwn { break }
            }
            // Beacons logged before one of this node's own can lead back only to older ones.
            if heard.isOwn && time <= newest ?? since { break }
        }
        return newest
    }

    func holds(_ mark: BeaconMark) -> Bool { log.contains { $0.mark == mark } }

    /// Returns the marks for this node's next beacon to echo: the newest marks of peers, preferring
    /// those known to be signed after `since`. After a sleep or a partition, older ones prove
    /// nothing.
    func newest(since: Moment) -> [BeaconMark] {
        var marks: [BeaconMark] = []
        for isNew in [true, false] {
            for heard in log.reversed()
            where !heard.isOwn && (heard.notBefore.map { $0 > since } ?? false) == isNew {
                guard marks.count < NewsroomLimits.echoes else { return marks }
                // A beacon that arrived over several links is echoed only once.
                if !marks.contains(heard.mark) { marks.append(heard.mark) }
            }
        }
        return marks
    }

    /// Returns the earliest signing time of a beacon with these echoes, if that is after `since`.
    func date(of echoes: [BeaconMark], since: Moment) -> Moment? {
        for heard in log.reversed() {
            if let time = heard.notBefore, time > since, echoes.contains(heard.mark) {
                return time
            }
        }
        return nil
    }
}
