public import BylineClient
internal import CDBus
internal import Dispatch
internal import Foundation
public import Logging
internal import Synchronization

/// Shows the events that need attention on the editor's desktop. It is not an error if there is no
/// desktop, or if it starts later.
///
/// No method blocks the caller's thread.
public final class Notifier: Sendable {
    private let environment: [String: String]
    private let limits: NotificationLimits
    private let logger: Logger
    private let queue = DispatchQueue(label: "byline.notifications")
    private let state = Mutex(State())

    /// The buttons that the editor presses. The stream supports only one consumer.
    public let presses: AsyncStream<NotificationButton>
    private let pressed: AsyncStream<NotificationButton>.Continuation

    private struct State {
        /// The number of notifications whose buttons may still be pressed.
        var listeners = 0
        var waiting: [Waiting] = []
        /// The last notification of each topic, with its number among all that were shown.
        var topics: [String: (shown: ShownNotification, number: UInt64)] = [:]
        /// Whether the queue is being processed, or a retry is scheduled.
        var isBusy = false
        var isClosed = false
        var counts = Counts()
    }

    private struct Waiting {
        let notification: DesktopNotification
        var tries = 0
    }

    /// Counters since the daemon started.
    public struct Counts: Hashable, Sendable {
        /// The number of notifications that a desktop accepted.
        public var shown: UInt64 = 0
        /// The number of notifications dropped because no desktop accepted them in time, or the
        /// queue was full.
        public var dropped: UInt64 = 0
    }

    /// Creates a notifier for the session bus named in `environment`, by default the process's
    /// environment.
    public init(
        environment: [String: String]? = nil, limits: NotificationLimits = NotificationLimits(),
        logger: Logger
    ) {
        self.environment = environment ?? ProcessInfo.processInfo.environment
        self.limits = limits
        self.logger = logger
        (presses, pressed) = AsyncStream.makeStream()
        dbus_threads_init_default()
    }

    /// The counters since the daemon started.
    public var counts: Counts { state.withLock { $0.counts } }

    /// Shows an event if it needs attention. Never blocks.
    public func take(_ event: Event) {
        DesktopNotification(event).map(enqueue)
    }

    /// Shows a message about an article. Never blocks.
    public func show(_ text: String, about article: String, with buttons: [NotificationButton] = [])
    {
        var notification = DesktopNotification(text, about: article)
        notification.buttons = buttons
        enqueue(notification)
    }

    private func enqueue(_ notification: DesktopNotification) {
        let isFirst = state.withLock { state in
            guard !state.isClosed else { return false }
            if state.waiting.count >= NotificationLimits.waiting {
                state.waiting.removeFirst()
                state.counts.dropped += 1
            }
            state.waiting.append(Waiting(notification: notification))
            defer { state.isBusy = true }
            return !state.isBusy
        }
        if isFirst { queue.async { self.work() } }
    }

    /// Stops showing notifications. Does not wait, because a hung desktop would delay the shutdown.
    public func close() {
        state.withLock { state in
            state.isClosed = true
            state.waiting = []
        }
    }

    /// Shows the queued notifications. If no desktop is available, schedules a retry.
    private func work() {
        while let next = state.withLock({ $0.waiting.first }) {
            var notification = next.notification
            if state.withLock({ $0.listeners >= NotificationLimits.withButtons }) {
                notification.buttons = []
            }
            let topic = notification.topic
            let (earlier, number) = state.withLock {
                ($0.topics[topic ?? ""]?.shown, $0.counts.shown)
            }
            let outcome = SessionBus(in: environment)?.show(
                notification, replacing: earlier, within: limits)
            switch outcome ?? .absent("there is no session bus") {
            case .shown(let shown, let listener):
                if let topic, let shown { remember(shown, number: number, for: topic) }
                if let listener { listen(with: listener, number: number, topic: topic) }
                finish(next.notification) { $0.shown += 1 }
            case .unknown: finish(next.notification) { $0.dropped += 1 }
            case .absent(let problem):
                recordFailedAttempt(because: problem)
                guard updateIsBusy() else { return }
                queue.asyncAfter(deadline: .now() + limits.pause / .seconds(1)) { self.work() }
                return
            }
        }
        // A notification may have been queued since the last check.
        if updateIsBusy() { queue.async { self.work() } }
    }

    private func remember(_ shown: ShownNotification, number: UInt64, for topic: String) {
        state.withLock { state in
            state.topics = state.topics.filter {
                $0.value.number + NotificationLimits.replaceable > number
            }
            state.topics[topic] = (shown, number)
        }
    }

    private func listen(with listener: ButtonListener, number: UInt64, topic: String?) {
        state.withLock { $0.listeners += 1 }
        DispatchQueue(label: "byline.buttons").async { [self] in
            let button = listener.awaitPress(within: limits.buttons) {
                state.withLock { $0.topics[topic ?? ""]?.number ?? number } != number
            }
            if let button { pressed.yield(button) }
            state.withLock { $0.listeners -= 1 }
        }
    }

    private func updateIsBusy() -> Bool {
        state.withLock { state in
            state.isBusy = !state.waiting.isEmpty
            return state.isBusy
        }
    }

    private func finish(
        _ notification: DesktopNotification, _ count: @Sendable (inout Counts) -> Void
    ) {
        state.withLock { state in
            count(&state.counts)
            // A newer notification may have evicted this one in the meantime.
            if state.waiting.first?.notification == notification { state.waiting.removeFirst() }
        }
    }

    /// Counts a failed attempt for every queued notification, and drops those with no attempts
    /// left.
    private func recordFailedAttempt(because problem: String) {
        let dropped = state.withLock { state in
            for index in state.waiting.indices { state.waiting[index].tries += 1 }
            let count = state.waiting.count
            state.waiting.removeAll { $0.tries >= limits.tries }
            let dropped = count - state.waiting.count
            state.counts.dropped += UInt64(dropped)
            return dropped
        }
        guard dropped > 0 else { return }
        // Many machines have no desktop, so this is not an error.
        logger.debug(
            "dropped \(dropped) notifications that no desktop accepted; --no-notify disables them",
            metadata: ["why": "\(problem)"])
    }
}
