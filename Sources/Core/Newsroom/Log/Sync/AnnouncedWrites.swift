internal import Replication

/// The writes of one member that its beacons have announced, and that this node lacks.
struct AnnouncedWrites: Hashable, Sendable {
    private struct Write: Hashable, Sendable {
        var progress: Progress
        let at: Moment
    }

    /// Oldest first. There is at most one for each recent beacon period, and one that is overdue.
    private var writes: [Write] = []

    mutating func record(_ announced: Progress, known: Progress, at now: Moment) {
        writes.removeAll { !Self.isBelow(known, $0.progress) }
        while writes.count > 1, Self.isOverdue(writes[1], at: now) { writes.removeFirst() }
        if let last = writes.last, now - last.at < NewsroomLimits.beaconPeriod {
            writes[writes.count - 1].progress = announced
        } else {
            writes.append(Write(progress: announced, at: now))
        }
    }

    func hasOverdueWrite(above known: Progress, at now: Moment) -> Bool {
        writes.contains { Self.isOverdue($0, at: now) && Self.isBelow(known, $0.progress) }
    }

    private static func isOverdue(_ write: Write, at now: Moment) -> Bool {
        now - write.at > NewsroomLimits.goneAfter
    }

    private static func isBelow(_ one: Progress, _ other: Progress) -> Bool {
        (one.instance, one.version) < (other.instance, other.version)
    }
}

extension LogLayer {
    /// Whether this node has missed a present member's write, and cannot fetch it (I18).
    ///
    /// A firewall blocks Ada's TCP, and she misses the datagrams of Grace's take-over. Beacons flow
    /// both ways, but she must not save. A node with a link is never behind in this sense, or Ada's
    /// laptop would stop the whole office.
    package var isBehindWithoutLink: Bool {
        guard !announcedWrites.isEmpty else { return false }
        let hasLink = peers.linkTable.links.values.contains {
            $0.isGreeted && !$0.isEnding && !peers.detector.ownSeats.contains($0.member)
        }
        guard !hasLink else { return false }
        return announcedWrites.contains { author, writes in
            let known = replica.namespaces[author]?.progress ?? .zero
            return peers.detector.isReachable(author)
                && writes.hasOverdueWrite(above: known, at: moment)
        }
    }

    mutating func recordAnnouncement(in beacon: Beacon, isBehind: Bool) {
        guard isBehind else { return announcedWrites[beacon.member] = nil }
        let known = replica.namespaces[beacon.member]?.progress ?? .zero
        let announced = Progress(instance: beacon.instance, version: beacon.version)
        let now = moment
        announcedWrites[beacon.member, default: AnnouncedWrites()].record(
            announced, known: known, at: now)
    }
}
