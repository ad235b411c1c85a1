internal import BylineClient
internal import NIOCore
internal import NIOHTTP1

/// Writes a feed to its reader, with backpressure.
///
/// An event goes from the hub to the socket within the call that publishes it. Those that follow in
/// the same turn of the loop are gathered, because a write for each event and reader would hold the
/// loop. The handler sends periodic heartbeats, and disconnects a stalled reader.
final class StreamHandler: ChannelInboundHandler {
    typealias InboundIn = Any
    typealias OutboundOut = HTTPServerResponsePart

    private let source: Feed.Source
    private let api: ServedAPI
    private let isDismissed: Bool
    private let hasFastHeartbeat: Bool
    private let isPermitted: @Sendable () -> Bool
    private var heartbeatTask: RepeatedTask?
    private var fastHeartbeatTask: RepeatedTask?
    private var answering: Task<Void, any Error>?
    /// The events that wait for the end of the loop's turn; nil until the turn's first event.
    private var gathered: ByteBuffer?
    private var isDraining = false
    private var hasEnded = false
    /// Whether the socket has accepted nothing since the last heartbeat, not even the heartbeat
    /// itself.
    private var isStalled = false

    /// - Parameter isDismissed: whether the reader has already left or the daemon is stopping.
    init(_ feed: Feed, of api: ServedAPI, isDismissed: Bool) {
        source = feed.source
        hasFastHeartbeat = feed.hasFastHeartbeat
        isPermitted = feed.isPermitted
        self.api = api
        self.isDismissed = isDismissed
    }

    func handlerAdded(context: ChannelHandlerContext) {
        let loop = context.eventLoop
        let bound = NIOLoopBound((handler: self, context: context), eventLoop: loop)
        let period = TimeAmount(api.streams.pace.heartbeat)
        heartbeatTask = loop.scheduleRepeatedTask(initialDelay: period, delay: period) { _ in
            bound.value.handler.sendHeartbeat(bound.value.context)
        }
        if hasFastHeartbeat {
            sendFastHeartbeat(context)
            let period = TimeAmount(Limits.fastHeartbeat)
            fastHeartbeatTask = loop.scheduleRepeatedTask(initialDelay: period, delay: period) {
                _ in
                bound.value.handler.sendFastHeartbeat(bound.value.context)
            }
        }
        switch source {
        case .events(let cursor):
            let drain = { @Sendable in bound.value.handler.drain(bound.value.context) }
            cursor.onEvent { loop.inEventLoop ? drain() : loop.execute(drain) }
            drain()
        case .answers(let answers):
            start(context) { send in
                for await answer in answers {
                    try await send(ByteBuffer(event: answer.outcome.rawValue, data: answer))
                }
            }
        case .relay(let relay): start(context, relay)
        }
        context.flush()
        if isDismissed { dismiss(context) }
    }

    private func start(_ context: ChannelHandlerContext, _ relay: @escaping Feed.Relay) {
        let loop = context.eventLoop
        let bound = NIOLoopBound((handler: self, context: context), eventLoop: loop)
        answering = Task(executorPreference: api.executor) {
            defer { loop.execute { bound.value.handler.end(bound.value.context) } }
            try await relay { lines in
                try await loop.flatSubmit { bound.value.handler.send(lines, bound.value.context) }
                    .get()
            }
        }
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        hasEnded = true
        heartbeatTask.take()?.cancel()
        fastHeartbeatTask.take()?.cancel()
        answering.take()?.cancel()
    }

    /// Ignores further input from the reader.
    func channelRead(context: ChannelHandlerContext, data: NIOAny) {}

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        guard context.channel.isWritable else { return }
        isStalled = false
        drain(context)
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        switch event {
        case is ChannelShouldQuiesceEvent, ChannelEvent.inputClosed: dismiss(context)
        default: context.fireUserInboundEventTriggered(event)
        }
    }

    private func drain(_ context: ChannelHandlerContext) {
        guard case .events(let cursor) = source, !isDraining else { return }
        isDraining = true
        defer { isDraining = false }
        while !hasEnded, context.channel.isWritable {
            switch cursor.next() {
            case .send(let outgoing):
                guard isPermitted() else { return dismiss(context) }
                writeOrGather(outgoing.lines, context)
            case .wait: return
            case .end: end(context)
            }
        }
    }

    private func writeOrGather(_ lines: ByteBuffer, _ context: ChannelHandlerContext) {
        if let waiting = gathered?.readableBytes {
            if waiting + lines.readableBytes <= Limits.gatheredBytes {
                gathered?.writeImmutableBuffer(lines)
                return
            }
            writeGathered(context)
        } else {
            gathered = ByteBuffer()
            context.eventLoop.assumeIsolated().execute {
                if let rest = self.gathered.take() { self.write(rest, context) }
            }
        }
        write(lines, context)
    }

    private func writeGathered(_ context: ChannelHandlerContext) {
        guard let lines = gathered else { return }
        gathered = ByteBuffer()
        write(lines, context)
    }

    private func write(_ lines: ByteBuffer, _ context: ChannelHandlerContext) {
        guard !hasEnded, lines.readableBytes > 0 else { return }
        context.writeAndFlush(wrapOutboundOut(.body(.byteBuffer(lines))), promise: nil)
    }

    /// Writes `lines`. The future completes when the socket has accepted them.
    private func send(
        _ lines: ByteBuffer, _ context: ChannelHandlerContext
    ) -> EventLoopFuture<Void> {
        if !isPermitted() { dismiss(context) }
        guard !hasEnded else { return api.eventLoop.makeFailedFuture(ChannelError.outputClosed) }
        return context.writeAndFlush(wrapOutboundOut(.body(.byteBuffer(lines))))
    }

    private func sendHeartbeat(_ context: ChannelHandlerContext) {
        guard !isStalled else { return context.close(promise: nil) }
        if case .relay = source {
            // A heartbeat of this server could fall into the middle of an event.
            isStalled = !context.channel.isWritable
            return
        }
        isStalled = true
        send(ByteBuffer(staticString: ": still here\n\n"), context).assumeIsolated().whenSuccess {
            self.isStalled = false
        }
    }

    /// Skipped while the socket is full, so that a frozen reader costs no memory.
    private func sendFastHeartbeat(_ context: ChannelHandlerContext) {
        guard context.channel.isWritable else { return }
        _ = send(ByteBuffer(staticString: ": heartbeat=1\n\n"), context)
    }

    private func end(_ context: ChannelHandlerContext) {
        writeGathered(context)
        guard !hasEnded else { return }
        hasEnded = true
        context.writeAndFlush(wrapOutboundOut(.end(nil))).assumeIsolated().whenComplete { _ in
            context.close(promise: nil)
        }
    }

    /// Ends the stream immediately. The end is graceful unless the reader is behind.
    private func dismiss(_ context: ChannelHandlerContext) {
        end(context)
        context.close(promise: nil)
    }
}
