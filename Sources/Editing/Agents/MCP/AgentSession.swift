internal import BylineClient
internal import DocumentIO
internal import Documents

/// One agent's exclusive session, and the articles that it holds there.
actor AgentSession {
    let home: HomeLocation
    let client: DaemonClient
    let identity: AgentIdentity
    /// The name that the agent's client has sent.
    private var reportedName: String?
    private var link: SessionLink?
    /// The articles that the agent believes it holds.
    private(set) var held: Set<String> = []
    /// The articles that it has lost, and has not been told of.
    private var lost: Set<String> = []
    /// The held files, as the agent knows them.
    private var copies: [String: CommandDocument] = [:]
    /// The articles that running calls wait for, by call. A release removes its article's calls.
    var waits: [Int: String] = [:]
    var waitCount = 0

    init(home: HomeLocation, identity: AgentIdentity) {
        self.home = home
        client = DaemonClient(socketPath: home.socket)
        self.identity = identity
    }

    /// Runs a tool. A call also reports losses and, unless it is read-only, grants the requests of
    /// people.
    func run(
        _ tool: Tool, _ arguments: ToolArguments, clientName: String?
    ) async throws(ClientError) -> ToolResult {
        reportedName = reportedName ?? clientName
        // A save is recorded before the article is handed over.
        try await refresh(granting: tool != .saved && !tool.isReadOnly)
        let wasHeld = held.contains(arguments.article)
        var result: ToolResult
        do {
            result = try await perform(tool, arguments)
        } catch {
            if Task.isCancelled, tool.isBlocking, !wasHeld { await abandon(arguments.article) }
            throw error
        }
        if Task.isCancelled, tool.isBlocking, !wasHeld { await abandon(arguments.article) }
        if tool == .saved { try await refresh(granting: true) }
        let lost = exchange(&lost, with: []).subtracting(held)
        if !lost.isEmpty { result.lost = lost.sorted() }
        return result
    }

    /// Leaves the line after a cancelled call, so that the agent gets no article without knowing
    /// it.
    private func abandon(_ article: String) async {
        guard let link, link.connection != nil else { return }
        held.remove(article)
        // Not in this task, whose cancellation would cancel the request.
        await Task { [client] in
            _ = try? await client.release(article, in: link.id)
        }.value
    }

    /// Releases all claims, and leaves all lines.
    func end() async {
        guard let id = link.take()?.id else { return }
        lost.formUnion(exchange(&held, with: []))
        _ = try? await client.endSession(id)
    }

    /// Returns the session's id, and opens the session at the first use.
    func open() async throws(ClientError) -> String {
        let name = identity.name(reported: reportedName)
        let link = link ?? SessionLink(agent: name, isExclusive: true, client: client)
        self.link = link
        if link.connection == nil, await client.isListening() {
            await link.waitUntilOpen(for: AgentLimits.acknowledgements)
        }
        guard link.connection != nil else { throw .noDaemon(socket: client.socketPath) }
        return link.id
    }

    /// The model of an article's file; nil if the article is no file.
    func file(of arguments: ToolArguments) -> CommandDocument? {
        copies[arguments.article]
            ?? arguments.file.map {
                CommandDocument($0, home: home, client: client, agent: identity.claims.process)
            }
    }

    /// Tells the model what the agent does with a file that it holds.
    @discardableResult
    func observe(_ event: WriterEvent, _ arguments: ToolArguments) async throws(ClientError)
        -> Permission?
    {
        guard let file = file(of: arguments) else { return nil }
        copies[arguments.article] = file
        return try await file.observe(event) ?? .unconfirmed(.unverified)
    }

    func mark(_ article: String, isHeld: Bool) {
        if isHeld { held.insert(article) } else { held.remove(article) }
        if !isHeld { copies[article] = nil }
    }

    /// Returns whether the agent holds a lock, in this session or through `byline guard`.
    func isOwn(_ lock: Lock) -> Bool {
        lock.holder.isSelf && held.contains(lock.article)
            || identity.claims.holds(lock, through: .guard)
    }

    /// Asks the daemon which articles the session holds.
    private func refresh(granting: Bool) async throws(ClientError) {
        guard link != nil else { return }
        let before = held
        let articles = try await articles(in: open())
        let locks = try await client.locks().filter {
            $0.holder.isSelf && articles.contains($0.article)
        }
        var current = Set(locks.map(\.article))
        for lock in locks where granting {
            if try await client.grantRequest(for: lock) != nil { current.remove(lock.article) }
        }
        lost.formUnion(before.subtracting(current))
        // A waiting call may have got an article meanwhile.
        held = current.union(held.subtracting(before))
        for article in before.subtracting(held) { copies[article] = nil }
    }

    /// The first event of a session's stream lists what it holds or waits for.
    private func articles(in session: String) async throws(ClientError) -> [String] {
        let events = try await client.session(session)
        return (try? await events.first { $0.name == .session })?.articles ?? []
    }
}
