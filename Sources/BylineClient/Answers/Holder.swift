/// Who is at work: a person, or a program by itself.
public typealias Kind = Word<Holder>

extension Kind {
    /// Somebody.
    public static var person: Self { named() }
    /// A program, such as a linter: it can be interrupted.
    public static var agent: Self { named() }
}

/// Who holds an article.
public struct Holder: Codable, Hashable, Sendable {
    /// The member's id, lower-case hex.
    public let member: String
    /// The editor's name, as founded or joined with; with the first digits of the member's key
    /// where another member has the same names.
    public let editor: String
    /// The device's name.
    public let device: String
    /// Whether that is the member whose daemon was asked.
    public let isSelf: Bool
    /// Whether a person holds it, or a program.
    public let kind: Kind
    /// The program that holds it on the editor's machine; nil for the editor, who may be one.
    public let agent: String?

    /// A holder.
    public init(
        member: String, editor: String, device: String, isSelf: Bool, kind: Kind = .person,
        agent: String? = nil
    ) {
        self.member = member
        self.editor = editor
        self.device = device
        self.isSelf = isSelf
        self.kind = agent == nil ? kind : .agent
        self.agent = agent
    }

    private enum CodingKeys: String, CodingKey {
        case member, editor, device, kind, agent
        case isSelf = "self"
    }

    /// Writes every field, with `null` for a missing value.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(member, forKey: .member)
        try container.encode(editor, forKey: .editor)
        try container.encode(device, forKey: .device)
        try container.encode(isSelf, forKey: .isSelf)
        try container.encode(kind, forKey: .kind)
        try container.encode(agent, forKey: .agent)
    }
}

extension Holder: CustomStringConvertible {
    /// "Grace on host-2", "you", or "the agent linter of Grace on host-2".
    public var description: String {
        let member = isSelf ? "you" : "\(editor) on \(device)"
        if let agent { return "the agent \(agent) of \(member)" }
        return kind == .agent && !isSelf ? "the agent \(member)" : member
    }
}
