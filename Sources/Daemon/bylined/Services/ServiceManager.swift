internal import BylineClient
internal import Foundation

/// The service manager that started this daemon. It receives status datagrams at `$NOTIFY_SOCKET`
/// (sd_notify(3)).
struct ServiceManager: Sendable {
    private let address: UnixAddress
    /// How long the manager waits for a report before it considers the daemon hung; nil if it has
    /// no watchdog.
    let watchdogTimeout: Duration?

    /// Returns nil unless the environment names a service manager.
    init?(environment: [String: String] = ProcessInfo.processInfo.environment) {
        guard let address = environment["NOTIFY_SOCKET"].flatMap({ UnixAddress($0) }) else {
            return nil
        }
        self.address = address
        // The watchdog may be intended for another process (sd_watchdog_enabled(3)).
        let isMeant = environment["WATCHDOG_PID"].map { $0 == "\(getpid())" } ?? true
        let limit = environment["WATCHDOG_USEC"].flatMap { Int64($0) }
        watchdogTimeout = isMeant ? limit.map { .microseconds($0) } : nil
    }

    /// Sends assignments such as `READY=1`. Errors are ignored, since the manager may have exited.
    func notify(_ assignments: String...) {
        let type = Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue)
        let descriptor = socket(AF_UNIX, type, 0)
        guard descriptor >= 0 else { return }
        defer { close(descriptor) }
        let text = Array(assignments.joined(separator: "\n").utf8)
        _ = address.with { sendto(descriptor, text, text.count, 0, $0, $1) }
    }
}
