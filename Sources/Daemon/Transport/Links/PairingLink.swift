internal import Crypto
internal import FoundationEssentials
internal import NIOCore
internal import NIOPosix
internal import NIOSSL
internal import NIOTLS
package import NewsroomValues
package import Replication

/// A link over which a machine joins a newsroom with a six-digit code.
///
/// It uses the same port, TLS and framing as members' links, but has its own ALPN protocol, and its
/// frames never reach the node.
package struct PairingLink: Sendable, Hashable {
    /// The key that the other side has proved that it owns.
    package let peer: MemberID
    /// The received frames, as a stream that ends when the connection closes.
    package let frames: AsyncStream<[UInt8]>
    private let channel: any Channel

    /// Takes over a connection that has completed its handshake. Call it on the channel's loop.
    init(_ channel: any Channel, peer: MemberID) throws {
        let (frames, continuation) = AsyncStream<[UInt8]>.makeStream()
        self.channel = channel
        self.peer = peer
        self.frames = frames
        let pipeline = channel.pipeline.syncOperations
        let decoder = try pipeline.handler(type: ByteToMessageHandler<FrameDecoder>.self)
        try pipeline.addHandler(FrameReader(continuation), position: .after(decoder))
    }

    /// Connects with a newly generated key, and returns the link and the public key.
    ///
    /// Throws unless the daemon at `endpoint` currently accepts pairing links.
    package static func dial(_ endpoint: Endpoint) async throws -> (link: Self, key: [UInt8]) {
        guard let address = try endpoint.literalAddress() else { throw ChannelError.eof }
        let key = Curve25519.Signing.PrivateKey()
        let context = try TLSIdentity(key: key, protocols: [TLSIdentity.pairingProtocol]).client
        let link = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .connectTimeout(TransportLimits.dialTimeout).linkOptions().connect(to: address)
            .flatMap { Handshake(on: $0).run(with: context) }.get()
        return (link, Array(key.publicKey.rawRepresentation))
    }

    package func send(_ bytes: [UInt8]) {
        channel.writeAndFlush(FrameDecoder.frame(bytes, allocator: channel.allocator), promise: nil)
    }

    package func close() { channel.close(promise: nil) }

    package static func == (one: Self, other: Self) -> Bool { one.channel === other.channel }

    package func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(channel)) }
}

/// Forwards a pairing link's frames, and closes the connection if a frame is too large or there are
/// too many.
private final class FrameReader: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let frames: AsyncStream<[UInt8]>.Continuation
    private var framesLeft = TransportLimits.strangersFrames

    init(_ frames: AsyncStream<[UInt8]>.Continuation) { self.frames = frames }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard framesLeft > 0 else { return }
        let frame = unwrapInboundIn(data)
        framesLeft -= 1
        guard framesLeft > 0, frame.readableBytes <= TransportLimits.pairingFrameBytes else {
            return end(context)
        }
        frames.yield(Array(frame.readableBytesView))
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { end(context) }

    private func end(_ context: ChannelHandlerContext) {
        framesLeft = 0
        context.channel.closeAbruptly()
    }

    func handlerRemoved(context: ChannelHandlerContext) { frames.finish() }
}

/// The TLS handshake of a pairing link, on the dialling side.
private final class Handshake: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let channel: any Channel
    private let result: EventLoopPromise<PairingLink>
    private var peer: MemberID?

    init(on channel: any Channel) {
        self.channel = channel
        result = channel.eventLoop.makePromise()
    }

    func run(with context: NIOSSLContext) -> EventLoopFuture<PairingLink> {
        let deadline = channel.eventLoop.scheduleTask(in: TransportLimits.handshakeTimeout) {
            [result] in result.fail(ChannelError.eof)
        }
        do {
            let tls = try NIOSSLClientHandler(
                context: context, serverHostname: nil,
                customVerificationCallback: TLSIdentity.verification { self.peer = $0 })
            try channel.pipeline.syncOperations.addHandlers(
                tls, ByteToMessageHandler(FrameDecoder()), self)
        } catch {
            result.fail(error)
        }
        return result.futureResult.always { [channel] outcome in
            deadline.cancel()
            if case .failure = outcome { channel.close(promise: nil) }
        }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard case TLSUserEvent.handshakeCompleted(let negotiated) = event else { return }
        guard let peer, negotiated == TLSIdentity.pairingProtocol else {
            return result.fail(ChannelError.eof)
        }
        result.completeWith(Result { try PairingLink(channel, peer: peer) })
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { result.fail(error) }
}
