public import Replication

/// Which member hears which, and by which path.
extension PeerLayer {
    /// Returns how `listener` hears `other`. It is nil if `listener` has not reported that
    /// recently, or has another roster.
    public func path(from other: MemberID, to listener: MemberID) -> Path? {
        guard listener != member else {
            return ownPath(from: other, isLinked: linkTable.direct(to: other) != nil)
        }
        guard let reception = pathTable.receptions[listener], isRecent(reception.heard),
            !reception.beacon.isGoodbye, detector.peers[listener]?.isDown != true,
            let report = reception.beacon.paths, !report.codes.isEmpty,
            let index = roster.orderedIDs.firstIndex(of: other)
        else { return nil }
        return report.path(at: index, ofRoster: facts.rosterDigest)
    }

    /// Returns the addresses at which a member was heard or reached in this run, newest first.
    public func addresses(of other: MemberID) -> [Endpoint] {
        let heard = pathTable.receptions[other]?.source
        let reached = linkTable.addresses.confirmedEndpoints(of: other).filter { $0 != heard }
        return [heard].compactMap(\.self) + reached
    }

    /// Returns how far a member's wall clock is ahead of this machine's, however little.
    public func measuredClockLead(of other: MemberID) -> Span? { detector.peers[other]?.clockLead }

    /// The members that are heard but cannot be dialled, if no other link delivers their entries.
    /// Multicast is never repeated, so a claim that this node misses stays unknown to it.
    public var unsyncableMembers: [MemberID] {
        let hasLinks = linkTable.links.values.contains(where: \.isGreeted)
        let oldest = moment - NewsroomLimits.unsyncedAfter
        return roster.orderedIDs.filter { other in
            guard let peer = detector.peers[other], peer.status == .here,
                !hasLinks || peer.isMissed(since: oldest),
                let reception = pathTable.receptions[other]
            else { return false }
            return reception.since <= oldest && reception.isDialFailing(at: moment)
        }
    }

    func isHeardByMulticast(_ other: MemberID) -> Bool {
        pathTable.receptions[other].map { isRecent($0.heardByMulticast) } ?? false
    }

    /// The members to which this node has a link, and which it also hears by multicast.
    var linkedMembersOnMulticast: Set<MemberID> {
        Set(linkTable.links.values.map(\.member).filter(isHeardByMulticast))
    }

    /// Returns whether this node's multicast reaches a member. Without a report from the member, it
    /// assumes that multicast works equally in both directions.
    package func isReachedByMulticast(_ other: MemberID) -> Bool {
        path(from: member, to: other).map { $0.kind == .multicast } ?? isHeardByMulticast(other)
    }

    /// The report for this member's next beacon.
    var pathReport: PathReport {
        var paths: [Path] = []
        if !roster.isLarge {
            // order-free: only searched
            let linked = linkTable.links.values.compactMap { $0.isGreeted ? $0.member : nil }
            paths = roster.orderedIDs.map { ownPath(from: $0, isLinked: linked.contains($0)) }
        }
        return PathReport(
            multicasts: pathTable.multicasts, roster: facts.rosterDigest, paths: paths)
    }

    private func ownPath(from other: MemberID, isLinked: Bool) -> Path {
        guard let reception = pathTable.receptions[other], isRecent(reception.heard),
            !reception.beacon.isGoodbye, detector.peers[other]?.isDown != true
        else {
            return Path(
                kind: .unheard, isLinked: isLinked, isDialFailing: false, multicastLoss: nil)
        }
        return Path(
            kind: isRecent(reception.heardByMulticast) ? .multicast : isLinked ? .link : .relay,
            isLinked: isLinked, isDialFailing: reception.isDialFailing(at: moment),
            multicastLoss: reception.multicastLoss)
    }

    private func isRecent(_ time: Moment) -> Bool { time >= moment - roster.goneAfter }
}
