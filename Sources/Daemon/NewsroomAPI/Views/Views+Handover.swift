internal import BylineClient
internal import Newsroom
internal import Replication

/// Unsaved changes, hand-overs and away notes as the local API shows them.
extension Views {
    func changes(_ changes: Changes, of member: MemberID) -> ChangeStatus {
        ChangeStatus(
            .init(changes.state),
            since: timestamp(state.peers.localTime(changes.since, of: member)),
            revision: changes.revision?.description)
    }

    func report(_ handover: Handover) -> HandoverReport {
        let member = handover.from.member
        return HandoverReport(
            from: holder(member), changes: handover.changes.map { changes($0, of: member) },
            note: handover.note?.description)
    }

    /// A machine at which the editor is active does not show the note of a linked machine.
    func away(_ member: MemberID) -> AwayNote? {
        guard let away = state.locking.away(of: member),
            away.machine == member || state.locking.activity(of: member)?.isIdle != false
        else { return nil }
        let since = state.peers.localTime(away.since, of: away.machine)
        return AwayNote(note: "\(away.note)", since: timestamp(since))
    }

    func yield(_ lock: Claim, to recipient: MemberID) -> Event {
        personal(.yield, of: lock.article) {
            $0.to = holder(recipient)
            $0.seconds = Int(NewsroomLimits.yieldDeadline.milliseconds / 1_000)
            $0.sessions = state.owners(of: lock.article)?.sessions.map(\.description) ?? []
        }
    }
}
