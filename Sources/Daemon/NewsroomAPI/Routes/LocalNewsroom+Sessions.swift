internal import BylineClient
internal import Foundation
internal import LocalAPI
internal import NIOCore
internal import Newsroom
internal import Node
internal import Synchronization

extension LocalNewsroom {
    /// The routes for sessions, which tie claims to programs that may exit without warning.
    var sessionRoutes: [Route] {
        [
            Route(raw: .openSession) { call in
                try await call.stream(.session) { try await open(call.body(of: .openSession)) }
            },
            Route(.reportActivity) { call, request in try await report(call.session, request) },
            Route(.endSession) { call, _ in try await endSession(call.session) },
        ]
    }

    private func open(_ request: SessionRequest) async throws(APIError) -> Feed {
        let id = try sessionID(request.session) ?? .random
        let cursor = try await open(
            id, agent: request.agent, isExclusive: request.exclusive
        ) { articles, state in
            events(of: id, with: articles, state)
        }
        return Feed(cursor) { close(id) }
    }

    /// Adds a connection to a session. `body` receives the session's articles before any other
    /// action runs, so no event is duplicated or missed.
    func open<Value: Sendable>(
        _ id: SessionID, agent: String?, isExclusive: Bool? = nil,
        _ body: @escaping @Sendable ([ArticleID], NewsroomState) -> Value
    ) async throws(APIError) -> Value {
        let agent = try self.agent(agent)
        let opened: Value?
        do {
            let command = Command.openSession(
                id, agent: agent, isExclusive: isExclusive)
            opened = try await ask(command) { reply, state in
                guard case .session(let articles) = reply else { return nil }
                return body(articles, state)
            }
        } catch {
            // The write that the reply depended on failed, but the connection was already counted.
            close(id)
            throw error
        }
        guard let opened else {
            throw .limit(
                "this machine has \(NewsroomLimits.sessions) sessions already; close some programs "
                    + "or tabs")
        }
        return opened
    }

    /// Adds a connection to each of these sessions. Returns a function that closes them all.
    func open(_ names: [String]) async throws(APIError) -> @Sendable () -> Void {
        let sessions = try names.map(sessionID).compactMap(\.self)
        for (place, id) in sessions.enumerated() {
            do {
                try await open(id, agent: nil) { _, _ in }
            } catch {
                sessions.prefix(place).forEach(close)
                throw error
            }
        }
        return { sessions.forEach(close) }
    }

    /// Removes one connection from a session.
    func close(_ id: SessionID) {
        node.eventLoop.execute { [node] in node.assumeIsolated { $0.sessionClosed(id) } }
    }

    private func report(
        _ session: String, _ request: ActivityRequest
    ) async throws(APIError) -> ActivityRequest {
        guard let id = try sessionID(session) else { throw .noSession(session) }
        guard request.state == .active || request.state == .idle else {
            throw .badRequest(
                "the state must be active or idle, not \"\(request.state.rawValue.prefix(64))\"")
        }
        let viewed = request.viewing ?? []
        guard viewed.count <= NewsroomLimits.viewed else {
            throw .badRequest(
                "a session can view at most \(NewsroomLimits.viewed) articles, but "
                    + "\(viewed.count) were given; list only the articles on the screen")
        }
        let viewing = try viewed.map(self.id)
        let report = ActivityReport(isActive: request.state == .active, viewing: viewing)
        let isTaken = try await ask(.report(id, report)) { reply, _ in reply == .noted }
        guard isTaken else { throw .noSession(session) }
        folders.reminders.withLock { $0.markViewed(viewing) }
        return ActivityRequest(state: request.state, viewing: viewing.map(\.description))
    }

    private func endSession(_ session: String) async throws(APIError) -> EndedSession {
        guard let id = try sessionID(session) else { throw .noSession(session) }
        var released: [String]?
        while true {
            let (articles, isOver) = try await ask(.endSession(id)) { reply, state in
                guard case .session(let articles) = reply else { return ([String]?.none, true) }
                return (articles.map(\.description), !state.hasSession(id))
            }
            if let articles { released = (released ?? []) + articles }
            if isOver { break }
            await node.letLoopRead()
        }
        guard let released else { throw .noSession(session) }
        return EndedSession(released: released)
    }

    private func events(
        of id: SessionID, with articles: [ArticleID], _ state: NewsroomState
    ) -> EventHub.Cursor {
        let views = Views(state: state)
        let session = id.description
        let unverified = articles.filter {
            state.locking.claims.lock(of: $0)?.condition == .unverified
        }
        let opened = Event(.session, "the session is open") {
            $0.session = session
            $0.articles = articles.map(\.description)
            $0.unverified = unverified.map(\.description)
        }
        let losses = state.locking.claims.unseenLosses.filter {
            state.sessions(thatLost: $0.claim).contains(id)
        }
        // A colleague's flood costs none of these events, and must not close the session.
        return hub.subscribe(
            startingWith: [opened] + losses.compactMap { views.event(.lost($0)) },
            outlastsResets: true
        ) { event in
            switch event.name {
            case .lost, .yield: event.sessions?.contains(session) == true
            case .moved: event.session == session
            case .unverified, .verified: true
            default: false
            }
        }
    }

    /// Parses a request's session id, if it has one.
    func sessionID(_ text: String?) throws(APIError) -> SessionID? {
        guard let text else { return nil }
        guard let id = SessionID(text) else {
            throw .badRequest(
                "a session id must be 32 lower-case hexadecimal digits, not "
                    + "\"\(text.prefix(64))\"; use the id from POST /v1/sessions")
        }
        return id
    }
}

extension SessionID {
    static var random: SessionID {
        SessionID(high: .random(in: .min ... .max), low: .random(in: .min ... .max))
    }
}
