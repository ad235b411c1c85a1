public import Replication

/// An editor's note that she is away.
public struct Away: Hashable, Sendable, Codable {
    /// The note, such as "lunch, back at 14:00".
    public let note: Text
    /// When she wrote it, by her wall clock.
    public let since: WallTime

    /// Creates an away note.
    public init(note: Text, since: WallTime) {
        self.note = note
        self.since = since
    }
}

/// Asks the holder of a claim to save, because the article is about to be taken over.
public struct YieldRequest: Hashable, Sendable, Codable {
    /// The holder's claim.
    public let claim: StampID
    /// The stamp of the request, which distinguishes successive requests.
    public let lamport: LamportStamp

    /// Creates a request.
    public init(claim: StampID, lamport: LamportStamp) {
        self.claim = claim
        self.lamport = lamport
    }
}

/// The status that a member publishes about itself. It is one entry, so it never needs a tombstone.
public struct MemberStatus: Hashable, Sendable, Codable {
    /// Its editor's away note.
    public let away: Away?
    /// Its open yield requests; at most `NewsroomLimits.yieldRequests`.
    public let yieldRequests: [YieldRequest]
    /// The names of the folders that it watches; at most `NewsroomLimits.folders`.
    public let folders: [Text]?

    /// Creates a status.
    public init(away: Away?, yieldRequests: [YieldRequest], folders: [Text] = []) {
        self.folders = folders.isEmpty ? nil : Array(folders.prefix(NewsroomLimits.folders))
        self.away = away
        self.yieldRequests = yieldRequests
    }

    static let empty = MemberStatus(away: nil, yieldRequests: [])
}

extension NewsroomState {
    /// Returns a member's away note.
    public func away(of other: MemberID) -> Away? { replica.status(of: other).away }

    /// Returns the names of the folders that a member watches.
    public func folders(of other: MemberID) -> [Text] { replica.status(of: other).folders ?? [] }

    /// Sets or clears this editor's away note.
    mutating func setAway(_ note: Text?, _ out: inout Outbox) {
        let away = note.map { Away(note: $0, since: now.wall) }
        guard away != ownAway else { return }
        ownAway = away
        out.write([.away(away)])
        publishStatus(&out)
    }

    mutating func setFolders(_ names: [Text], of session: SessionID?, _ out: inout Outbox) {
        (ownFolders, folderSession) = (names, session)
        publishStatus(&out)
    }

    mutating func withdrawFoldersIfUnwatched(_ out: inout Outbox) {
        guard let folderSession, sessionTable.sessions[folderSession] == nil else { return }
        setFolders([], of: nil, &out)
    }

    mutating func publishStatus(_ out: inout Outbox) {
        guard !isOutsider, !cloneWatch.isYielding, ownStatus != replica.status(of: member) else {
            return
        }
        publish([write(.status(ownStatus), .status, &out)], &out)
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

extension NewsroomReplica {
    func status(of other: MemberID) -> MemberStatus {
        guard case .status(let status) = entry(other, .status)?.payload.body else {
            return .empty
        }
        return status
    }
}
