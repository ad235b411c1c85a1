internal import BylineClient
internal import Dispatch
internal import FoundationEssentials
internal import Glibc
internal import Synchronization

/// A JSON-RPC 2.0 server's connection to its client, usually over standard input and output.
///
/// It answers malformed and oversized messages itself, so the server sees only valid calls.
public final class Connection: Sendable {
    /// A result without fields.
    public struct Empty: Codable, Sendable {
        public init() {}
    }

    private struct Response<Value: Encodable>: Encodable {
        let id: RequestID?
        let outcome: Result<Value, RPCError>

        private enum CodingKeys: CodingKey { case jsonrpc, id, result, error }

        /// Writes `null` for a missing id or result, as the protocol requires.
        func encode(to encoder: any Encoder) throws {
            var fields = encoder.container(keyedBy: CodingKeys.self)
            try fields.encode("2.0", forKey: .jsonrpc)
            try fields.encode(id, forKey: .id)
            switch outcome {
            case .success(let value): try fields.encode(value, forKey: .result)
            case .failure(let error): try fields.encode(error, forKey: .error)
            }
        }
    }

    private struct Notification<Value: Encodable>: Encodable {
        let jsonrpc = "2.0"
        let method: String
        let params: Value
        var id: RequestID?
    }

    /// The unwritten output above which no further call is read.
    private static let backlogBytes = 16 << 20

    private let backlog = Atomic(0)
    private let hasSentRequest = Atomic(false)
    private let batches = Mutex(Batches())
    private let framing: Framing
    private let input: Int32
    private let output: Int32
    private let reader: Mutex<FrameReader>
    /// Reads and writes block, so each has a queue. A client that does not read stalls no lock.
    private let reading = DispatchQueue(label: "byline.rpc.input")
    private let writing = DispatchQueue(label: "byline.rpc.output")

    /// Creates a connection.
    ///
    /// - Parameter limit: the size of the largest incoming message, in bytes.
    public init(_ framing: Framing, limit: Int, input: Int32 = 0, output: Int32 = 1) {
        self.framing = framing
        self.input = input
        self.output = output
        reader = Mutex(FrameReader(framing, limit: limit))
    }

    /// Returns the next call; nil when the client has closed the connection or the task is
    /// cancelled.
    public func next() async -> Call? {
        let (calls, continuation) = AsyncStream<Call>.makeStream()
        reading.async {
            if let call = self.readCall() { continuation.yield(call) }
            continuation.finish()
        }
        return await calls.first { _ in true }
    }

    /// Accepts batches from now on. Their calls are returned one by one.
    public func allowBatches() { batches.withLock { $0.areAllowed = true } }

    public func respond(to id: RequestID, with result: some Encodable) {
        answer(id, with: Self.encode(Response(id: id, outcome: .success(result))))
    }

    /// Ends a cancelled request without a response.
    public func abandon(_ id: RequestID) { answer(id, with: nil) }

    /// Sends an error. The id is nil if the request's is unknown.
    public func reject(_ id: RequestID?, with error: RPCError) {
        answer(id, with: Self.encode(Response<Empty>(id: id, outcome: .failure(error))))
    }

    public func notify(_ method: String, _ parameters: some Encodable) {
        send(Self.encode(Notification(method: method, params: parameters)))
    }

    /// Sends a request. ``next()`` returns its response.
    public func request(_ method: String, _ parameters: some Encodable, id: RequestID) {
        hasSentRequest.store(true, ordering: .releasing)
        send(Self.encode(Notification(method: method, params: parameters, id: id)))
    }

    /// Waits up to a second until all messages are written.
    public func flush() {
        let done = DispatchSemaphore(value: 0)
        writing.async { done.signal() }
        _ = done.wait(timeout: .now() + 1)
    }

    private func readCall() -> Call? {
        while true {
            if let call = batches.withLock({ $0.nextCall() }) { return call }
            guard let json = readFrame() else { return nil }
            if addBatch(json) { continue }
            do {
                if let call = try Call(
                    json, expectsResponses: hasSentRequest.load(ordering: .acquiring))
                {
                    return call
                }
            } catch {
                reject(error.id, with: error.error)
            }
        }
    }

    /// Queues the calls of a batch. Returns false for any other message.
    private func addBatch(_ json: Data) -> Bool {
        guard batches.withLock({ $0.areAllowed }),
            let messages = try? JSONDecoder().decode([JSONValue].self, from: json)
        else { return false }
        guard (1...Batches.limit).contains(messages.count) else {
            reject(nil, with: .invalidRequest("send 1 to \(Batches.limit) messages in a batch"))
            return true
        }
        var calls = [Call?]()
        var errors = [Data?]()
        for message in messages.compactMap(Self.encode) {
            do {
                calls.append(try Call(message))
            } catch {
                let response = Response<Empty>(id: error.id, outcome: .failure(error.error))
                errors.append(Self.encode(response))
            }
        }
        let valid = calls.compactMap(\.self)
        let responses = errors.compactMap(\.self)
        send(batches.withLock { $0.add(valid, errors: responses) })
        return true
    }

    private func readFrame() -> Data? {
        while true {
            if backlog.load(ordering: .relaxed) > Self.backlogBytes { writing.sync {} }
            do throws(RPCError) {
                let frame = try reader.withLock { reader throws(RPCError) in try reader.next() }
                if let frame { return frame }
            } catch {
                reject(nil, with: error)
                continue
            }
            var count = 0
            let bytes = [UInt8](unsafeUninitializedCapacity: 65_536) { bytes, length in
                count = read(input, bytes.baseAddress, bytes.count)
                length = max(count, 0)
            }
            guard count > 0 || count < 0 && Self.canRetry(input, POLLIN) else { return nil }
            reader.withLock { $0.append(bytes) }
        }
    }

    private static func encode(_ message: some Encodable) -> Data? {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return try? encoder.encode(message)
    }

    private func answer(_ id: RequestID?, with response: Data?) {
        send(batches.withLock { $0.answer(id, with: response) })
    }

    private func send(_ json: Data?) {
        guard let json else { return }
        let frame =
            framing == .lines
            ? json + [10] : Data("Content-Length: \(json.count)\r\n\r\n".utf8) + json
        backlog.add(frame.count, ordering: .relaxed)
        writing.async { [self] in
            defer { backlog.subtract(frame.count, ordering: .relaxed) }
            var rest = frame[...]
            while !rest.isEmpty {
                let count = rest.withUnsafeBytes { write(output, $0.baseAddress, $0.count) }
                guard count > 0 || Self.canRetry(output, POLLOUT) else { return }
                rest = rest.dropFirst(max(count, 0))
            }
        }
    }

    /// Returns whether a failed read or write can be repeated. Some clients pass non-blocking
    /// descriptors, so this waits until the descriptor is ready.
    private static func canRetry(_ descriptor: Int32, _ event: Int32) -> Bool {
        guard errno == EAGAIN else { return errno == EINTR }
        var wanted = pollfd(fd: descriptor, events: Int16(event), revents: 0)
        return poll(&wanted, 1, -1) >= 0 || errno == EINTR
    }
}
