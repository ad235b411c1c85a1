public import Replication

/// A member as it is shown to users.
public struct PresenceView: Hashable, Sendable {
    public let member: Member
    /// The member's liveness. The local member is always here.
    public let status: PeerStatus
    /// The articles that the member holds, sorted.
    public let editing: [ArticleID]
    /// When the member was last heard, by this machine's wall clock; nil if never.
    public let heard: WallTime?
    /// The activity that the member reports; nil if it is currently unknown.
    public let activity: Activity?
}

extension LockLayer {
    /// The presence of every member of the roster, sorted by id.
    public var presence: [PresenceView] { roster.orderedIDs.compactMap { presence(of: $0) } }

    /// Returns a member's presence, or nil if the key is not in the roster.
    public func presence(of id: MemberID) -> PresenceView? {
        let editing = claims.lockTable.articles(claimedBy: id).filter {
            claims.lockTable.contests[$0]?.lock?.claim.member == id
        }
        return presence(of: id, editing: editing.sorted())
    }

    /// Returns a member's presence, for a caller that already has its articles or does not need
    /// them.
    public func presence(of id: MemberID, editing: [ArticleID]) -> PresenceView? {
        guard let known = roster.members[id] else { return nil }
        return PresenceView(
            member: known, status: id == member ? .here : peers[id]?.status ?? .gone,
            editing: editing, heard: id == member ? now.wall : peers[id]?.heardWall,
            activity: activity(of: id))
    }
}
