public struct Names: Hashable, Sendable, Codable {
    public let editor: Text
    public let device: Text
    /// Whether the member is a program instead of a person.
    public let isAgent: Bool

    public init(editor: Text, device: Text, isAgent: Bool = false) {
        self.editor = editor
        self.device = device
        self.isAgent = isAgent
    }
}
