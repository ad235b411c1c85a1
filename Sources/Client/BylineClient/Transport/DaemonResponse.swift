package import NIOCore
package import NIOHTTP1
internal import NIOPosix

/// An HTTP response from the daemon: a head, and a body that is read with backpressure.
///
/// Each request has its own connection, which closes when the response ends or its reader stops. On
/// a Unix socket that is cheaper than a connection pool.
package struct DaemonResponse: Sendable {
    package typealias Body = NIOThrowingAsyncSequenceProducer<
        ByteBuffer, any Error, NIOAsyncSequenceProducerBackPressureStrategies.HighLowWatermark,
        BodyDemand
    >

    package let head: HTTPResponseHead
    package let body: Body

    /// One thread serves all clients in a process, because they mostly wait.
    private static let loops = MultiThreadedEventLoopGroup(numberOfThreads: 1)

    /// Sends a request, and returns the response as soon as its head has arrived.
    ///
    /// - Parameters:
    ///   - silence: the read timeout.
    ///   - check: verifies the listening process before anything is sent to it.
    static func send(
        _ head: HTTPRequestHead, _ body: ByteBuffer?, at socket: String, silence: TimeAmount,
        _ check: @escaping @Sendable (any Channel) -> EventLoopFuture<Void>
    ) async throws -> DaemonResponse {
        let channel = try await ClientBootstrap(group: loops)
            // Read only on demand.
            .channelOption(.autoRead, value: false)
            .connect(unixDomainSocketPath: socket).get()
        let answer = check(channel).flatMap {
            let answer = channel.eventLoop.makePromise(of: DaemonResponse.self)
            do {
                let pipeline = channel.pipeline.syncOperations
                try pipeline.addHandler(IdleStateHandler(readTimeout: silence))
                try pipeline.addHTTPClientHandlers()
                try pipeline.addHandler(DaemonResponseReader(answer))
            } catch {
                answer.fail(error)
            }
            channel.write(HTTPClientRequestPart.head(head), promise: nil)
            if let body {
                channel.write(HTTPClientRequestPart.body(.byteBuffer(body)), promise: nil)
            }
            channel.writeAndFlush(HTTPClientRequestPart.end(nil), promise: nil)
            channel.read()
            return answer.futureResult
        }
        answer.whenFailure { _ in channel.close(promise: nil) }
        return try await withTaskCancellationHandler {
            try await answer.get()
        } onCancel: {
            channel.close(promise: nil)
        }
    }

    /// Returns whether a process accepts connections on the socket.
    static func canConnect(to socket: String) async -> Bool {
        let channel = try? await ClientBootstrap(group: loops)
            .connect(unixDomainSocketPath: socket).get()
        channel?.close(promise: nil)
        return channel != nil
    }

    /// Reads and returns the whole body.
    ///
    /// - Throws: ``ClientError/badAnswer(_:)`` if it exceeds ``Limits/responseBytes``.
    package func collect() async throws -> ByteBuffer {
        var whole = ByteBuffer()
        for try await var part in body {
            whole.writeBuffer(&part)
            guard whole.readableBytes <= Limits.responseBytes else {
                throw ClientError.badAnswer("it has more than \(Limits.responseBytes) bytes")
            }
        }
        return whole
    }
}

/// The reason why a response ended before it was complete.
private enum Interruption: String, Error, CustomStringConvertible {
    case silent = "it stopped responding"
    case closed = "it closed the connection"

    var description: String { rawValue }
}

/// Reads from the connection when the body's consumer wants more, and closes it when the consumer
/// stops.
package struct BodyDemand: NIOAsyncSequenceProducerDelegate {
    fileprivate let reader: NIOLoopBound<DaemonResponseReader>
    fileprivate let channel: any Channel

    package func produceMore() {
        channel.eventLoop.execute {
            reader.value.isWanted = true
            channel.read()
        }
    }

    package func didTerminate() { channel.close(promise: nil) }
}

/// Delivers the head and body of one response.
private final class DaemonResponseReader: ChannelInboundHandler {
    typealias InboundIn = HTTPClientResponsePart

    /// Whether there is room for more of the body.
    var isWanted = true
    private let answer: EventLoopPromise<DaemonResponse>
    private var body: DaemonResponse.Body.Source?
    private var isFinished = false

    init(_ answer: EventLoopPromise<DaemonResponse>) { self.answer = answer }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head):
            let demand = BodyDemand(
                reader: NIOLoopBound(self, eventLoop: context.eventLoop), channel: context.channel)
            let body = DaemonResponse.Body.makeSequence(
                backPressureStrategy: .init(lowWatermark: 1, highWatermark: 8),
                finishOnDeinit: false, delegate: demand)
            self.body = body.source
            answer.succeed(DaemonResponse(head: head, body: body.sequence))
        case .body(let bytes):
            if case .stopProducing? = body?.yield(bytes) { isWanted = false }
        case .end:
            isFinished = true
            body?.finish()
            context.close(promise: nil)
        }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        if isWanted { context.read() }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard event is IdleStateHandler.IdleStateEvent else {
            return context.fireUserInboundEventTriggered(event)
        }
        // While reading is paused, a timeout does not mean that the daemon is silent.
        if isWanted { end(Interruption.silent, context) }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { end(error, context) }

    func channelInactive(context: ChannelHandlerContext) { end(Interruption.closed, context) }

    private func end(_ error: any Error, _ context: ChannelHandlerContext) {
        guard !isFinished else { return }
        isFinished = true
        answer.fail(error)
        body?.finish(error)
        context.close(promise: nil)
    }
}
