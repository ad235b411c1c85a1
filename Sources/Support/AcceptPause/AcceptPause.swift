internal import Glibc
public import Logging
public import NIOCore
internal import Synchronization

/// Pauses a listening socket while the process has no file descriptors or memory left. The socket
/// stays readable, so its loop would otherwise call `accept` without end.
public enum AcceptPause {
    private static let pause = TimeAmount.milliseconds(250)
    /// A failure after this long without one is a new shortage, and is logged again.
    private static let quietPeriod = TimeAmount.seconds(60)
    /// The shortage is the process's, so all its sockets share one warning.
    private static let lastFailure = Mutex<NIODeadline?>(nil)

    /// Adds the pause to a listening channel. Call it before adding any other handler.
    public static func add(to channel: any Channel, logger: Logger) throws {
        try channel.pipeline.syncOperations.addHandler(Handler(logger: logger))
    }

    /// NIO's `AcceptBackoffHandler` only delays the next read. After a failed `accept` the socket
    /// stays in the selector, so the loop still spins. Turning `autoRead` off removes it.
    private final class Handler: ChannelInboundHandler {
        typealias InboundIn = any Channel

        private let logger: Logger

        init(logger: Logger) { self.logger = logger }

        func errorCaught(context: ChannelHandlerContext, error: any Error) {
            guard let error = error as? IOError,
                [EMFILE, ENFILE, ENOBUFS, ENOMEM].contains(error.errnoCode)
            else { return context.fireErrorCaught(error) }
            warn(of: error)
            let channel = context.channel
            try? channel.syncOptions?.setOption(.autoRead, value: false)
            context.eventLoop.scheduleTask(in: pause) {
                try? channel.syncOptions?.setOption(.autoRead, value: true)
            }
        }

        private func warn(of error: IOError) {
            let last = lastFailure.withLock { exchange(&$0, with: .now()) }
            if let last, .now() - last <= quietPeriod { return }
            logger.warning(
                """
                the daemon cannot accept connections: \(error); they wait until others close; \
                close some programs or tabs, or raise the limit on open files
                """)
        }
    }
}
