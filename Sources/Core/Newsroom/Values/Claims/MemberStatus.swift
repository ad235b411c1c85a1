public import Replication

/// The last change of the away note on one machine.
public struct Away: Hashable, Sendable, Codable {
    /// The note, such as "lunch, back at 14:00"; nil if the user has cleared it.
    public let note: Text?
    /// When the user wrote or cleared it, by that machine's wall clock.
    public let since: WallTime

    public init(note: Text?, since: WallTime) {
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

    public init(away: Away?, yieldRequests: [YieldRequest], folders: [Text] = []) {
        self.folders = folders.isEmpty ? nil : Array(folders.prefix(NewsroomLimits.folders))
        self.away = away
        self.yieldRequests = yieldRequests
    }

    package static let empty = MemberStatus(away: nil, yieldRequests: [])
}
