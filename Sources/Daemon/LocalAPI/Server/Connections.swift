internal import NIOCore

/// The open connections of a listener.
///
/// Without `patience`, those beyond the limit wait in the kernel's backlog. With it, they wait
/// here for that long, and are then passed on unadmitted.
final class Connections: ChannelDuplexHandler {
    typealias InboundIn = any Channel
    typealias InboundOut = any Channel
    typealias OutboundIn = Never

    private let capacity: Int
    private let patience: TimeAmount?
    private var open: [ObjectIdentifier: any Channel] = [:]
    private var waiting: [(channel: any Channel, socket: ChannelHandlerContext)] = []
    /// One context for each listening socket.
    private var sockets: [ChannelHandlerContext] = []

    init(capacity: Int, patience: TimeAmount?) {
        self.capacity = capacity
        self.patience = patience
    }

    func admits(_ channel: any Channel) -> Bool { open[ObjectIdentifier(channel)] != nil }

    func handlerAdded(context: ChannelHandlerContext) { sockets.append(context) }

    func handlerRemoved(context: ChannelHandlerContext) { sockets.removeAll { $0 === context } }

    func read(context: ChannelHandlerContext) {
        let mayWait = patience != nil && waiting.count < Limits.backlog
        if open.count < capacity || mayWait { context.read() }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let channel = unwrapInboundIn(data)
        guard open.count >= capacity, let patience else { return admit(channel, from: context) }
        waiting.append((channel, context))
        context.eventLoop.assumeIsolated().scheduleTask(in: patience) {
            guard let index = self.waiting.firstIndex(where: { $0.channel === channel }) else {
                return
            }
            self.waiting.remove(at: index).socket.fireChannelRead(self.wrapInboundOut(channel))
            self.resume()
        }
    }

    private func admit(_ channel: any Channel, from socket: ChannelHandlerContext) {
        let id = ObjectIdentifier(channel)
        open[id] = channel
        channel.closeFuture.assumeIsolated().whenComplete { _ in
            self.open[id] = nil
            self.resume()
        }
        socket.fireChannelRead(wrapInboundOut(channel))
    }

    private func resume() {
        if open.count < capacity, !waiting.isEmpty {
            let next = waiting.removeFirst()
            admit(next.channel, from: next.socket)
        }
        // Any of the sockets may have paused at the limit.
        for socket in sockets { read(context: socket) }
    }

    /// Starts closing all connections, and returns their close futures.
    func end(gracefully: Bool) -> [EventLoopFuture<Void>] {
        for (channel, _) in exchange(&waiting, with: []) { channel.close(promise: nil) }
        return open.values.map { channel in
            if gracefully {
                channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent())
            } else {
                channel.close(promise: nil)
            }
            return channel.closeFuture
        }
    }
}

/// Answers a connection that was not admitted, without parsing its request.
final class Overflow: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let capacity: Int

    init(capacity: Int) { self.capacity = capacity }

    func channelActive(context: ChannelHandlerContext) {
        let detail =
            "the daemon has \(capacity) open connections, which is its limit; end the program "
            + "that keeps them open"
        let body = #"{"detail":"\#(detail)","error":"limit","status":503}"#
        let response =
            "HTTP/1.1 503 Service Unavailable\r\ncontent-type: application/problem+json\r\n"
            + "content-length: \(body.utf8.count)\r\nconnection: close\r\n\r\n" + body
        context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: response)), promise: nil)
        // Closing with an unread request would reset the connection, and lose the answer.
        let channel = context.channel
        context.eventLoop.scheduleTask(in: .milliseconds(100)) { channel.close(promise: nil) }
    }
}
