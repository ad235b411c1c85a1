internal import Replication

/// The beacons heard of late, by their marks.
///
/// A beacon echoes the marks of a few that its member has just heard, so it was signed after them.
/// Whoever knows when one of these was signed at the earliest, because it is its own, or came
/// from its member over a link, or echoes such a one itself, thereby knows that the echoing run was
/// alive then. It is a challenge whose question is the beacon that everybody hears anyway, and
/// whose answer may be relayed. A recorded beacon echoes only what is long past.
struct EchoLog: Hashable, Sendable {
    private struct Heard: Hashable, Sendable {
        let mark: BeaconMark
        let isOwn: Bool
        /// It was not signed before; nil where nothing shows how old it is.
        let notBefore: Moment?
        /// When the newest own beacon was sent that it echoes, directly or through others.
        let echoed: Moment?
    }

    /// In the order in which they came.
    private var log: [Heard] = []
    private var lastOwn: Moment?

    mutating func note(_ mark: BeaconMark, notBefore: Moment?, echoed: Moment? = nil) {
        append(Heard(mark: mark, isOwn: false, notBefore: notBefore, echoed: echoed))
    }

    mutating func noteOwn(_ mark: BeaconMark, at now: Moment) {
        append(Heard(mark: mark, isOwn: true, notBefore: now, echoed: now))
    }

    private mutating func append(_ heard: Heard) {
        // Halved at once, so that no beacon pays for moving the whole log.
        if log.count >= 2 * NewsroomLimits.marks { log.removeFirst(NewsroomLimits.marks) }
        log.append(heard)
        if heard.isOwn { lastOwn = heard.echoed }
    }

    /// When the newest own beacon was sent that these marks lead back to: somebody has heard it.
    /// Beacons echo only four others, so in a large newsroom the way leads through several.
    func newestOwnBeacon(echoedBy echoes: [BeaconMark], since: Moment) -> Moment? {
        var newest: Moment?
        for heard in log.reversed() {
            guard let time = heard.echoed else { continue }
            if time > newest ?? .distantPast, echoes.contains(heard.mark) {
                newest = time
                if time == lastOwn { break }
            }
            // What was logged before an own beacon leads back to older ones.
            if heard.isOwn && time <= newest ?? since { break }
        }
        return newest
    }

    func holds(_ mark: BeaconMark) -> Bool { log.contains { $0.mark == mark } }

    /// The newest marks of others, those known to be signed after `since` first: what an own beacon
    /// echoes. Older ones would show nobody anything, after a sleep or a partition.
    func newest(since: Moment) -> [BeaconMark] {
        var marks: [BeaconMark] = []
        for isNew in [true, false] {
            for heard in log.reversed()
            where !heard.isOwn && (heard.notBefore.map { $0 > since } ?? false) == isNew {
                guard marks.count < NewsroomLimits.echoes else { return marks }
                // What came by several links is one beacon all the same.
                if !marks.contains(heard.mark) { marks.append(heard.mark) }
            }
        }
        return marks
    }

    /// The time before which what echoes these marks was not signed, if it is after `since`.
    func date(of echoes: [BeaconMark], since: Moment) -> Moment? {
        for heard in log.reversed() {
            if let time = heard.notBefore, time > since, echoes.contains(heard.mark) {
                return time
            }
        }
        return nil
    }
}
