/// Which version of Byline another member runs.
public struct PeerVersion: Codable, Hashable, Sendable {
    /// The member's id, lower-case hex.
    public let member: String
    /// The editor's name.
    public let editor: String
    /// The device's name.
    public let device: String
    /// The version of its daemon; nil if that was not heard since the asked daemon started.
    public let version: String?
    /// Whether its daemon is too old to work with the asked one.
    public let tooOld: Bool

    /// The version that a member runs.
    public init(_ who: Holder, version: String?, tooOld: Bool) {
        (member, editor, device) = (who.member, who.editor, who.device)
        self.version = version
        self.tooOld = tooOld
    }
}
