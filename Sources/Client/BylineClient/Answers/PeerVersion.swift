/// Which version of Byline another member runs.
public struct PeerVersion: Codable, Hashable, Sendable {
    /// The member's id in lower-case hexadecimal.
    public let member: String
    /// The editor's name.
    public let editor: String
    /// The device's name.
    public let device: String
    /// The version of the member's daemon; nil if the local daemon has not learned it since
    /// starting.
    public let version: String?
    /// Whether the member's daemon is too old to work with the local daemon.
    public let tooOld: Bool

    /// Creates a value from its fields.
    public init(_ who: Holder, version: String?, tooOld: Bool) {
        member = who.member
        editor = who.editor
        device = who.device
        self.version = version
        self.tooOld = tooOld
    }
}
