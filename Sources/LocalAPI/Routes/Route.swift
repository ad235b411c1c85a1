public import BylineClient
internal import NIOCore
internal import NIOHTTP1

/// One route of the local API, with what it does. The daemon gives ``LocalServer`` its table of
/// them; the board's own are here.
public struct Route: Sendable {
    /// What may be done to a path.
    public enum Method: String, Sendable {
        /// Reads.
        case get = "GET"
        /// Asks for something.
        case post = "POST"
        /// Ends something.
        case delete = "DELETE"

        /// The request methods that such a route answers (RFC 9110, section 9.3.2).
        var accepted: [String] { self == .get ? [rawValue, "HEAD"] : [rawValue] }
    }

    /// Who may use a route.
    enum Use {
        /// This user's programs, and pages with a token.
        case all
        /// This user's programs.
        case socketOnly
        /// Pages, and such as have no token yet.
        case boardBeforeToken
    }

    let method: Method
    /// What stands between its slashes. `{article}` and `{session}` stand for any one, `{file}` for
    /// those of the board's page.
    let path: [String]
    let use: Use
    /// Called on the API's loop; throws, or keeps the promise.
    let answer: @Sendable (Call, EventLoopPromise<Response>) throws -> Void

    /// A route that answers in JSON what `body` gives. An ``APIError`` has a status of its own.
    ///
    /// - Parameter pattern: a path, in which `{article}` or `{session}` stands for any one.
    public init<Answer: Encodable & Sendable>(
        _ method: Method, _ pattern: String,
        _ body: @escaping @Sendable (Call) async throws -> Answer
    ) {
        self.init(method, pattern, for: .all) { call in
            let answer = try await body(call)
            guard method == .get else { return try .json(answer) }
            // What is read may be long, and the server may share its loop with others.
            return try await withTaskExecutorPreference(globalConcurrentExecutor) {
                try Response.json(answer)
            }
        }
    }

    /// A route that answers in plain text what `body` gives.
    public init(
        text pattern: String, _ body: @escaping @Sendable (Call) async throws -> String
    ) {
        self.init(.get, pattern, for: .all) { call in
            Response(
                headers: ["Content-Type": "text/plain; version=0.0.4; charset=utf-8"],
                body: .bytes(ByteBuffer(string: try await body(call))))
        }
    }

    /// The route of a request about one article.
    public init<Answer: StatusReply>(
        _ verb: LockRequest.Verb,
        _ body: @escaping @Sendable (_ article: String, LockRequest) async throws -> Answer
    ) {
        self.init(.post, "/v1/locks/{article}/\(verb.rawValue)") { call in
            try await body(call.article, call.decode(LockRequest.self))
        }
    }

    /// Takes the answer to a request about one article, once.
    public typealias Respond = @Sendable (Result<LockAnswer, APIError>) -> Void

    /// The route of a request about one article that needs no task: `body` is called on the
    /// server's loop, and throws or responds. The answer is in the socket when `respond` returns.
    public init(
        immediate verb: LockRequest.Verb,
        _ body:
            @escaping @Sendable (_ article: String, LockRequest, @escaping Respond) throws -> Void
    ) {
        self.init(.post, "/v1/locks/{article}/\(verb.rawValue)", .all) { call, promise in
            try body(call.article, call.decode(LockRequest.self)) { answer in
                promise.completeWith(Result { try .json(answer.get()) })
            }
        }
    }

    /// The route of a request about somebody's place in the newsroom.
    public init(
        _ verb: MemberRequest.Verb,
        _ body: @escaping @Sendable (MemberRequest) async throws -> MemberAnswer
    ) {
        self.init(.post, "/v1/members/\(verb.rawValue)") { call in
            try await body(call.decode(MemberRequest.self))
        }
    }

    /// A route whose answer goes on for as long as it is read.
    public init(
        streaming method: Method, _ pattern: String,
        _ body: @escaping @Sendable (Call) async throws -> Feed
    ) {
        self.init(method, pattern, for: .all) { call in
            try await call.api.streams.response { try await body(call) }
        }
    }

    /// The route of a request that may take long: whoever accepts server-sent events is told how it
    /// goes until it is over, and anybody else how it begins.
    public init(
        _ verb: LockRequest.Verb,
        _ body: @escaping @Sendable (_ article: String, LockRequest) async throws -> LockAnswer,
        streaming:
            @escaping @Sendable (_ article: String, LockRequest) async throws -> Feed
    ) {
        self.init(.post, "/v1/locks/{article}/\(verb.rawValue)", for: .all) { call in
            let request = try call.decode(LockRequest.self)
            guard call.request.field("accept")?.contains("text/event-stream") == true else {
                return try .json(await body(call.article, request))
            }
            return try await call.api.streams.response {
                try await streaming(call.article, request)
            }
        }
    }

    private init(
        _ method: Method, _ pattern: String, for use: Use,
        answer: @escaping @Sendable (Call) async throws -> Response
    ) {
        self.init(method, pattern, use) { call, promise in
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
        _ method: Method, _ pattern: String, _ use: Use,
        answer: @escaping @Sendable (Call, EventLoopPromise<Response>) throws -> Void
    ) {
        self.method = method
        self.use = use
        self.answer = answer
        path = Self.segments(of: pattern[...])
    }

    /// Whether a page from elsewhere that was allowed by name may use it: to edit its articles, and
    /// not to let people in or to speak for the editor elsewhere.
    var isForOtherPages: Bool { path.count > 1 && Self.ofOtherPages.contains(path[1]) }

    private static let ofOtherPages: Set<String> = [
        "locks", "presence", "events", "sessions", "actions", "batch",
    ]

    /// What the board needs beside the daemon's routes.
    static let board: [Route] = [
        Route(.post, "/v1/board/links", for: .socketOnly) { try .json($0.api.board.link()) },
        Route(.post, "/v1/board/token", for: .boardBeforeToken) { call in
            try .json(call.api.board.token(call.decode(BoardTokenRequest.self)))
        },
        Route(.get, "/", for: .boardBeforeToken) { BoardPage.file(for: $0) },
        Route(.get, "/{file}", for: .boardBeforeToken) { BoardPage.file(for: $0) },
    ]

    /// Routes in words, for whoever asked for one that there is not.
    static func listing(of routes: [Route]) -> String {
        routes.map { "\($0.method.rawValue) /\($0.path.joined(separator: "/"))" }
            .joined(separator: ", ")
    }

    /// What stands between a path's slashes; of `/` that is one empty segment.
    static func segments(of path: Substring) -> [String] {
        path.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
            .dropFirst().map { String(Substring($0)) }
    }

    /// The raw segment of the article or session (empty when the path has none), or nil when
    /// `segments` are not this route's. Segments are matched as they came: an encoded slash
    /// belongs to its article.
    func match(_ segments: [String]) -> String? {
        guard segments.count == path.count else { return nil }
        var named = ""
        for (step, segment) in zip(path, segments) {
            switch step {
            case "{article}", "{session}": named = segment
            case "{file}": guard BoardPage.has(segment) else { return nil }
            default: guard segment == step else { return nil }
            }
        }
        return named
    }
}
