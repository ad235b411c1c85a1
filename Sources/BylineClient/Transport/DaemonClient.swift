internal import FoundationEssentials
internal import Glibc
internal import NIOCore
internal import NIOHTTP1
internal import Synchronization

/// Asks this machine's `bylined` over its Unix socket. Safe to share between tasks.
public final class DaemonClient: Sendable {
    /// The socket that it asks.
    public let socketPath: String
    /// Told of a daemon of another version, once.
    private let versionListener = Mutex<(@Sendable (String) -> Void)?>(nil)
    let connections = OpenConnections()

    /// A client of the daemon that listens at `socketPath`, see ``HomeLocation``. It connects with
    /// each question.
    public init(socketPath: String) { self.socketPath = socketPath }

    /// Where others may write, they could have put a socket of their own.
    private static func requireOwnDaemon(
        on channel: any Channel, at socket: String
    ) -> EventLoopFuture<Void> {
        PeerCredentials.of(channel).flatMapThrowing { peer in
            guard peer.user == 0 || peer.user == owner(of: socket) else {
                throw ClientError.foreign(socket: socket, user: peer.user)
            }
        }
    }

    /// Whose daemon it should be: this user's. Root may ask everybody's, which is that of its home.
    private static func owner(of socket: String) -> uid_t {
        var home = stat()
        let directory = URL(fileURLWithPath: socket).deletingLastPathComponent().path
        return geteuid() == 0 && stat(directory, &home) == 0 ? home.st_uid : geteuid()
    }

    /// Has `listener` told, once, when the daemon turns out to be of another version than this
    /// client: either may lack what the other expects.
    public func onOtherVersion(_ listener: @escaping @Sendable (String) -> Void) {
        versionListener.withLock { $0 = listener }
    }

    /// Looks at what a daemon says it is (RFC 9110, section 10.2.4).
    private func checkVersion(_ head: HTTPResponseHead) {
        guard let product = head.headers.first(name: "Server")?.split(separator: "/"),
            product.count == 2, product[0] == "bylined", product[1] != Version.current
        else { return }
        let listener = versionListener.withLock { listener in
            defer { listener = nil }
            return listener
        }
        listener?(String(product[1]))
    }

    /// `GET /v1/status`.
    public func status() async throws(ClientError) -> Status {
        try await ask("/v1/status")
    }

    /// `GET /v1/presence`: every member, itself included; or those who edit something of a desk,
    /// and what.
    public func presence(desk: String? = nil) async throws(ClientError) -> [Presence] {
        try await ask("/v1/presence" + queryText([("desk", desk)]))
    }

    /// `GET /v1/locks`: every article that someone holds or waits for, of one desk or of all.
    public func locks(desk: String? = nil) async throws(ClientError) -> [Lock] {
        try await ask("/v1/locks" + queryText([("desk", desk)]))
    }

    /// `GET /v1/locks/{article}`: nil when the article is free.
    public func lock(of article: String) async throws(ClientError) -> Lock? {
        do {
            return try await ask("/v1/locks/" + PathSegment.encode(article)) as Lock
        } catch .api(_, let error) where error.error == .free {
            return nil
        }
    }

    /// `GET /v1/history`: who had which article, the newest last, as far as the daemon's journal
    /// tells.
    public func history(_ query: HistoryQuery = HistoryQuery()) async throws(ClientError) -> History
    {
        try await ask(
            "/v1/history"
                + queryText([
                    ("article", query.article), ("editor", query.editor), ("desk", query.desk),
                    ("at", query.at?.description), ("since", query.since?.description),
                    ("evidence", query.evidence ? "true" : nil),
                ]))
    }

    /// `GET /v1/members`: the roster.
    public func members() async throws(ClientError) -> [Member] {
        try await ask("/v1/members")
    }

    /// `POST /v1/board/links`: a link with which one browser gets into the board, once.
    public func boardLink() async throws(ClientError) -> BoardLink {
        try await ask("/v1/board/links", [String: String]())
    }

