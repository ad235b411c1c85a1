internal import BylineClient
internal import Glibc
internal import Logging
internal import NIOCore

/// Closes a connection from another user's process immediately, so that it does not occupy a
/// connection slot.
///
/// The Unix socket's mode already keeps other users out, but this check also works on file systems
/// that ignore modes. Any user can connect to the board's port.
final class PeerCheck: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = Any
    /// Looks up the user at the other end of a connection; nil if the peer is already gone.
    typealias Owner = @Sendable (any Channel) -> EventLoopFuture<uid_t?>

    private let owner: Owner
    private let logger: Logger

    init(logger: Logger, owner: @escaping Owner) {
        self.logger = logger
        self.owner = owner
    }

    func channelActive(context: ChannelHandlerContext) {
        // The check completes before anything is read.
        context.fireChannelActive()
        let channel = context.channel
        let logger = logger
        owner(channel).whenComplete { result in
            if case .success(let user?) = result, Self.admits(user) { return }
            // Debug level, so that repeated attempts cannot fill the log.
            logger.debug(
                "local API: closed a connection of another user", metadata: ["user": "\(result)"])
            channel.close(promise: nil)
        }
    }

    /// Returns true for this user and for root, which can do anything anyway.
    static func admits(_ user: uid_t) -> Bool { user == geteuid() || user == 0 }

    /// Returns the peer's user for a Unix socket connection.
    static func ofSocket(_ channel: any Channel) -> EventLoopFuture<uid_t?> {
        PeerCredentials.of(channel).map { $0.user }
    }

    /// Returns the peer's user for a TCP connection to the board.
    static func ofLoopback(_ channel: any Channel) -> EventLoopFuture<uid_t?> {
        channel.eventLoop.makeSucceededFuture(
            LoopbackPeer.user(at: channel.remoteAddress, connectedTo: channel.localAddress))
    }
}
