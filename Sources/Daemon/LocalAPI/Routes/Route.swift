public import BylineClient
internal import NIOCore
internal import NIOHTTP1

/// A route of the local API and its handler. The daemon passes its route table to ``LocalServer``.
/// The board's own routes are defined here.
///
/// To add a route, declare it in `NewsroomAPI/Routes`, describe it in `openapi.yaml`, and run
/// `scripts/reference`. It is open to the socket and the board. `openTo:` changes that, and can add
/// allowed sites and guests; `RouteCallersTests` lists what they may call.
public struct Route: Sendable {
    public enum Method: String, Sendable {
        /// Reads a resource.
        case get = "GET"
        /// Performs an operation.
        case post = "POST"
        /// Ends a resource, such as a session.
        case delete = "DELETE"

        /// The request methods that a route with this method accepts (RFC 9110, section 9.3.2).
        var accepted: [String] { self == .get ? [rawValue, "HEAD"] : [rawValue] }
    }

    /// Who may call a route.
    public struct Callers: OptionSet, Sendable {
        /// One bit for each kind of caller.
        public let rawValue: Int

        public init(rawValue: Int) { self.rawValue = rawValue }

        /// This user's programs, over the Unix socket.
        public static let socket = Callers(rawValue: 1)
        /// The board, with its token.
        public static let board = Callers(rawValue: 2)
        /// A page of an allowed origin. It may edit articles, but not otherwise act for the editor.
        public static let site = Callers(rawValue: 4)
        /// A guest, in her own seat. She may not change memberships, read files or run programs.
        public static let guest = Callers(rawValue: 8)
        /// Any page, even before it has a token.
        package static let anyPage = Callers(rawValue: 16)

        /// This machine's editor.
        public static let editor: Callers = [.socket, .board]
        /// Everybody who edits articles.
        public static let writers: Callers = [.editor, .site, .guest]
    }

    let method: Method
    /// The path's segments. `{article}` and `{session}` match any segment, and `{file}` matches the
    /// files of the board's page.
    let path: [String]
    package let callers: Callers
    /// The handler, called on the API's event loop. It either throws or completes the promise.
    var answer: @Sendable (Call, EventLoopPromise<Response>) throws -> Void

    /// Creates a route that responds with the result of `body` as JSON. An ``APIError`` sets its
    /// own status.
    ///
    /// - Parameter pattern: a path in which `{article}` or `{session}` matches any segment.
    public init<Answer: Encodable & Sendable>(
        _ method: Method, _ pattern: String, openTo callers: Callers = .editor,
        _ body: @escaping @Sendable (Call) async throws -> Answer
    ) {
        self.init(method, pattern, for: callers) { call in
            let answer = try await body(call)
            guard method == .get else { return try .json(answer) }
            // A GET response can be large, so encode it off the event loop, which may be shared.
            return try await withTaskExecutorPreference(globalConcurrentExecutor) {
                try Response.json(answer)
            }
        }
    }

    /// Creates a route that responds with the result of `body` as plain text.
    public init(
        text pattern: String, _ body: @escaping @Sendable (Call) async throws -> String
    ) {
        self.init(.get, pattern, for: .editor) { call in
            Response(
                headers: ["Content-Type": "text/plain; version=0.0.4; charset=utf-8"],
                body: .bytes(ByteBuffer(string: try await body(call))))
        }
    }

    /// Creates a route for a request about one article.
    public init(
        _ verb: LockRequest.Verb,
        _ body: @escaping @Sendable (_ article: String, LockRequest) async throws -> LockAnswer
    ) {
        self.init(.post, "/v1/locks/{article}/\(verb.rawValue)", openTo: .writers) { call in
            try await body(call.article, call.decode(LockRequest.self))
        }
    }

    /// A callback that sends the response to a request about one article. Call it once.
    public typealias Respond = @Sendable (Result<LockAnswer, APIError>) -> Void

    /// Creates a route for a request about one article that runs without a task. `body` is called
    /// on the server's event loop, and must throw or respond. The response has been written to the
    /// socket when `respond` returns.
    public init(
        immediate verb: LockRequest.Verb,
        _ body:
            @escaping @Sendable (_ article: String, LockRequest, @escaping Respond) throws -> Void
    ) {
        self.init(.post, "/v1/locks/{article}/\(verb.rawValue)", .writers) { call, promise in
            try body(call.article, call.decode(LockRequest.self)) { answer in
                promise.completeWith(Result { try .json(answer.get()) })
            }
        }
    }

    /// Creates a route for a request to change a membership.
    public init(
        _ verb: MemberRequest.Verb,
        _ body: @escaping @Sendable (MemberRequest) async throws -> MemberAnswer
    ) {
        self.init(.post, "/v1/members/\(verb.rawValue)") { call in
            try await body(call.decode(MemberRequest.self))
        }
    }