    /// `GET /v1/events`: a snapshot first, then what happens. Nothing is read ahead of the caller,
    /// so memory stays small; a caller that is much too slow gets ``ClientError/tooSlow``.
    ///
    /// - Parameters:
    ///   - filter: what is told.
    ///   - id: goes on after the event with this id (``EventStream/Iterator/lastID``), as if the
    ///     stream had never ended; with a new snapshot where the daemon does not know it any more.
    public func events(
        _ filter: EventFilter = EventFilter(), after id: String? = nil
    ) async throws(ClientError) -> EventStream<Event> {
        try await stream("/v1/events" + queryText(filter.query + [("after", id)]))
    }
}

/// What the methods beside each request are made of.
extension DaemonClient {
    /// The answer to a GET, or, with a body, to a POST. A refusal is an answer, too, whatever its
    /// status.
    func ask<Answer: Decodable>(
        _ path: String, _ body: (any Encodable)? = nil, method: HTTPMethod? = nil
    ) async throws(ClientError) -> Answer {
        let (status, data): (HTTPResponseStatus, Data)
        do {
            let answer = try await send(path, body, method, silence: Limits.answerSeconds)
            (status, data) = (
                answer.head.status, Data(try await answer.collect().readableBytesView)
            )
        } catch {
            throw ClientError(error, socket: socketPath)
        }
        do {
            return try APICoding.decode(Answer.self, from: data)
        } catch {
            throw status == .ok
                ? .badAnswer("\(error)") : failure(status: status, data)
        }
    }

    /// An answer that lasts as long as it is read.
    func stream<Item: Decodable & Sendable>(
        _ path: String, _ body: (any Encodable)? = nil
    ) async throws(ClientError) -> EventStream<Item> {
        do {
            let answer = try await send(
                path, body, nil, silence: Limits.silenceSeconds, accepting: "text/event-stream")
            guard answer.head.status == .ok else {
                throw failure(
                    status: answer.head.status, Data(try await answer.collect().readableBytesView))
            }
            return EventStream(body: answer.body, socket: socketPath)
        } catch {
            throw ClientError(error, socket: socketPath)
        }
    }

    private func send(
        _ path: String, _ body: (any Encodable)?, _ method: HTTPMethod?, silence: Int64,
        accepting type: String = "application/json"
    ) async throws -> HTTPAnswer {
        var head = HTTPRequestHead(
            version: .http1_1, method: method ?? (body == nil ? .GET : .POST), uri: path,
            headers: ["Host": "localhost", "Accept": type, "Connection": "close"])
        var content: ByteBuffer?
        if let body {
            let bytes = ByteBuffer(bytes: try encoded(body))
            head.headers.add(name: "Content-Type", value: "application/json")
            head.headers.add(name: "Content-Length", value: "\(bytes.readableBytes)")
            content = bytes
        }
        let answer = try await HTTPAnswer.to(
            head, content, at: socketPath, silence: .seconds(silence)
        ) { [socketPath, connections] channel in
            guard connections.add(channel) else {
                return channel.eventLoop.makeFailedFuture(
                    ClientError.disconnected(socket: socketPath, cause: "the client is shut down"))
            }
            return Self.requireOwnDaemon(on: channel, at: socketPath)
        }
        checkVersion(answer.head)
        return answer
    }

    private func encoded(_ body: any Encodable) throws(ClientError) -> Data {
        let data: Data
        do {
            data = try APICoding.encode(body)
        } catch {
            throw .badAnswer("the request is not JSON: \(error)")
        }
        guard data.count > Limits.requestBytes else { return data }
        let error = APIError(
            .tooLarge,
            "the request has \(data.count) bytes, and the limit is \(Limits.requestBytes); shorten "
                + "its texts")
        throw .api(status: UInt(error.status), error)
    }

    /// `?name=value&...` of the fields that have a value.
    func queryText(_ fields: [(String, String?)]) -> String {
        let pairs = fields.compactMap { name, value in
            value.map { "\(name)=\(PathSegment.encode($0))" }
        }
        return pairs.isEmpty ? "" : "?" + pairs.joined(separator: "&")
    }

    private func failure(status: HTTPResponseStatus, _ body: Data) -> ClientError {
        guard let error = try? APICoding.decode(APIError.self, from: body) else {
            return .badAnswer("HTTP status \(status.code) without an explanation")
        }
        return .api(status: status.code, error)
    }
}
