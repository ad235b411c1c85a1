internal import BylineClient
internal import NIOCore
internal import NIOHTTP1

/// Reads the requests of one connection completely, and responds to them in order.
///
/// The store may respond in the middle of a dispatch. The next request therefore starts on the
/// event loop's next turn, never while a response is being written.
final class RequestHandler: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundIn = Never
    typealias OutboundOut = HTTPServerResponsePart

    private enum Phase { case idle, answering, writing }

    private static let tooLarge = APIError(
        .tooLarge, "the request's body has more than \(Limits.bodyBytes) bytes; send less")

    private let responder: Responder
    /// The preceding handlers, which are removed when the connection becomes a stream.
    private let parsers: [any RemovableChannelHandler]
    private var phase = Phase.idle
    private var reading: Request?
    /// Whether the client of `reading` is waiting for `100 Continue`, which must follow all earlier
    /// responses.
    private var owesContinue = false
    /// Pipelined requests (RFC 9112, section 9.3.2), at most those from one read.
    private var waiting: [Request] = []
    private var isReadWanted = false
    /// Whether the connection closes after the requests that were already received.
    private var isEnding = false

    init(_ responder: Responder, after parsers: [any RemovableChannelHandler]) {
        self.responder = responder
        self.parsers = parsers
    }

    func read(context: ChannelHandlerContext) {
        isReadWanted = !waiting.isEmpty
        if waiting.isEmpty { context.read() }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head): beginRequest(head, context)
        case .body(let bytes):
            reading?.body.writeImmutableBuffer(bytes)
            guard reading?.body.readableBytes ?? 0 > Limits.bodyBytes else { return }
            reading?.bodyFailure = Self.tooLarge
            endRequest(context)
        case .end: endRequest(context)
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard error is HTTPParserError else { return context.close(promise: nil) }
        guard !isEnding else { return }
        isEnding = true
        if reading == nil, phase == .idle {
            let cause = "the request is not valid HTTP/1.1 (\(error)); correct it"
            let head = HTTPRequestHead(version: .http1_1, method: .GET, uri: "")
            return write(.refusal(.badRequest(cause)), to: head, context)
        }
        // For example an unknown Transfer-Encoding, which the parser reports only at the body.
        reading?.bodyFailure = .badRequest(
            "the request's body is not valid HTTP (\(error)); send it with its Content-Length")
        endRequest(context)
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        switch event {
        case is IdleStateHandler.IdleStateEvent where phase != .answering:
            context.close(promise: nil)
        case is ChannelShouldQuiesceEvent, ChannelEvent.inputClosed:
            isEnding = true
            answerNext(context)
        default: context.fireUserInboundEventTriggered(event)
        }
    }

    private func beginRequest(_ head: HTTPRequestHead, _ context: ChannelHandlerContext) {
        reading = isEnding ? nil : Request(head: head, client: context.remoteAddress)
        guard reading?.expectsContinue == true else { return }
        if head.headers.first(name: "content-length").flatMap({ Int($0) }) ?? 0 > Limits.bodyBytes {
            // The body may never come, so the connection cannot carry another request.
            isEnding = true
            reading?.bodyFailure = Self.tooLarge
            return endRequest(context)
        }
        owesContinue = true
        answerNext(context)
    }

    private func endRequest(_ context: ChannelHandlerContext) {
        owesContinue = false
        if let request = reading.take() { waiting.append(request) }
        answerNext(context)
    }

    private func answerNext(_ context: ChannelHandlerContext) {
        guard phase == .idle, context.channel.isActive else { return }
        guard !waiting.isEmpty else {
            if isEnding {
                context.close(promise: nil)
            } else if owesContinue {
                owesContinue = false
                let head = HTTPResponseHead(version: .http1_1, status: .continue)
                context.writeAndFlush(wrapOutboundOut(.head(head)), promise: nil)
            }
            return
        }
        phase = .answering
        let request = waiting.removeFirst()
        if isReadWanted { read(context: context) }
        responder.respond(to: request) { self.write($0, to: request.head, context) }
    }

    private func write(
        _ response: Response, to request: HTTPRequestHead, _ context: ChannelHandlerContext
    ) {
        phase = .writing
        var head = HTTPResponseHead(
            version: request.version, status: response.status, headers: response.headers)
        switch response.body {
        case .stream(let feed) where request.method == .HEAD:
            feed.close()
            // Without `.end`, for which the encoder would write a last chunk.
            context.writeAndFlush(wrapOutboundOut(.head(head))).assumeIsolated().whenComplete { _ in
                context.close(promise: nil)
            }
        case .stream(let feed): stream(feed, after: head, context)
        case .bytes(let bytes):
            // NIO's parser reads nothing after a request for another protocol, even a declined one.
            let isUpgrade = request.method == .CONNECT || request.headers.contains(name: "upgrade")
            let goesOn = request.isKeepAlive && request.version == .http1_1 && !isUpgrade
            if !goesOn {
                isEnding = true
                waiting = []
                reading = nil
            }
            if isEnding, waiting.isEmpty {
                head.headers.replaceOrAdd(name: "Connection", value: "close")
            }
            head.headers.add(name: "Content-Length", value: String(bytes.readableBytes))
            context.write(wrapOutboundOut(.head(head)), promise: nil)
            // RFC 9110, section 9.3.2: after HEAD, a client would read a body as the next response.
            if request.method != .HEAD {
                context.write(wrapOutboundOut(.body(.byteBuffer(bytes))), promise: nil)
            }
            context.writeAndFlush(wrapOutboundOut(.end(nil))).assumeIsolated().whenSuccess {
                context.eventLoop.assumeIsolated().execute {
                    self.phase = .idle
                    self.answerNext(context)
                }
            }
        }
    }

    /// Hands the connection over to a ``StreamHandler``.
    private func stream(
        _ feed: Feed, after head: HTTPResponseHead, _ context: ChannelHandlerContext
    ) {
        guard context.channel.isActive else { return feed.close() }
        context.channel.closeFuture.whenComplete { _ in feed.close() }
        context.write(wrapOutboundOut(.head(head)), promise: nil)
        let pipeline = context.pipeline.syncOperations
        let handler = StreamHandler(feed, of: responder.api, isDismissed: isEnding)
        // This fails only if the connection has closed.
        try? pipeline.addHandler(handler)
        for parser in parsers + [self] { pipeline.removeHandler(parser, promise: nil) }
        pipeline.read()
    }
}
