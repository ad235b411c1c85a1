public import Foundation
public import Logging

/// Reports when the machine is about to sleep and when it has woken, as systemd-logind or elogind
/// announces it on the system bus.
///
/// It runs on a thread of its own. Without a bus or without logind it reports nothing, and keeps
/// trying.
public final class SleepMonitor: Sendable {
    /// The two events alternate, beginning with `sleeping`.
    public enum Event: Sendable {
        /// The machine sleeps once the inhibitor is released; without one it does not wait.
        case sleeping(SleepInhibitor?)
        /// The machine has woken, the sleep was cancelled, or logind can no longer tell.
        case woke
    }

    /// The events, in order. The stream ends when `stop` is called.
    public let events: AsyncStream<Event>
    private let continuation: AsyncStream<Event>.Continuation
    /// The thread ends when the writing end is closed.
    private let stopSignal = Pipe()

    /// Starts to watch the bus in `DBUS_SYSTEM_BUS_ADDRESS`, or else the standard one.
    public init(
        environment: [String: String] = ProcessInfo.processInfo.environment,
        retryPause: Duration = LogindLimits.retryPause, logger: Logger
    ) {
        (events, continuation) = AsyncStream.makeStream()
        let named = environment["DBUS_SYSTEM_BUS_ADDRESS"].flatMap { $0.isEmpty ? nil : $0 }
        let thread = Thread { [continuation, stopSignal] in
            var watcher = Watcher(
                address: named ?? "unix:path=/run/dbus/system_bus_socket", retryPause: retryPause,
                events: continuation, logger: logger)
            watcher.run(until: stopSignal.fileHandleForReading)
        }
        thread.name = "byline.logind"
        thread.start()
    }

    /// Ends the event stream, and releases the inhibitor soon after. Does not wait, since a bus can
    /// hang.
    public func stop() {
        continuation.finish()
        try? stopSignal.fileHandleForWriting.close()
    }
}

/// The state of the monitor's thread.
private struct Watcher {
    let address: String
    let retryPause: Duration
    let events: AsyncStream<SleepMonitor.Event>.Continuation
    let logger: Logger
    var connection: LogindConnection?
    var inhibitor: SleepInhibitor?
    var isSleeping = false
    var nextAttempt = ContinuousClock.now
    /// The last error, kept so that it is not logged repeatedly.
    var lastFailure: String?

    mutating func run(until stopSignal: FileHandle) {
        repeat {
            if needsInhibitor, .now >= nextAttempt { inhibit() }
            while let signal = connection?.nextSignal() { handle(signal) }
            if connection != nil, connection?.descriptor == nil {
                connection = nil
                startOver()
            }
        } while wait(unless: stopSignal)
    }

    private var needsInhibitor: Bool { inhibitor == nil && !isSleeping }

    private mutating func inhibit() {
        nextAttempt = .now + retryPause
        do throws(LogindConnection.Failure) {
            if connection == nil { connection = try LogindConnection(address: address) }
            inhibitor = try connection?.inhibit()
            lastFailure = nil
        } catch {
            guard lastFailure != error.description else { return }
            lastFailure = error.description
            logger.info("colleagues may not be notified when this machine sleeps: \(error)")
        }
    }

    private mutating func handle(_ signal: LogindConnection.Signal) {
        switch signal {
        case .sleep(isStarting: true):
            if !isSleeping { events.yield(.sleeping(inhibitor.take())) }
            isSleeping = true
        case .sleep(isStarting: false):
            if isSleeping { startOver() }
        case .ownerChanged:
            startOver()
        }
    }

    /// Ends a sleep, and asks for a new inhibitor at once.
    private mutating func startOver() {
        if isSleeping { events.yield(.woke) }
        isSleeping = false
        inhibitor = nil
        nextAttempt = .now
    }

    /// Waits for a message or for the next attempt. Returns false once the monitor is stopped.
    private func wait(unless stopSignal: FileHandle) -> Bool {
        var requests = [stopSignal.fileDescriptor, connection?.descriptor ?? -1].map {
            pollfd(fd: $0, events: Int16(POLLIN), revents: 0)
        }
        let pause = max(0, (nextAttempt - .now) / .milliseconds(1)).rounded(.up)
        poll(&requests, nfds_t(requests.count), needsInhibitor ? CInt(pause) : -1)
        return requests[0].revents == 0
    }
}
