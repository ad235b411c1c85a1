/// A member of the newsroom, as the roster has it.
public struct Member: Codable, Hashable, Sendable {
    /// The member's id, lower-case hex of its public key.
    public let member: String
    /// The editor's name.
    public let editor: String
    /// The device's name.
    public let device: String
    /// What it may do: `admin` or `editor`; newer daemons may know more.
    public let role: String
    /// Whether that is the member whose daemon was asked.
    public let isSelf: Bool
    /// When it joined, by its own clock; nil for the founder.
    public let joined: Timestamp?
    /// Whether the editor is a person, or a program.
    public let kind: Kind
    /// Whether no admin's daemon has heard of it yet: it joined through others.
    public let provisional: Bool
    /// Whether its acks count; nil under the policy `advisory`, where nobody's do.
    public let votes: Bool?
    /// The version of its daemon; nil if that was not heard since the asked daemon started.
    public var version: String?
    /// True if its daemon is too old to work with the asked one; else nil.
    public var tooOld: Bool?

    /// A member.
    public init(
        _ who: Holder, role: String, joined: Timestamp?, provisional: Bool = false,
        votes: Bool? = nil
    ) {
        (member, editor, device) = (who.member, who.editor, who.device)
        (isSelf, kind) = (who.isSelf, who.kind)
        self.role = role
        self.joined = joined
        self.provisional = provisional
        self.votes = votes
    }

    private enum CodingKeys: String, CodingKey {
        case member, editor, device, role, joined, kind, provisional, votes, version, tooOld
        case isSelf = "self"
    }
}
