internal import CAvahi
internal import Logging
internal import Synchronization

/// Redirects libavahi-core's log messages, which go to standard error by default. The library has
/// one log function per process, so the most recent logger receives all messages.
enum AvahiCoreLog {
    private static let logger = Mutex<Logger?>(nil)

    /// How many servers are being opened.
    private static let openings = Atomic(0)

    /// Opens a server, and logs the library's warnings meanwhile as details. It warns of any other
    /// socket on the mDNS port, such as this daemon's own query, although they share the port.
    static func whileOpening<Server>(_ open: () -> Server) -> Server {
        openings.add(1, ordering: .relaxed)
        defer { openings.subtract(1, ordering: .relaxed) }
        return open()
    }

    /// Sends the library's messages to `newLogger`.
    static func use(_ newLogger: Logger) {
        logger.withLock { $0 = newLogger }
        avahi_set_log_function { level, text in
            guard let text, let logger = AvahiCoreLog.logger.withLock({ $0 }) else { return }
            logger.log(level: AvahiCoreLog.level(level), "libavahi-core: \(String(cString: text))")
        }
    }

    /// Maps Avahi's log levels. Notice and info are lowered by one level, because Avahi logs every
    /// address change.
    private static func level(_ level: AvahiLogLevel) -> Logger.Level {
        switch level {
        case AVAHI_LOG_ERROR: .error
        case AVAHI_LOG_WARN: openings.load(ordering: .relaxed) > 0 ? .debug : .warning
        case AVAHI_LOG_NOTICE: .info
        default: .debug
        }
    }
}
