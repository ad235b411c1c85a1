public import Replication

/// The member that an invite replaces, when an editor continues under a new key because the machine
/// was stolen or its home was copied.
///
/// The old key proves nothing, because anyone with a copy could present it. An admin therefore
/// removes it and gives the editor a code, as for any newcomer. The invite lists the editor's
/// reserved articles and devices.
public struct Succession: Hashable, Sendable, Codable {
    /// The member whose key was removed.
    public let member: MemberID
    /// The articles that the member had reserved, sorted.
    public let articles: [ArticleID]
    /// The editor's other machines, sorted.
    public let devices: [MemberID]

    /// Creates a succession, keeping as many of `articles` as fit in an invite.
    public init(of member: MemberID, articles: [ArticleID], devices: [MemberID]) {
        self.member = member
        self.devices = devices
        var room = NewsroomLimits.inheritedBytes
        self.articles = articles.filter { article in
            room -= article.text.utf8.count + 4
            return room >= 0
        }
    }
}
