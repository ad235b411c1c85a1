internal import CAvahi

/// The single thread of a `Discovery`. It runs Avahi's sockets and timers, all callbacks, and the
/// event handler. Avahi's objects are not thread-safe, so callers on other threads must hold the
/// loop's lock.
///
/// The thread starts in the network namespace of the thread that calls `run`.
final class PollLoop {
    private let poll: OpaquePointer
    /// The poll API to pass to Avahi's constructors.
    let api: UnsafePointer<AvahiPoll>

    /// Creates a loop without starting it. Returns nil if memory or file descriptors are exhausted.
    init?() {
        guard let poll = avahi_threaded_poll_new() else { return nil }
        guard let api = avahi_threaded_poll_get(poll) else {
            avahi_threaded_poll_free(poll)
            return nil
        }
        self.poll = poll
        self.api = api
    }

    /// Starts the thread. Returns false if no thread can be created.
    func run() -> Bool {
        avahi_threaded_poll_start(poll) == 0
    }

    /// Runs `body` with the loop's lock held. Avahi aborts the process if the loop's own thread
    /// calls this.
    func locked<Result>(_ body: () -> Result) -> Result {
        avahi_threaded_poll_lock(poll)
        defer { avahi_threaded_poll_unlock(poll) }
        return body()
    }

    /// Stops the thread and waits for it to exit. Do not call it on the loop's own thread.
    func stop() {
        avahi_threaded_poll_stop(poll)
    }

    deinit {
        avahi_threaded_poll_free(poll)
    }
}
