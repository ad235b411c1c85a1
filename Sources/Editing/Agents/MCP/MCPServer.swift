public import BylineClient
internal import FoundationEssentials
public import JSONRPC

/// An MCP server through which one agent uses the newsroom's locks. It is a client of the daemon.
///
/// - A refusal is an ordinary result. If the server is killed, its locks end after 10 seconds.
/// - An article that a colleague gives to the editor goes to the agent only if it has asked for it.
/// - A file in another git worktree of a folder is the same article. After a rename, the agent
///   claims the new name.
/// - `byline check` without a token still answers for the machine as a whole, so that the agent can
///   run the pre-push hook.
public actor MCPServer {
    private let connection: Connection
    private let session: AgentSession
    private let home: HomeLocation
    private let idleLimit: Duration
    private var isInitialized = false
    private var clientName: String?
    private var calls: [RequestID: (task: Task<Void, Never>, isBlocking: Bool)] = [:]
    /// The last call that the next one must wait for.
    private var lastCall: Task<Void, Never>?
    private var idleTimer: Task<Void, any Error>?

    /// Creates a server.
    ///
    /// - Parameters:
    ///   - name: the agent's name; nil for the one that its client sends.
    ///   - idleLimit: the time without a tool call after which the agent's claims end.
    public init(
        connection: Connection, home: HomeLocation, agent name: String?, idleLimit: Duration
    ) {
        self.connection = connection
        self.home = home
        self.idleLimit = idleLimit
        session = AgentSession(home: home, identity: AgentIdentity(name: name))
    }

    /// Serves until the client closes the connection or the task is cancelled, and then releases
    /// the agent's claims.
    public func run() async {
        // A child of a dead agent may keep the connection open. The server continues, because the
        // process may only have been a launcher.
        let monitor = Task {
            try await session.identity.waitForExit()
            await session.end()
        }
        defer { monitor.cancel() }
        while let call = await connection.next() {
            guard let id = call.id else {
                handle(call)
                continue
            }
            do {
                try answer(call, id)
            } catch {
                connection.reject(id, with: error)
            }
        }
        // A client may close its end right after its last request.
        let open = calls.values
        for call in open where call.isBlocking || Task.isCancelled { call.task.cancel() }
        for call in open { await call.task.value }
        idleTimer?.cancel()
        // Not in this task, whose cancellation would cancel the request.
        await Task { await session.end() }.value
        connection.flush()
    }

    private func handle(_ call: Call) {
        guard call.method == "notifications/cancelled",
            let id = try? call.parameters(as: CancellationParameters.self).requestId
        else { return }
        // Other calls are over in milliseconds, and their results must not be lost.
        if calls[id]?.isBlocking == true { calls[id]?.task.cancel() }
    }

    private func answer(_ call: Call, _ id: RequestID) throws(RPCError) {
        guard calls[id] == nil else {
            throw .invalidRequest("a request with this id is in progress")
        }
        if call.method == "initialize" { return try initialize(call, id) }
        let meta = try call.parameters(as: RequestParameters.self).meta
        if let version = meta?.version {
            guard version == ProtocolVersion.stateless else {
                throw ProtocolVersion.unsupported(version)
            }
            guard meta?.capabilities != nil else {
                throw .invalidParameters("`_meta` lacks io.modelcontextprotocol/clientCapabilities")
            }
        }
        let isStateless = meta?.version != nil
        guard ["ping", "server/discover", "tools/list", "tools/call"].contains(call.method) else {
            throw .unknownMethod(call.method)
        }
        guard isStateless || isInitialized || !call.method.hasPrefix("tools/") else {
            throw .invalidRequest("send initialize first, or the protocol version in `_meta`")
        }
        guard call.method != "tools/call" else {
            clientName = clientName ?? meta?.client?.name
            return try start(call.parameters(), id, isStateless: isStateless)
        }
        let result = MCPResult(isStateless: isStateless || call.method == "server/discover") {
            if call.method == "tools/list" { $0.tools = Tool.allCases }
            guard call.method == "server/discover" else { return }
            $0.describeServer()
            $0.supportedVersions = ProtocolVersion.all
        }
        connection.respond(to: id, with: result)
    }

    private func initialize(_ call: Call, _ id: RequestID) throws(RPCError) {
        guard !isInitialized else { throw .invalidRequest("the server is already initialized") }
        let parameters = try call.parameters(as: InitializeParameters.self)
        isInitialized = true
        clientName = parameters.clientInfo?.name
        if parameters.protocolVersion == ProtocolVersion.withBatches { connection.allowBatches() }
        let known = ProtocolVersion.withHandshake
        let result = MCPResult(isStateless: false) {
            $0.describeServer()
            $0.serverInfo = .byline
            $0.protocolVersion = known.first { $0 == parameters.protocolVersion } ?? known.first
        }
        connection.respond(to: id, with: result)
    }

    // MARK: Tool calls

    private func start(
        _ parameters: ToolCallParameters, _ id: RequestID, isStateless: Bool
    ) throws(RPCError) {
        guard let tool = Tool(rawValue: parameters.name) else {
            throw .invalidParameters(
                "there is no tool \(parameters.name.prefix(64)); see tools/list")
        }
        guard calls.count < AgentLimits.openCalls else {
            throw .invalidRequest("\(calls.count) calls are in progress; wait for their results")
        }
        idleTimer?.cancel()
        let task = Task { [previous = lastCall] in
            await previous?.value
            let result = await result(
                of: tool, parameters.arguments ?? [:], isStateless: isStateless)
            if Task.isCancelled {
                connection.abandon(id)
            } else {
                connection.respond(to: id, with: result)
            }
            finish(id)
        }
        calls[id] = (task, tool.isBlocking)
        if !tool.isBlocking { lastCall = task }
    }

    private func result(
        of tool: Tool, _ arguments: [String: JSONValue], isStateless: Bool
    ) async -> MCPResult {
        do {
            var arguments = try ToolArguments(arguments, for: tool)
            let locks = tool.obtainsLock ? try await session.client.locks() : []
            try arguments.resolveArticle(in: home, lockedArticles: locks.map(\.article))
            let result = try await session.run(tool, arguments, clientName: clientName)
            let json = String(decoding: try APICoding.encode(result), as: UTF8.self)
            return MCPResult(isStateless: isStateless) {
                $0.structuredContent = result
                $0.setText(json, isError: false)
            }
        } catch {
            let text =
                switch error as? ClientError {
                case .noDaemon, .disconnected:
                    "The Byline daemon is not running, so no lock can be confirmed. Do not edit "
                        + "articles, and ask your user to run `byline daemon start`."
                default: "\(error)"
                }
            return MCPResult(isStateless: isStateless) { $0.setText(text, isError: true) }
        }
    }

    private func finish(_ id: RequestID) {
        calls[id] = nil
        guard calls.isEmpty else { return }
        idleTimer = Task {
            try await Task.sleep(for: idleLimit)
            // The next call waits until the session has ended.
            if calls.isEmpty { lastCall = Task { await session.end() } }
        }
    }
}
