public import Replication

/// Clock skew between members. Wall clocks decide nothing, but a wrong one misleads users, for
/// example by showing that a lock has been held for 700 days.
extension PeerLayer {
    /// Returns how far a member's wall clock is ahead of this machine's (negative if behind). It is
    /// nil if the skew is within tolerance, or if no beacon of the member arrived in this run.
    public func clockLead(of other: MemberID) -> Span? {
        guard let lead = detector.peers[other]?.clockLead,
            lead.milliseconds.magnitude > NewsroomLimits.clockTolerance.milliseconds.magnitude
        else { return nil }
        return lead
    }

    /// Converts a time from a member's wall clock to this machine's.
    public func localTime(_ wall: WallTime, of other: MemberID) -> WallTime {
        guard let lead = clockLead(of: other), wall != .unknown else { return wall }
        let (time, overflow) = wall.millisecondsSinceEpoch.subtractingReportingOverflow(
            lead.milliseconds)
        return overflow ? wall : WallTime(millisecondsSinceEpoch: time)
    }

    /// The members whose clocks differ from this machine's by more than the tolerance, sorted.
    public var membersWithClockSkew: [MemberID] {
        roster.orderedIDs.filter { clockLead(of: $0) != nil && detector.peers[$0]?.status != .gone }
    }

    /// Whether the newest beacons of all present peers agree with this machine's clock as it is
    /// now. The recorded skew would miss a clock that was set after those beacons arrived.
    package var isWallClockConfirmed: Bool {
        let leads = roster.orderedIDs.compactMap {
            detector.currentBeacon(of: $0)?.clockLead(over: now.wall, ago: .zero)
        }
        let tolerance = NewsroomLimits.clockTolerance.milliseconds.magnitude
        return !leads.isEmpty && leads.allSatisfy { $0.milliseconds.magnitude <= tolerance }
    }
}

extension Beacon {
    /// Returns how far the wall clock of this beacon, sent `ago`, is ahead of this machine's.
    func clockLead(over local: WallTime, ago: Span) -> Span? {
        let sent = WallTime(millisecondsSinceEpoch: local.millisecondsSinceEpoch - ago.milliseconds)
        return wall.lead(over: sent)
    }
}
