public import Replication

/// A statement by an admin or the recovery key that makes a member an admin.
public struct Grant: Hashable, Sendable, Codable {
    /// The member who becomes an admin.
    public let member: MemberID

    /// Creates a grant to a member.
    public init(member: MemberID) { self.member = member }
}

/// An admin's statement that permanently removes a key from the newsroom.
public struct Removal: Hashable, Sendable, Codable {
    /// The removed member.
    public let member: MemberID
    /// The facts that stay valid, in ascending id order: the key's invites and their redemptions,
    /// and its admissions, grants, removals, withdrawals and last rename. Its other facts are void
    /// regardless of their stamps, because a stamp can be forged and this list cannot.
    public let remains: [FactID]
    /// The reason, which all members can read.
    public let reason: Text?

    /// Creates a removal, keeping at most `NewsroomLimits.remainingFacts` of `remains`.
    public init(member: MemberID, remains: some Sequence<FactID>, reason: Text? = nil) {
        self.member = member
        self.remains = Array(Set(remains).sorted().prefix(NewsroomLimits.remainingFacts))
        self.reason = reason
    }
}
