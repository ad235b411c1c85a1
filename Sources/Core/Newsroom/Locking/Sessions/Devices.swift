public import Replication

/// Links the devices of one editor. Each device is a member with its own key.
///
/// Names prove nothing. Two keys belong to one editor exactly when each lists the other in a signed
/// entry. A one-sided link has no effect.
extension LockLayer {
    /// Returns whether two members are the same, or list each other as devices of one editor.
    public func isSameEditor(_ one: MemberID, _ other: MemberID) -> Bool {
        one == other
            || roster.includes(one) && roster.includes(other)
                && linkedDevices(by: one).contains(other) && linkedDevices(by: other).contains(one)
    }

    /// Returns the members that a member lists as its editor's other devices.
    public func linkedDevices(by member: MemberID) -> [MemberID] {
        guard case .devices(let devices) = log.replica.entry(member, .devices)?.payload.body else {
            return []
        }
        return devices
    }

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
