/// A member's editor name and device name.
public struct Names: Hashable, Sendable, Codable {
    /// The editor's name.
    public let editor: Text
    /// The machine's name.
    public let device: Text
    /// Whether the member is a program instead of a person.
    public let isAgent: Bool

    /// Creates the names of a member.
    public init(editor: Text, device: Text, isAgent: Bool = false) {
        self.editor = editor
        self.device = device
        self.isAgent = isAgent
    }
}
