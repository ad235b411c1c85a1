public import BylineClient
public import FoundationEssentials

/// What a coding agent passes to a hook before it runs a tool.
public struct HookInput: Sendable {
    /// The files that the tool will write. A path is relative if the agent names no directory.
    public let paths: [String]
    /// The agent's conversation.
    let conversation: String?
    /// The sub-agent that runs the tool; nil for the conversation's main agent.
    let subagent: String?

    private struct Fields: Decodable {
        struct ToolInput: Decodable {
            let filePath: String?
            let notebookPath: String?
            let path: JSONValue?
            /// A shell command or a patch, as a string or as a list of arguments.
            let command: JSONValue?
        }

        let toolInput: ToolInput
        let cwd: String?
        let sessionId: String?
        let agentId: String?
    }

    /// Parses the hook's JSON.
    public init(json: Data) throws(Obstacle) {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        guard let fields = try? decoder.decode(Fields.self, from: json) else {
            throw Obstacle(
                "standard input is not a hook's JSON; pass an object such as "
                    + #"{"tool_input": {"file_path": "story.md"}}"#)
        }
        let input = fields.toolInput
        let patched = try Self.patchedFiles(in: input.command)
        let named =
            [input.filePath, input.notebookPath].compactMap(\.self) + Self.strings(in: input.path)
            + patched
        let directory = fields.cwd.flatMap { $0.isEmpty ? nil : $0 + "/" } ?? ""
        paths = named.map { $0.hasPrefix("/") || $0.hasPrefix("~/") ? $0 : directory + $0 }
        conversation = fields.sessionId.flatMap { $0.isEmpty ? nil : $0 }
        subagent = fields.agentId
    }

    private static func strings(in value: JSONValue?) -> [String] {
        switch value {
        case .string(let text): [text]
        case .array(let values): values.flatMap(strings)
        default: []
        }
    }

    /// Returns the files that a patch in the format of Codex's `apply_patch` changes.
    private static func patchedFiles(in command: JSONValue?) throws(Obstacle) -> [String] {
        let lines = strings(in: command).flatMap { $0.split(whereSeparator: \.isNewline) }
            .map { $0.drop(while: \.isWhitespace) }
        guard lines.contains(where: { $0.hasPrefix("*** Begin Patch") }) else { return [] }
        let headers = ["Add File", "Update File", "Delete File", "Move to"].map { "*** \($0): " }
        let files = lines.compactMap { line -> String? in
            guard let header = headers.first(where: line.hasPrefix) else { return nil }
            var path = line.dropFirst(header.count)
            while path.last?.isWhitespace == true { path.removeLast() }
            return String(path)
        }
        guard !files.isEmpty else {
            throw Obstacle(
                "the patch names no file; begin each change with `*** Update File: PATH`")
        }
        return files
    }
}
