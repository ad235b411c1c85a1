public import BylineClient
public import Folders
public import FoundationEssentials
internal import PrivateFiles

/// Claims a file for an agent that is about to edit it. The claim has a lease, because no process
/// stays behind to hold it.
public struct FileGuard: Sendable {
    /// What a coding agent passes to a hook before it runs a tool.
    public struct HookInput: Sendable {
        /// The file that the tool will write; nil if it names none.
        public let path: String?
        /// The agent's conversation.
        public let conversation: String?

        private struct Fields: Decodable {
            struct ToolInput: Decodable {
                let filePath: String?
                let notebookPath: String?
            }

            let toolInput: ToolInput
            let cwd: String?
            let sessionId: String?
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
            path = (fields.toolInput.filePath ?? fields.toolInput.notebookPath).map { path in
                path.hasPrefix("/") ? path : (fields.cwd ?? ".") + "/" + path
            }
            conversation = fields.sessionId
        }
    }

    private let client: DaemonClient
    private let agent: AgentIdentity
    private let session: String

    /// Creates a guard. Calls with the same agent and conversation continue each other's claims.
    ///
    /// - Parameter name: the agent's name; nil to identify it by the calling process.
    public init(client: DaemonClient, agent name: String?, conversation: String?) {
        (self.client, agent) = (client, AgentIdentity(name: name))
        let owner = name.map { "agent " + $0 } ?? "process " + agent.processKey
        session = SessionLink.id(from: "byline guard\n\(owner)\n\(conversation ?? "")")
    }

    /// Claims a file, or renews the claim.
    ///
    /// - Returns: why the agent must not edit the file; nil if it may.
    public func claim(_ file: FolderFile, for lease: Duration) async throws(ClientError) -> String?
    {
        let article = file.article
        var lock = try await client.lock(of: article)
        if lock.map({ agent.holds($0, through: .mcp) }) != true {
            var opening = SessionRequest(session: session, agent: agent.name())
            opening.exclusive = true
            let events = try await client.session(with: opening)
            defer { withExtendedLifetime(events) {} }
            let request = LockRequest {
                ($0.session, $0.lease) = (session, Int(lease.components.seconds))
                $0.context = agent.context(.guard, session: session)
            }
            let answer = try await client.claimAndSettle(article, request)
            guard answer.outcome == .held else {
                if answer.outcome == .pending { try await client.release(article, in: session) }
                return Self.refusal(answer, of: article)
            }
            lock = answer.lock
        }
        if let lock, let person = try await client.grantRequest(for: lock) {
            return "\(person.plainName) asked for \(article) and holds it now; do not edit it"
        }
        if let save = try await client.missingSave(in: file) {
            try await client.release(article, in: session)
            return
                "\(save.by.plainName) saved a newer version of \(article), which has not reached "
                + "this machine; do not edit it until it has been synced"
        }
        let check = try await client.check(article, LockRequest { $0.claim = lock?.claim })
        guard check.outcome != .current else { return nil }
        return
            "the lock on \(article) cannot be confirmed (\(check.outcome.rawValue)); do not edit "
            + "it now, and ask the user to run `byline why \(article.quotedForShell)`"
    }

    /// The agent reads this as an instruction, so it has no title or note of a colleague.
    private static func refusal(_ answer: LockAnswer, of article: String) -> String {
        let next = "do not edit it; work on something else, or try again later"
        if answer.outcome == .pending {
            return
                "a majority of the newsroom has not acknowledged the claim of \(article); \(next)"
        }
        guard let lock = answer.lock else {
            let member = answer.next?.plainName ?? "another program"
            return "\(article) is reserved for \(member); \(next)"
        }
        let holder =
            lock.holder.isSelf
            ? lock.holder.agent.map { "the agent \($0) on this machine" }
                ?? "the user of this machine"
            : lock.holder.plainName
        return "\(article) is held by \(holder) since \(lock.since.minute(now: .now)); \(next)"
    }
}

extension Holder {
    /// The member's names, without the name of its agent, which is free text.
    fileprivate var plainName: String {
        (agent == nil ? "" : "an agent of ") + "\(editor) on \(device)"
    }
}
