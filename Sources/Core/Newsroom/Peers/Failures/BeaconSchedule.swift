internal import Replication

/// When this member sends its next beacon, and how many this instance has sent.
struct BeaconSchedule: Hashable, Sendable {
    private(set) var counter: UInt64 = 0
    private var next: Moment
    /// The earlier deadline that a write has requested.
    private var hastened = Moment.never

    init(at moment: Moment) { next = moment }

    var due: Moment { min(next, hastened) }

    mutating func beginInstance() { counter = 0 }

    mutating func count() -> UInt64 {
        counter += 1
        return counter
    }

    mutating func plan(_ roster: Roster, at now: Moment, using random: inout SplitMix64) {
        let period = roster.beaconPeriod.milliseconds
        // Jitter keeps the members' beacons from synchronising.
        let jitter = Int64.random(in: -period / 10...period / 10, using: &random)
        next = now + .milliseconds(period + jitter)
        hastened = .never
    }

    /// Plans the next beacon soon after a write, so that peers that missed the write find out.
    mutating func hasten(at now: Moment) {
        hastened = min(hastened, now + NewsroomLimits.beaconAfterWrite)
    }

    /// Cancels the early beacon, because a later write has repeated the earlier one.
    mutating func cancelHaste() { hastened = .never }
}
