internal import NIOCore

/// Sends a browser that has come without TLS to the gateway's URL. It reads nothing of the request.
final class PlainRedirect: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let url: String
    private var isPlain: Bool?

    init(to url: String) { self.url = url }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if isPlain == nil, let first = unwrapInboundIn(data).readableBytesView.first {
            // A method's name begins with a capital letter, and a TLS handshake with the byte 22.
            isPlain = (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(first)
            if isPlain == true { redirect(context) }
        }
        if isPlain != true { context.fireChannelRead(data) }
    }

    private func redirect(_ context: ChannelHandlerContext) {
        let lines = [
            "HTTP/1.1 302 Found", "Location: \(url)/", "Content-Length: 0", "Connection: close", "",
        ]
        let response = ByteBuffer(string: lines.map { $0 + "\r\n" }.joined())
        context.writeAndFlush(wrapOutboundOut(response)).assumeIsolated().whenComplete { _ in
            context.close(promise: nil)
        }
    }
}
