public import BylineClient
internal import Foundation
internal import Hooks
internal import Languages
public import LocalAPI
internal import NIOCore
internal import Newsroom
public import Node
internal import Replication
public import Storage
internal import Transport
public import Wire

/// Implements the local API: answers queries from the node's state and passes commands to the
/// store. Each extension file has the routes for one subject.
public struct LocalNewsroom: Sendable {
    let node: NodeActor
    let identity: Wire.Identity
    let events: EventPublisher
    let board: Board
    /// The journal, or why it could not be opened.
    let history: Result<Journal, StorageError>
    let folders: FolderRegistry
    let home: HomeLocation
    /// Returns the name of the discovery backend.
    let discovery: @Sendable () -> String
    /// Returns the warnings about the daemon's listening ports.
    let portWarnings: @Sendable () -> [DaemonWarning]

    /// Creates the API of a running node.
    ///
    /// `history` is the journal, or why it could not be opened. `discovery` returns the name of the
    /// discovery backend in use, and `portWarnings` the warnings about the listening ports.
    public init(
        node: NodeActor, identity: Wire.Identity, events: EventPublisher, board: Board,
        history: Result<Journal, StorageError>, home: HomeLocation,
        discovery: @escaping @Sendable () -> String,
        portWarnings: @escaping @Sendable () -> [DaemonWarning]
    ) {
        self.node = node
        self.identity = identity
        self.events = events
        self.board = board
        self.history = history
        self.home = home
        folders = FolderRegistry(home: home, alerts: events.alerts)
        self.discovery = discovery
        self.portWarnings = portWarnings
    }

    var hub: EventHub { events.hub }
    var sinks: EventSinks { events.sinks }

    /// All routes except the board's own.
    public var routes: [Route] {
        readingRoutes + lockRoutes + sessionRoutes + actionRoutes + memberRoutes + peopleRoutes
            + inviteRoutes + handoverRoutes + folderRoutes + languageRoutes + [metricsRoute]
    }

    private var readingRoutes: [Route] {
        [
            Route(.status) { _, _ in try await runOffLoop(status) },
            Route(.presence) { call, _ in try await presence(call.presenceQuery()) },
            Route(.locks) { call, _ in
                let (desks, isMine) = try call.locksQuery()
                return await read {
                    $0.locks(desks: desks, among: isMine ? $0.ownArticles : nil).filter {
                        !isMine || $0.holder.isSelf
                    }
                }
            },
            Route(.lock) { call, _ in
                let article = try id(call.article)
                let lock = await node.read { Views(state: $0).lockOrPending(of: article) }
                guard let lock else { throw APIError.free(call.article) }
                return lock
            },
            Route(.devTools) { _, _ in
                try await runOffLoop { try JSONText(encoding: events.recent.steps) }
            },
            Route(.history) { call, _ in
                let queries = try call.historyQueries()
                return try await runOffLoop { () async throws(APIError) in
                    try await history(queries)
                }
            },
            Route(raw: .events) { call in
                try await call.stream {
                    let query = try call.eventQuery()
                    let close = try await open(query.sessions)
                    let cursor = await subscribe(query)
                    return Feed(cursor, hasFastHeartbeat: query.wantsHeartbeat, onClose: close)
                }
            },
        ]
    }

    /// Builds a response that grows with the stored data. It works on a copy of the state, because
    /// the node sends no beacon while its loop is busy.
    func read<Value: Sendable>(_ body: @Sendable (Views) -> Value) async -> Value {
        let state = await node.read { $0 }
        return await runOffLoop { body(Views(state: state)) }
    }

    /// Subscribes to a snapshot followed by live events. A reconnecting client instead resumes
    /// after its last event, if possible.
    private func subscribe(_ query: Call.EventQuery) async -> EventHub.Cursor {
        let filters = query.filters
        let id = query.after
        let admits: @Sendable (Event) -> Bool = { event in filters.contains { $0.admits(event) } }
        if let id, let cursor = hub.subscribe(after: id, where: admits) { return cursor }
        let (cursor, state) = await node.read {
            (hub.subscribe(startingWith: [], where: admits), $0)
        }
        await runOffLoop {
            let daemon = await summary(of: state)
            cursor.prepend(Views(state: state).initialEvents(filters, of: daemon, isGap: id != nil))
        }
        return cursor
    }

