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

    /// An alarm that waits for room on the screen.
    private struct Waiting {
        let number: UInt64
        var notification: DesktopNotification
        /// Whether the desktop has dropped it, as GNOME 43 does with all but an application's last
        /// three. It then waits until a place is freed, or it would only push out the next one.
        var wasDropped = false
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
    private var backlog: [Waiting] = []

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
        if notification.hasDeadline { lowerCriticalAlarms(on: bus, capabilities) }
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

    /// GNOME keeps a critical banner open, and shows no other meanwhile. With normal urgency, the
    /// alarm moves to the list.
    private func lowerCriticalAlarms(on bus: SessionBus, _ capabilities: SessionBus.Capabilities) {
        for index in open.indices where open[index].notification.isCritical {
            open[index].notification.isCritical = false
            let id = try? bus.notify(
                open[index].notification, replacing: open[index].id, capabilities,
                within: limits.answer)
            open[index].id = id ?? open[index].id
        }
    }

    private var hasRoom: Bool {
        open.count(where: \.notification.isAlarm) < NotificationLimits.alarms
    }

    /// The oldest alarm waits, so that alarms which nobody has dismissed never hide a new one.
    private func makeRoomForAlarm() {
        guard let oldest = open.first(where: { $0.notification.isAlarm }) else { return }
        withdraw(oldest.id)
        wait(Waiting(number: oldest.number, notification: oldest.notification))
    }

    private func wait(_ alarm: Waiting) {
        backlog.append(alarm)
        if backlog.count > NotificationLimits.open { backlog.removeFirst() }
    }

    /// Plasma shows only its few oldest popups, so undismissed alarms could hide a new request. The
    /// later alarms are therefore withdrawn, and shown again after the request.
    private func makeRoomForRequest() {
        let places = NotificationLimits.popups - 1 - open.count(where: \.notification.isRequest)
        let later = open.filter { $0.notification.isLasting && !$0.notification.isRequest }
            .dropFirst(max(places, 0))
        for shown in later { withdraw(shown.id) }
        backlog = later.map { Waiting(number: $0.number, notification: $0.notification) } + backlog
    }

    private func showBacklog() {
        guard hasRoom, let index = backlog.firstIndex(where: { !$0.wasDropped }) else { return }
        let next = backlog.remove(at: index)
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
        for index in backlog.indices.reversed() where backlog[index].notification.topic == topic {
            if let new { backlog[index].notification = new } else { backlog.remove(at: index) }
        }
        guard let shown = open.first(where: { $0.notification.topic == topic }) else { return }
        if let new { _ = show(new, number: shown.number) } else { end(shown.id) }
        receive()
    }

    /// Withdraws the notifications whose cause this event ends.
    func withdraw(endedBy event: Event, upTo last: UInt64) {
        backlog.removeAll { $0.number <= last && $0.notification.cause?.isEnded(by: event) == true }
        for shown in open
        where shown.number <= last && shown.notification.cause?.isEnded(by: event) == true {
            end(shown.id)
        }
        receive()
    }

    /// Withdraws a notification that is no longer needed.
    private func end(_ id: UInt32) {
        withdraw(id)
        freePlace()
    }

    private func freePlace() {
        if let index = backlog.firstIndex(where: \.wasDropped) { backlog[index].wasDropped = false }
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
                if !signal.hasExpired {
                    freePlace()
                } else if shown.notification.isAlarm {
                    wait(
                        Waiting(
                            number: shown.number, notification: shown.notification, wasDropped: true
                        ))
                }
                continue
            }
            guard let button = shown.notification.buttons.first(where: { $0.key == key }) else {
                continue
            }
            end(signal.id)
            onPress(button)
        }
        if hasRoom, backlog.contains(where: { !$0.wasDropped }) {
            queue.async { [weak self] in self?.showBacklog() }
        }
        guard !bus.isConnected else { return }
        reader.cancel()
        link = nil
        service = nil
        open = []
    }
}
