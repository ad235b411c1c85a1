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
        let handler = AcceptBackoffHandler(shouldForwardIOErrorCaught: false) { error in
            guard [EMFILE, ENFILE, ENOBUFS, ENOMEM].contains(error.errnoCode) else { return nil }
            let last = lastFailure.withLock { exchange(&$0, with: .now()) }
            if last.map({ .now() - $0 > quietPeriod }) ?? true {
                logger.warning(
                    """
                    the daemon cannot accept connections: \(error); they wait until others \
                    close; close some programs or tabs, or raise the limit on open files
                    """)
            }
            return pause
        }
        try channel.pipeline.syncOperations.addHandler(handler)
    }
}
