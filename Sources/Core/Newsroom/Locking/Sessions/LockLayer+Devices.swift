package import Replication

/// Links the devices of one editor. Each device is a member with its own key.
///
/// Names prove nothing. Two keys belong to one editor exactly when each lists the other in a signed
/// entry. A one-sided link has no effect.
extension LockLayer {
    /// Links or unlinks another member as this editor's device, and replies once that is durable.
    package mutating func setDeviceLink(for other: MemberID, _ isOwn: Bool, _ out: inout Outbox) {
        guard other != member, !isOwn || roster.includes(other) else {
            return out.answer(.forbidden)
        }
        guard let isNew = sessionTable.setDeviceLink(for: other, isOwn) else {
            return out.answer(.full(limit: NewsroomLimits.devices))
        }
        if isNew {
            log.publish(
                [write(.devices(sessionTable.ownDevices), .devices, &out)],
                recording: [.ownDevices(sessionTable.ownDevices)], &out)
        }
        out.answer(.devices(sessionTable.ownDevices), barrier: .onAllWrites)
    }

    /// Rewrites the devices entry for a new instance or floor.
    mutating func rewriteDevices(_ out: inout Outbox) -> [NewsroomEntry] {
        sessionTable.ownDevices.isEmpty
            ? [] : [write(.devices(sessionTable.ownDevices), .devices, &out)]
    }
}
