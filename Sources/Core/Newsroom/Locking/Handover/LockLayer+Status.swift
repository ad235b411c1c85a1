public import Replication

extension LockLayer {
    /// Returns the names of the folders that a member watches.
    public func folders(of other: MemberID) -> [Text] {
        log.replica.status(of: other).folders ?? []
    }

    package mutating func setFolders(_ names: [Text], of session: SessionID?, _ out: inout Outbox) {
        ownFolders = names
        folderSession = session
        publishStatus(&out)
    }

    mutating func withdrawFoldersIfUnwatched(_ out: inout Outbox) {
        guard let folderSession, sessionTable.sessions[folderSession] == nil else { return }
        setFolders([], of: nil, &out)
    }

    package mutating func publishStatus(_ out: inout Outbox) {
        guard !membership.isOutsider, !peers.duplicateWatch.isSilent,
            ownStatus != log.replica.status(of: member)
        else {
            return
        }
        log.publish([write(.status(ownStatus), .status, &out)], &out)
    }

    /// Rewrites the status entry for a new instance or floor.
    mutating func rewriteStatus(_ out: inout Outbox) -> [NewsroomEntry] {
        ownStatus == .empty ? [] : [write(.status(ownStatus), .status, &out)]
    }

    private var ownStatus: MemberStatus {
        let requests = handovers.takeovers.prefix(NewsroomLimits.yieldRequests).map(\.yieldRequest)
        return MemberStatus(away: ownAway, yieldRequests: requests, folders: ownFolders)
    }
}
