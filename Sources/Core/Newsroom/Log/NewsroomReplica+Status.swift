package import Replication

extension NewsroomReplica {
    /// Returns what a member has last announced about itself.
    package func status(of other: MemberID) -> MemberStatus {
        guard case .status(let status) = entry(other, .status)?.payload.body else {
            return .empty
        }
        return status
    }
}