    private func status() async throws(APIError) -> Status {
        // Work on a copy: the warnings scan all members and facts, which would block the node's
        // loop.
        let state = await node.read { $0 }
        let views = Views(state: state)
        let me = views.holder(state.member)
        let warnings = await warnings(about: state)
        let summary = summary(of: state, warnings)
        var status = Status(
            newsroom: state.facts.format1ID?.hex ?? "\(state.membership.newsroom)",
            name: summary.name,
            policy: summary.policy,
            identity: BylineClient.Identity(
                member: me.member, editor: me.editor, device: me.device),
            peers: state.membershipState == .outsider
                ? 0 : state.peers.membersHere.subtracting([state.member]).count,
            members: state.roster.members.count,
            cutOff: summary.cutOff, discovery: discovery(),
            stateDigest: state.log.summary(
                hash: Signer(identity: identity, newsroom: state.membership.newsroom).hash
            ).hex,
            pending: state.locking.claims.ownPending.map(\.claim.article.description),
            lamport: state.node.clock.now.value, version: summary.version,
            instance: summary.instance,
            pid: ProcessInfo.processInfo.processIdentifier, port: Int(state.node.port),
            board: board.status, warnings: summary.warnings,
            counters: await counters(state))
        status.warningDetails = summary.warningDetails
        status.protection = summary.protection
        status.language = summary.language
        status.peerVersions = views.peerVersions
        status.connectivity = views.connectivity
        status.cutOffReason = state.peers.connectivity.cutOffReason.map { .init($0) }
        status.lastContact = views.lastContact
        status.caughtUp = state.peers.detector.isCaughtUp
        status.undoable = state.locking.undoableArticles.map(\.description)
        return status
    }

    /// Returns the daemon's status for subscribers.
    func summary(of state: NewsroomState) async -> DaemonSummary {
        summary(of: state, await warnings(about: state))
    }

    func caveat(in state: NewsroomState) async -> Caveat? {
        Caveat(
            warnings: await warnings(about: state).map(Views(state: state).withEditorText),
            isCutOff: state.peers.isCutOff, hasColleagues: state.roster.members.count > 1)
    }

    private func warnings(about state: NewsroomState) async -> [DaemonWarning] {
        var all = Warnings.all(about: state) + journalWarnings + (await node.interfaceWarnings)
        if let stalled = await node.diskWarning { all.append(stalled) }
        all += sinks.hooks.problems.map { DaemonWarning(.hookProblem, $0) }
        all += board.warnings.map { DaemonWarning(.boardUnavailable, $0) }
        // A move would explain the other warnings.
        return [Views(state: state).moveWarning].compactMap(\.self) + all + portWarnings()
            + folders.warnings(in: state)
    }

    /// Returns the views for an answer about an article, with the warnings that apply to it.
    func answeringViews(of state: NewsroomState) -> Views {
        Views(state: state, openOutside: folders.openOutside(in: state))
    }

    private func summary(of state: NewsroomState, _ warnings: [DaemonWarning]) -> DaemonSummary {
        let run = state.node.instance
        var summary = DaemonSummary(
            name: state.roster.genesis?.name.description ?? "",
            policy: state.roster.genesis?.policy.rawValue ?? "",
            cutOff: state.peers.isCutOff, version: Version.current,
            instance: "\(run.start.value)-\(String(run.nonce, radix: 16))",
            warnings: warnings.map(\.text))
        summary.connectivity = Views(state: state).connectivity
        summary.foldersVersion = folders.version(in: state)
        summary.language = Language.current.code
        let details = warnings.map(Views(state: state).withEditorText)
        summary.warningDetails = details
        summary.protection = folders.evidence(with: details, in: state).verdict
        return summary
    }

    var journal: Journal? { try? history.get() }

    private var journalWarnings: [DaemonWarning] {
        if case .failure(let error) = history {
            return [DaemonWarning(.historyUnavailable, "\(error)")]
        }
        guard let problem = journal?.problem else { return [] }
        let queued = journal?.blockedChanges.map {
            "the history cannot be written to disk, and \($0) changes are queued; "
        }
        return [DaemonWarning(.historyFailing, (queued ?? "") + "\(problem)")]
    }

    // MARK: Commands

    /// - Parameter revision: The revision that the caller's copy is based on.
    func perform(
        _ command: Command, having revision: Text? = nil
    ) async throws(APIError) -> LockAnswer {
        try await withCheckedContinuation { continuation in
            node.eventLoop.execute {
                perform(command, having: revision) { continuation.resume(returning: $0) }
            }
        }.get()
    }

    /// Performs a command on the node's loop. The response follows the datagram at once.
    func perform(
        _ command: Command, having revision: Text? = nil, _ respond: @escaping Route.Respond
    ) {
        node.assumeIsolated { node in
            let wasAway = node.read(\.isAway)
            node.begin(command) { reply, state in
                respond(
                    Result { () throws(APIError) in
                        let reply = try reply.mapError {
                            Views(state: state).error($0, of: command)
                        }
                        .get()
                        return try answeringViews(of: state)
                            .answer(to: command, reply, having: revision, wasAway: wasAway)
                    })
            }
        }
    }

    func ask<Value: Sendable>(
        _ command: Command, answer: @escaping @Sendable (Reply, NewsroomState) -> Value
    ) async throws(APIError) -> Value {
        switch await node.perform(command, answer: answer) {
        case .success(let value): return value
        case .failure(let error): throw .internal("\(error)")
        }
    }

    // MARK: Parsing requests

    func id(_ article: String) throws(APIError) -> ArticleID {
        do {
            return try ArticleID(ArticleName.normalized(article))
        } catch {
            throw .badRequest("\(error)")
        }
    }

