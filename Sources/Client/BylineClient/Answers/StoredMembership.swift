/// A home's membership of its newsroom, which `bylined standing` reads from the disk.
package struct StoredMembership: Codable, Sendable {
    package let newsroom: String
    /// Nil if this machine has left, or was removed.
    package let member: Holder?
    package let colleagues: Int

    package init(newsroom: String, member: Holder?, colleagues: Int) {
        (self.newsroom, self.member, self.colleagues) = (newsroom, member, colleagues)
    }

    package var isOnlyMember: Bool { member != nil && colleagues == 0 }
    /// Whether no colleague counts on this home's key.
    package var maySetAside: Bool { member == nil || colleagues == 0 }
}
