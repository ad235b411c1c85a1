internal import BylineClient
internal import Dispatch
public import Hooks
public import Logging
internal import NIOCore
public import Notifications
internal import Synchronization

/// Forwards events to the consumers other than the local API: the log, hooks and the desktop.
///
/// They receive events in batches on a separate queue, shortly after the API's subscribers, because
/// waking a thread costs more than processing a claim.
public final class EventSinks: Sendable {
    let hooks: HookRunner
    /// Shows desktop notifications; nil with `--no-notify`.
    let notifier: Notifier?
    private let logger: Logger
    private let queue = DispatchQueue(label: "byline.sinks")
    private let waiting = Mutex<[Event]>([])
    private let dropped = Atomic<UInt64>(0)

    /// Creates the sinks. Without a `notifier`, no desktop notifications are shown.
    public init(hooks: HookRunner, notifier: Notifier?, logger: Logger) {
        self.hooks = hooks
        self.notifier = notifier
        self.logger = logger
    }

    /// Queues an event for the sinks. Never blocks.
    func enqueue(_ event: Event, on eventLoop: any EventLoop) {
        let before = waiting.withLock { waiting in
            defer { if waiting.count < NewsroomAPILimits.sinkEvents { waiting.append(event) } }
            return waiting.count
        }
        if before == NewsroomAPILimits.sinkEvents { dropped.add(1, ordering: .relaxed) }
        guard before == 0 else { return }
        eventLoop.scheduleTask(in: TimeAmount(NewsroomAPILimits.sinkPause)) {
            self.queue.async { self.flush() }
        }
    }

    /// Passes a rewritten alert to the desktop alone, after the events that are queued.
    func revise(_ alert: Event) {
        guard let notifier else { return }
        queue.async {
            self.flush()
            notifier.revise(alert)
        }
    }

    private func flush() {
        for event in waiting.withLock({ exchange(&$0, with: []) }) {
            // Application actions may be numerous, so only the node's debug log has them.
            if event.action == nil { logger.info("\(event.text)") }
            notifier?.take(event)
            hooks.take(event)
        }
    }

    /// The counters since the daemon started, keyed by their names in `byline status`.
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

    /// Flushes the queued events and stops the sinks. Running hooks get a short grace period.
    public func close() async {
        queue.sync { flush() }
        notifier?.close()
        await hooks.close()
    }
}
