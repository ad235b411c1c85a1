internal import Replication

/// This node's observations of the paths between it and the other members.
struct PathTable: Hashable, Sendable {
    private(set) var receptions: [MemberID: Reception] = [:]
    /// The number of beacons that this daemon has multicast.
    private(set) var multicasts: UInt64 = 0

    mutating func countMulticast() { multicasts += 1 }

    /// Records a beacon, which came by multicast if it has an `endpoint`. A silence longer than
    /// `gap` starts a new record, so that an absence does not count as multicast loss.
    mutating func record(_ beacon: Beacon, from endpoint: Endpoint?, gap: Span, at now: Moment) {
        func update(_ reception: inout Reception) {
            let known = reception.beacon
            let isAfterGap = now - reception.heard > gap
            // An older instance may be the survivor of two machines with one key.
            let isNew =
                beacon.instance == known.instance
                ? isAfterGap && beacon.counter > known.counter
                : isAfterGap || beacon.instance > known.instance
            if isNew { reception = Reception(beacon, at: now) }
            guard beacon.instance == reception.beacon.instance else { return }
            reception.record(beacon, from: endpoint, at: now)
        }
        update(&receptions[beacon.member, default: Reception(beacon, at: now)])
    }

    /// Records a failed dial. Other addresses than the one in use may be outdated, and are ignored.
    mutating func recordFailedDial(to endpoint: Endpoint, of member: MemberID, at now: Moment) {
        guard receptions[member]?.source ?? endpoint == endpoint else { return }
        receptions[member]?.recordFailedDial(at: now)
    }

    mutating func clearFailedDials(of member: MemberID) { receptions[member]?.clearFailedDials() }

    mutating func forget(_ member: MemberID) { receptions[member] = nil }
}
