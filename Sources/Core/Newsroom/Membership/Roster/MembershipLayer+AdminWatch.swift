internal import Replication

/// Tracks whether an admin is available to invite and remove members. A missing admin goes
/// unnoticed until one is needed, so the time of the last contact is persisted across restarts.
extension MembershipLayer {
    /// Returns the records that note that this daemon is running and, if so, that an admin is
    /// present.
    package mutating func livenessRecords(hearsAdmin: Bool) -> [Record] {
        let alive = Record.alive(now.wall)
        guard !isAdmin, hearsAdmin else { return [alive] }
        adminHeard = now.wall
        return [alive, .adminHeard(now.wall)]
    }

    /// The time of the last contact with an admin, once it is long enough ago to need action.
    package var adminsUnheardSince: WallTime? {
        guard !isOutsider, !isAdmin,
            let since = adminHeard ?? roster.members[member]?.joined, since != .unknown
        else { return nil }
        let span = now.wall.millisecondsSinceEpoch - since.millisecondsSinceEpoch
        return span >= NewsroomLimits.adminsMissing.milliseconds ? since : nil
    }
}
