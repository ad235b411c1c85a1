internal import Replication

/// The beacon period and failure timeouts for a newsroom of this size.
extension Roster {
    /// The beacon period. It grows with the newsroom, so that a LAN never carries many more than
    /// `NewsroomLimits.unscaledMembers` beacons a second.
    package var beaconPeriod: Span {
        let members = Int64(max(members.count, NewsroomLimits.unscaledMembers))
        return .milliseconds(
            NewsroomLimits.beaconPeriod.milliseconds * members
                / Int64(NewsroomLimits.unscaledMembers))
    }

    /// Whether the newsroom is large enough to have a longer beacon period.
    var isLarge: Bool { members.count > NewsroomLimits.unscaledMembers }

    var quietAfter: Span { beaconPeriod * NewsroomLimits.quietAfterBeacons }

    /// The silence after which a member is gone: five beacon periods, and at least five seconds.
    package var goneAfter: Span { max(NewsroomLimits.goneAfter, beaconPeriod * 5) }
}
