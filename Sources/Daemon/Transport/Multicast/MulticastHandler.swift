internal import NIOCore
internal import NewsroomValues

final class MulticastHandler: ChannelInboundHandler {
    typealias InboundIn = AddressedEnvelope<ByteBuffer>

    private let sink: EventSink
    private let closed: () -> Void

    /// Creates a handler that calls `closed` when the socket's channel closes for any reason.
    init(sink: EventSink, closed: @escaping () -> Void) {
        self.sink = sink
        self.closed = closed
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let envelope = unwrapInboundIn(data)
        let size = envelope.data.readableBytes
        guard size <= NewsroomLimits.datagramBytes else { return sink.drop(.oversizedDatagram) }
        guard let source = Endpoint(address: envelope.remoteAddress) else { return }
        sink.count { $0.multicastReceived.count(bytes: size) }
        sink.emit(.datagram(Array(envelope.data.readableBytesView), from: source))
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        // A fatal error closes the channel, and the next interface scan opens a new socket. Any
        // other error affects one datagram, and losing a datagram is acceptable.
    }

    func channelInactive(context: ChannelHandlerContext) {
        closed()
        context.fireChannelInactive()
    }
}
