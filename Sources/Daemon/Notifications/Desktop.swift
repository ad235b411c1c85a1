internal import BylineClient
internal import CDBus
internal import Dispatch

/// One lasting connection to the session bus, and the notifications that are open on it.
///
/// GNOME lets only that connection replace a notification, and sends button presses only there.
/// Plasma does not show the replacement of a notification that has closed.
///
/// All members run on the queue of the notifier.
final class Desktop: @unchecked Sendable {
    enum Outcome {
        case shown
        /// The service has refused it, or has not answered. A retry could show it twice.
        case dropped
        case absent(String)
    }

    private let environment: [String: String]
    private let limits: NotificationLimits
    private let queue: DispatchQueue
    private let onPress: @Sendable (NotificationButton) -> Void
    private var link: (bus: SessionBus, reader: any DispatchSourceRead)?
    /// The unique bus name of the service. One that has restarted gives its ids to others.
    private var service: String?
    /// The oldest first.
    private var open: [(id: UInt32, number: UInt64, notification: DesktopNotification)] = []
    /// The alarms that wait for room on the screen.
    private var backlog: [(number: UInt64, notification: DesktopNotification)] = []

    init(
        environment: [String: String], limits: NotificationLimits, queue: DispatchQueue,
        onPress: @escaping @Sendable (NotificationButton) -> Void
    ) {
        self.environment = environment
        self.limits = limits
        self.queue = queue
        self.onPress = onPress
    }

    deinit { link?.reader.cancel() }

    /// Blocks until the service answers.
    func show(_ notification: DesktopNotification, number: UInt64) -> Outcome {
        // Signals that arrive during a call do not wake the reader.
        defer { receive() }
        receive()
        let (bus, capabilities): (SessionBus, SessionBus.Capabilities)
        do throws(SessionBus.Failure) {
            bus = try connect()
            // This call starts the service. Unlike `Notify`, it can be repeated after a timeout.
            capabilities = try bus.capabilities(within: limits.startup)
        } catch {
            return .absent(error.summary)
        }
        // The notification to be replaced may have closed during that call.
        receive()
        if exchange(&service, with: capabilities.service) != capabilities.service { open = [] }
        let earlier = open.first {
            notification.topic != nil && $0.notification.topic == notification.topic
        }?.id
        open.removeAll { $0.id == earlier }
        backlog.removeAll {
            notification.topic != nil && $0.notification.topic == notification.topic
        }
        if earlier == nil, notification.isAlarm, !hasRoom { makeRoomForAlarm() }
        if earlier == nil, notification.isRequest { makeRoomForRequest() }
        func notify(replacing id: UInt32?) throws(SessionBus.Failure) -> Outcome {
            let id = try bus.notify(
                notification, replacing: id, capabilities, within: limits.answer)
            if let id { open.append((id, number, notification)) }
            if open.count > NotificationLimits.open { bus.withdraw(open.removeFirst().id) }
            return .shown
        }
        do throws(SessionBus.Failure) {
            do throws(SessionBus.Failure) {
                return try notify(replacing: earlier)
            } catch {
                guard error.kind == .refused, earlier != nil else { throw error }
                return try notify(replacing: nil)
            }
        } catch {
            return error.kind == .absent ? .absent(error.summary) : .dropped
        }
    }

    private var hasRoom: Bool {
        open.count(where: \.notification.isAlarm) < NotificationLimits.alarms
    }

    /// The oldest alarm waits, so that alarms which nobody has dismissed never hide a new one.
    private func makeRoomForAlarm() {
        guard let oldest = open.first(where: { $0.notification.isAlarm }) else { return }
        withdraw(oldest.id)
        backlog.append((number: oldest.number, notification: oldest.notification))
        if backlog.count > NotificationLimits.open { backlog.removeFirst() }
    }

    /// Plasma shows only its few oldest popups, so undismissed alarms could hide a new request. The
    /// later alarms are therefore withdrawn, and shown again after the request.
    private func makeRoomForRequest() {
        let places = NotificationLimits.popups - 1 - open.count(where: \.notification.isRequest)
        let later = open.filter { $0.notification.isLasting && !$0.notification.isRequest }
            .dropFirst(max(places, 0))
        for shown in later { withdraw(shown.id) }
        backlog = later.map { ($0.number, $0.notification) } + backlog
    }

    private func showBacklog() {
        guard hasRoom, !backlog.isEmpty else { return }
        let next = backlog.removeFirst()
        if case .absent = show(next.notification, number: next.number) { backlog = [] }
    }

    /// Withdraws the requests, whose buttons end with the daemon. Its next start repeats them.
    func withdrawRequests() {
        backlog = []
        for shown in open where shown.notification.isRequest { withdraw(shown.id) }
    }

    /// Adds a button to the alarm that has only the other one.
    func add(_ button: NotificationButton, before other: NotificationButton) {
        receive()
        for (index, waiting) in backlog.enumerated() where waiting.notification.buttons == [other] {
            backlog[index].notification.buttons = [button, other]
        }
        guard
            var shown = open.first(where: {
                $0.notification.isAlarm && $0.notification.buttons == [other]
            })
        else { return }
        shown.notification.buttons = [button, other]
        _ = show(shown.notification, number: shown.number)
    }

    /// Replaces or withdraws the notification of a topic, if that is still open or waits for room.
    func replace(topic: String?, with new: DesktopNotification?) {
        receive()
        backlog = backlog.compactMap { waiting in
            waiting.notification.topic == topic ? new.map { (waiting.number, $0) } : waiting
        }
        guard let shown = open.first(where: { $0.notification.topic == topic }) else { return }
        if let new { _ = show(new, number: shown.number) } else { withdraw(shown.id) }
    }

    /// Withdraws the notifications whose cause this event ends.
    func withdraw(endedBy event: Event, upTo last: UInt64) {
        backlog.removeAll { $0.number <= last && $0.notification.cause?.isEnded(by: event) == true }
        for shown in open
        where shown.number <= last && shown.notification.cause?.isEnded(by: event) == true {
            withdraw(shown.id)
        }
        receive()
    }

    private func withdraw(_ id: UInt32) {
        open.removeAll { $0.id == id }
        link?.bus.withdraw(id)
    }

    private func connect() throws(SessionBus.Failure) -> SessionBus {
        if let link { return link.bus }
        let bus = try SessionBus(in: environment)
        let reader = DispatchSource.makeReadSource(fileDescriptor: bus.descriptor, queue: queue)
        reader.setEventHandler { [weak self] in self?.receive() }
        // The descriptor must outlast its source.
        reader.setCancelHandler { bus.close() }
        reader.activate()
        link = (bus, reader)
        return bus
    }

    private func receive() {
        guard let (bus, reader) = link else { return }
        for signal in bus.signals() where signal.sender == service {
            guard let shown = open.first(where: { $0.id == signal.id }) else { continue }
            guard let key = signal.key else {
                open.removeAll { $0.id == signal.id }
                continue
            }
            guard let button = shown.notification.buttons.first(where: { $0.key == key }) else {
                continue
            }
            withdraw(signal.id)
            onPress(button)
        }
        if hasRoom, !backlog.isEmpty { queue.async { [weak self] in self?.showBacklog() } }
        guard !bus.isConnected else { return }
        reader.cancel()
        link = nil
        service = nil
        open = []
    }
}
