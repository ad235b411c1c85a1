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
///
/// An alarm, or a notification with buttons, stays until the editor dismisses it. Most also close
/// when their cause ends. GNOME shows a banner for a few seconds, and then keeps the notification
/// with its buttons in the list under the clock.
public final class Notifier: Sendable {
    private let desktop: Desktop
    private let limits: NotificationLimits
    private let logger: Logger
    let queue = DispatchQueue(label: "byline.notifications")
    private let state = Mutex(State())
    private let names = Mutex(FileNames())

    /// The buttons that the editor presses. The stream supports only one consumer.
    public let presses: AsyncStream<NotificationButton>

    /// The articles whose alarms have just offered a comparison. It supports only one consumer.
    public let conflicts: AsyncStream<String>
    private let shownConflicts: AsyncStream<String>.Continuation

    private struct State {
        var waiting: [Waiting] = []
        /// Whether the queue is being processed, or a retry is scheduled.
        var isBusy = false
        var isClosed = false
        var counts = Counts()
        /// The number of notifications so far. An event can outdate only those before it.
        var enqueued: UInt64 = 0
    }

    private struct Waiting {
        let notification: DesktopNotification
        let number: UInt64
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
        self.limits = limits
        self.logger = logger
        let (presses, pressed) = AsyncStream<NotificationButton>.makeStream()
        self.presses = presses
        (conflicts, shownConflicts) = AsyncStream.makeStream(
            bufferingPolicy: .bufferingNewest(NotificationLimits.waiting))
        desktop = Desktop(
            environment: environment ?? ProcessInfo.processInfo.environment, limits: limits,
            queue: queue
        ) { pressed.yield($0) }
        dbus_threads_init_default()
    }

    /// The counters since the daemon started.
    public var counts: Counts { state.withLock { $0.counts } }

    /// Shows an event if it needs attention, and withdraws what it has outdated. Never blocks.
    public func take(_ event: Event) {
        let last = state.withLock { state in
            state.waiting.removeAll { $0.notification.cause?.isEnded(by: event) == true }
            return state.enqueued
        }
        if last > 0, event.action == nil {
            queue.async { self.desktop.withdraw(endedBy: event, upTo: last) }
        }
        DesktopNotification(event, names: names.withLock { $0 }).map(enqueue)
    }

    /// Replaces the notification about a colleague's lock, unless the editor has dismissed it. An
    /// alert without ``Event/offers`` has ended, and its notification is withdrawn.
    package func revise(_ alert: Event) {
        guard let new = DesktopNotification(alert, names: names.withLock { $0 }) else { return }
        let replacement = alert.offers == nil ? nil : new
        // On the queue, so that no notification is being shown meanwhile.
        queue.async {
            self.state.withLock { state in
                state.waiting = state.waiting.compactMap { waiting in
                    guard waiting.notification.topic == new.topic else { return waiting }
                    return replacement.map { Waiting(notification: $0, number: waiting.number) }
                }
            }
            self.desktop.replace(topic: new.topic, with: replacement)
        }
    }

    /// Takes the files' real names from the watcher's report.
    package func learnNames(from folders: [FolderReport]) {
        names.withLock { $0 = FileNames(in: folders) }
    }

    /// Shows sentences about an article. With buttons they are about its conflict. Never blocks.
    public func show(_ text: String, about article: String, with buttons: [NotificationButton] = [])
    {
        var notification = DesktopNotification(text, about: article, names: names.withLock { $0 })
        notification.buttons = buttons
        if !buttons.isEmpty {
            notification.topic = DesktopNotification.changeTopic(of: article)
            notification.cause = .conflict(article: article)
        }
        enqueue(notification)
    }

    /// Adds *Merge* to the alarm about an article's conflict, if that is still shown.
    public func offerMerge(of article: String) {
        queue.async { self.desktop.add(.merging(article), before: .comparing(article)) }
    }

    private func enqueue(_ notification: DesktopNotification) {
        let isFirst = state.withLock { state in
            guard !state.isClosed else { return false }
            if state.waiting.count >= NotificationLimits.waiting {
                state.waiting.removeFirst()
                state.counts.dropped += 1
            }
            state.enqueued += 1
            state.waiting.append(Waiting(notification: notification, number: state.enqueued))
            defer { state.isBusy = true }
            return !state.isBusy
        }
        if isFirst { queue.async { self.work() } }
    }

    /// Stops showing notifications. Waits only briefly, because the desktop may hang.
    public func close() {
        state.withLock { state in
            state.isClosed = true
            state.waiting = []
        }
        let work = DispatchWorkItem { self.desktop.withdrawRequests() }
        queue.async(execute: work)
        _ = work.wait(timeout: .now() + NotificationLimits.closing / .seconds(1))
    }

    /// Shows a queued notification. If no desktop is available, schedules a retry.
    private func work() {
        var pause = Duration.zero
        if let next = state.withLock({ $0.waiting.first }) {
            switch desktop.show(next.notification, number: next.number) {
            case .shown:
                finish(next.notification) { $0.shown += 1 }
                if next.notification.isAlarm, case .conflict(let article) = next.notification.cause
                {
                    shownConflicts.yield(article)
                }
            case .dropped: finish(next.notification) { $0.dropped += 1 }
            case .absent(let problem):
                recordFailedAttempt(because: problem)
                pause = limits.pause
            }
        }
        guard updateIsBusy() else { return }
        queue.asyncAfter(deadline: .now() + pause / .seconds(1)) { self.work() }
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