    /// Creates a route that responds with a stream of server-sent events.
    public init(
        streaming method: Method, _ pattern: String, openTo callers: Callers,
        _ body: @escaping @Sendable (Call) async throws -> Feed
    ) {
        self.init(method, pattern, for: callers) { call in
            try await call.api.streams.response { try await body(call) }
        }
    }

    /// Creates a route for a long-running request. A client that accepts server-sent events
    /// receives updates until the request ends. Other clients receive only the initial state.
    public init(
        _ verb: LockRequest.Verb,
        _ body: @escaping @Sendable (_ article: String, LockRequest) async throws -> LockAnswer,
        streaming:
            @escaping @Sendable (_ article: String, LockRequest) async throws -> Feed
    ) {
        self.init(.post, "/v1/locks/{article}/\(verb.rawValue)", for: .writers) { call in
            let request = try call.decode(LockRequest.self)
            guard call.request.field("accept")?.contains("text/event-stream") == true else {
                return try .json(await body(call.article, request))
            }
            return try await call.api.streams.response {
                try await streaming(call.article, request)
            }
        }
    }

    package init(
        _ method: Method, _ pattern: String, for callers: Callers,
        answer: @escaping @Sendable (Call) async throws -> Response
    ) {
        self.init(method, pattern, callers) { call, promise in
            Task(executorPreference: call.api.executor) {
                do {
                    promise.succeed(try await answer(call))
                } catch {
                    promise.fail(error)
                }
            }
        }
    }

    private init(
        _ method: Method, _ pattern: String, _ callers: Callers,
        answer: @escaping @Sendable (Call, EventLoopPromise<Response>) throws -> Void
    ) {
        self.method = method
        self.callers = callers
        self.answer = answer
        path = Self.segments(of: pattern[...])
    }

    /// The method and the path, such as `GET /v1/locks`.
    package var name: String { "\(method.rawValue) /\(path.joined(separator: "/"))" }

    /// The routes that the board needs in addition to the daemon's.
    static let board: [Route] =
        [
            Route(.post, "/v1/board/links", for: .socket) { try .json($0.api.board.link()) },
            Route(.post, "/v1/board/token", for: .anyPage) { call in
                try .json(call.api.board.token(call.decode(BoardTokenRequest.self)))
            },
        ] + originRoutes + page(isSeat: false)

    private static let originRoutes: [Route] = [
        Route(.get, "/v1/board/origins", for: .editor) { try .json($0.api.board.allowedOrigins) },
        Route(.post, "/v1/board/origins", for: .editor) { call in
            try .json(call.api.board.apply(call.decode(OriginChange.self)))
        },
        Route(.post, "/v1/board/codes", for: .editor) { call in
            try .json(call.api.board.code(for: call.decode(OriginCodeRequest.self)))
        },
    ]

    /// Returns the routes of the board's files, for this machine's editor or for a guest.
    package static func page(isSeat: Bool) -> [Route] {
        let files = ["/", "/{file}"].map { pattern in
            Route(.get, pattern, for: .anyPage) { BoardPage.file(for: $0, isSeat: isSeat) }
        }
        let catalogues = Route(.get, "/languages/{catalogue}", for: .anyPage) {
            try BoardPage.catalogue(for: $0)
        }
        return files + [catalogues]
    }

    /// Returns a list of the routes for the error message about an unknown route.
    static func listing(of routes: [Route]) -> String {
        routes.map(\.name).joined(separator: ", ")
    }

    /// Splits a path into its segments. The path `/` has one empty segment.
    static func segments(of path: Substring) -> [String] {
        path.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
            .dropFirst().map { String(Substring($0)) }
    }

    /// Returns whether a path is this route's up to an article, and has more segments after that.
    func continuesAfterArticle(_ segments: [String]) -> Bool {
        guard let article = path.firstIndex(of: "{article}") else { return false }
        return segments.count > article + 1 && segments.starts(with: path[..<article])
    }

    /// Returns the raw article or session segment (empty if the route has none), or nil if
    /// `segments` do not match this route. Segments are matched before decoding, so an encoded
    /// slash stays part of the article id.
    func match(_ segments: [String]) -> String? {
        guard segments.count == path.count else { return nil }
        var named = ""
        for (step, segment) in zip(path, segments) {
            guard step.utf8.first == UInt8(ascii: "{") else {
                guard segment == step else { return nil }
                continue
            }
            switch step {
            case "{article}", "{session}": named = segment
            case "{file}": guard BoardPage.has(segment) else { return nil }
            default: continue
            }
        }
        return named
    }
}