    /// Parses the details of an immediate or queued claim.
    func details(_ request: some ClaimingRequest, desk: String? = nil, title: String? = nil)
        throws(APIError) -> ClaimDetails
    {
        var details = ClaimDetails(
            metadata: ClaimMetadata(
                desk: try text("desk", desk, VocabularyLimits.deskBytes),
                title: try text("title", title, NewsroomLimits.titleBytes),
                note: try note(request.note),
                agent: try agent(request.agent)),
            session: try sessionID(request.session))
        details.revision = try revision(request.revision)
        guard request.above ?? 0 <= LamportStamp.max.value else {
            throw .badRequest(
                "the token to exceed is above the maximum of \(LamportStamp.max.value); check the "
                    + "number", field: "above")
        }
        details.above = request.above.map { LamportStamp(clamping: $0) }
        details.isExplicit = request.confirmed
        details.context = try context(request.context)
        details.resumes = try claimID(request.resume, field: "resume")
        details.lease = try lease(request)
        return details
    }

    private func lease(_ request: some ClaimingRequest) throws(APIError) -> Span? {
        guard let seconds = request.lease else { return nil }
        guard (1...Limits.leaseSeconds).contains(seconds) else {
            throw .badRequest(
                "a lease must last 1 to \(Limits.leaseSeconds) seconds",
                field: "lease")
        }
        guard request.session != nil else {
            throw APIError(.noSession, "a lease needs a session; open one with POST /v1/sessions")
        }
        return .seconds(Int64(seconds))
    }

    private func context(_ value: JSONValue?) throws(APIError) -> [UInt8]? {
        guard let value else { return nil }
        let json: [UInt8]
        do {
            json = try JSONText(encoding: value).claimContext().bytes
        } catch {
            let cause = (error as? JSONText.Problem ?? .numberOutOfRange).cause
            throw .badRequest("the context \(cause); correct it", field: "context")
        }
        guard json.count <= NewsroomLimits.contextBytes else {
            throw APIError(
                .tooLarge,
                "the context has \(json.count) bytes of JSON, and the limit is "
                    + "\(NewsroomLimits.contextBytes); attach ids instead of whole records")
        }
        return json
    }

    func claimID(_ name: String?, field: String) throws(APIError) -> StampID? {
        guard let name else { return nil }
        guard let claim = StampID(name) else {
            throw .badRequest(
                "\"\(name.prefix(80))\" is not a claim id; use the id that was returned "
                    + "with the token",
                field: field)
        }
        return claim
    }

    func agent(_ name: String?) throws(APIError) -> Text? {
        try text("agent", name, NewsroomLimits.agentBytes)
    }

    func revision(_ name: String?) throws(APIError) -> Text? {
        try text("revision", name, NewsroomLimits.revisionBytes)
    }

    func text(
        _ field: String, _ value: String?, _ limit: Int
    ) throws(APIError) -> Text? {
        guard let value = value?.normalFormC, !value.isEmpty else { return nil }
        do {
            return try Text(value, limit: limit)
        } catch {
            var message = "the \(field) \(error)"
            if case .tooLong = error {
                let fitting = value.unicodeScalars.count - Wording.excess(of: value, over: limit)
                message += "; shorten it to about \(fitting) characters"
            }
            var problem = APIError.badRequest(message, field: field)
            problem.editorText = Wording.editor.excess(of: value, in: field, over: limit)
            throw problem
        }
    }

    func counters(_ state: NewsroomState) async -> [String: UInt64] {
        var counters: [String: UInt64] = [:]
        // order-free: keys of a dictionary
        for (drop, count) in state.node.drops { counters["drop.\(drop.rawValue)"] = count }
        for (quota, count) in state.log.overQuota {
            counters["drop.quota.\(quota.rawValue)"] = count
        }
        for (drop, count) in await node.drops { counters["drop.wire.\(drop.rawValue)"] = count }
        counters["loop.stalls"] = await node.stalls
        counters["unknown.relayed"] = state.log.unknownStatements
        counters["unknown.skipped"] = await node.skippedStatements
        guard let traffic = await node.traffic else { return counters }
        for (drop, count) in traffic.drops { counters["drop.transport.\(drop.rawValue)"] = count }
        counters["sent.multicast.packets"] = traffic.multicastSent.packets
        counters["sent.multicast.bytes"] = traffic.multicastSent.bytes
        counters["sent.tcp.bytes"] = traffic.tcpSent.bytes
        counters["received.multicast.packets"] = traffic.multicastReceived.packets
        counters["received.multicast.bytes"] = traffic.multicastReceived.bytes
        counters["received.tcp.bytes"] = traffic.tcpReceived.bytes
        counters.merge(sinks.counters) { $1 }
        if let dropped = journal?.dropped, dropped > 0 { counters["drop.journal"] = dropped }
        if let refused = journal?.blockedChanges { counters["journal.waiting"] = UInt64(refused) }
        for (member, advance) in state.node.clockPushes.totals {  // order-free: as above
            counters["clock.advance.\(member)"] = advance
        }
        counters["links"] = UInt64(state.peers.linkTable.links.count)
        counters["clones"] = UInt64(state.roster.orderedIDs.count { state.peers.isDuplicated($0) })
        return counters
    }
}
