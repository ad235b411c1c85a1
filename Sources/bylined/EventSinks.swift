internal import BylineClient
internal import Dispatch
internal import Hooks
internal import Logging
internal import NIOCore
internal import Notifications
internal import Synchronization

/// What tells of events beside the local API: the log, hooks and the desktop.
///
/// They hear a moment after watchers, on a queue of their own, and of many events at once. To wake
/// a thread costs more than to take a claim in.
final class EventSinks: Sendable {
    let hooks: HookRunner
    /// The desktop; nil when the command line wants none.
    private let notifier: Notifier?
    private let logger: Logger
    private let queue = DispatchQueue(label: "byline.sinks")
    private let waiting = Mutex<[Event]>([])
    private let dropped = Atomic<UInt64>(0)

    init(hooks: HookRunner, notifier: Notifier?, logger: Logger) {
        self.hooks = hooks
        self.notifier = notifier
        self.logger = logger
    }

    /// Never waits.
    func tell(_ event: Event, on eventLoop: any EventLoop) {
        let before = waiting.withLock { waiting in
            defer { if waiting.count < DaemonLimits.sinkEvents { waiting.append(event) } }
            return waiting.count
        }
        if before == DaemonLimits.sinkEvents { dropped.add(1, ordering: .relaxed) }
        guard before == 0 else { return }
        eventLoop.scheduleTask(in: TimeAmount(DaemonLimits.sinkPause)) {
            self.queue.async { self.flush() }
        }
    }

    private func flush() {
        for event in waiting.withLock({ exchange(&$0, with: []) }) {
            // What applications say is theirs, and may be a lot.
            logger.log(level: event.action == nil ? .info : .debug, "\(event.text)")
            notifier?.take(event)
            hooks.take(event)
        }
    }

    /// Counts since the daemon started, under the names of `byline status`.
    var counters: [String: UInt64] {
        let hooks = hooks.counts
        let notifications = notifier?.counts
        return [
            "hooks.done": hooks.done, "hooks.failed": hooks.failed, "drop.hooks": hooks.dropped,
            "notifications.shown": notifications?.shown ?? 0,
            "drop.notifications": notifications?.dropped ?? 0,
            "drop.events": dropped.load(ordering: .relaxed),
        ].filter { $0.value > 0 }
    }

    /// Ends what is under way, after a moment's grace.
    func close() {
        queue.sync { flush() }
        notifier?.close()
        hooks.close()
    }
}
