internal import CDBus
internal import Dispatch
internal import Synchronization

/// A stand-in for a desktop's notification service. It owns the service's name on the bus and
/// records the notifications.
///
/// It has the rules of two real desktops. As in GNOME, only a notification's sender may replace it.
/// As in Plasma, one with the default expiry closes, and a closed one's replacement is not shown.
public final class NotificationService: Sendable {
    /// One call of `Notify`.
    public struct Shown: Equatable, Sendable {
        /// The name of the sending application.
        public var application: String
        /// The title.
        public var summary: String
        /// The body, in markup.
        public var body: String
        /// The D-Bus types of the call's arguments.
        public var signature: String
        /// Whether it names the id of an earlier notification.
        public var isReplacement = false
        /// Whether its hint `urgency` is critical.
        public var isCritical = false

        /// Creates a record of a call.
        public init(application: String, summary: String, body: String, signature: String) {
            self.application = application
            self.summary = summary
            self.body = body
            self.signature = signature
        }
    }

    private struct Open {
        let id: UInt32
        let sender: String
        let shown: Shown
        /// Alternating keys and labels.
        let buttons: [String]
        let expires: Bool
    }

    private struct State {
        var shown: [Shown] = []
        var open: [Open] = []
        var offered: [String] = []
        /// The signals to send: a press or, without a key, a closing with its reason.
        var signals: [(id: UInt32, key: String?, reason: UInt32)] = []
        var capacity = Int.max
        var lastID: UInt32 = 0
        var refusedSummary: String?
        var isStopped = false
        var isReady = false
    }

    private let state = Mutex(State())
    private let queue = DispatchQueue(label: "notifications")
    /// Whether calls of `Notify` get an answer.
    private let answers: Bool
    /// What `GetCapabilities` returns.
    private let capabilities: [String]

    /// Takes the name on the bus at `address`.
    public init(
        at address: String, answers: Bool = true, capabilities: [String] = ["body", "body-markup"]
    ) {
        self.capabilities = capabilities
        self.answers = answers
        queue.async { self.serve(address) }
    }

    /// Whether the bus accepts connections. Its socket exists slightly earlier.
    public static func isBus(at address: String) -> Bool {
        guard let connection = dbus_connection_open_private(address, nil) else { return false }
        dbus_connection_close(connection)
        dbus_connection_unref(connection)
        return true
    }

    /// The notifications received so far.
    public var shown: [Shown] { state.withLock { $0.shown } }
    /// Whether the service owns its name on the bus.
    public var isReady: Bool { state.withLock { $0.isReady } }

    /// The alternating keys and labels of the last notification that had buttons.
    public var offeredButtons: [String] { state.withLock { $0.offered } }

    /// The notifications that are on the screen.
    public var open: [Shown] { state.withLock { $0.open.map(\.shown) } }

    /// Presses a button of the last open notification that has any.
    public func press(_ key: String) {
        state.withLock { state in
            guard let last = state.open.last(where: { !$0.buttons.isEmpty }) else { return }
            state.signals.append((last.id, key, 0))
        }
    }

    /// Lets the default expiry pass or, with `all`, dismisses everything.
    public func expire(all: Bool = false) {
        state.withLock { state in
            state.signals += state.open.filter { all || $0.expires }.map {
                ($0.id, nil, all ? 2 : 1)
            }
            state.open.removeAll { all || $0.expires }
        }
    }

    /// Closes a notification as the editor does.
    public func dismiss(_ summary: String) {
        state.withLock { state in
            state.signals += state.open.filter { $0.shown.summary == summary }.map {
                ($0.id, nil, 2)
            }
            state.open.removeAll { $0.shown.summary == summary }
        }
    }

    /// Lets all but the latest notifications expire, as GNOME does.
    public func keepOnly(_ count: Int) { state.withLock { $0.capacity = count } }

    /// Answers notifications with this title with an error.
    public func refuse(_ summary: String) { state.withLock { $0.refusedSummary = summary } }

    /// Leaves the bus.
    public func stop() {
        state.withLock { $0.isStopped = true }
        queue.sync {}
    }

    private func serve(_ address: String) {
        guard let connection = dbus_connection_open_private(address, nil) else { return }
        defer {
            dbus_connection_close(connection)
            dbus_connection_unref(connection)
        }
        dbus_connection_set_exit_on_disconnect(connection, 0)
        guard dbus_bus_register(connection, nil) != 0,
            dbus_bus_request_name(connection, "org.freedesktop.Notifications", 0, nil) == 1
        else { return }
        state.withLock { $0.isReady = true }
        while !state.withLock({ $0.isStopped }), dbus_connection_read_write(connection, 20) != 0 {
            // What has happened before a call is signalled before its answer.
            for (id, key, reason) in state.withLock({ exchange(&$0.signals, with: []) }) {
                Self.sendSignal(about: id, key: key, reason: reason, on: connection)
            }
            while let message = dbus_connection_pop_message(connection) {
                take(message, on: connection)
                dbus_message_unref(message)
            }
        }
    }

    private static func sendSignal(
        about id: UInt32, key: String?, reason: UInt32, on connection: OpaquePointer
    ) {
        let signal = dbus_message_new_signal(
            "/org/freedesktop/Notifications", "org.freedesktop.Notifications",
            key == nil ? "NotificationClosed" : "ActionInvoked")
        var arguments = DBusMessageIter()
        var id = id
        var reason = reason
        dbus_message_iter_init_append(signal, &arguments)
        dbus_message_iter_append_basic(&arguments, 0x75, &id)
        if let key {
            key.withCString { characters in
                _ = withUnsafePointer(to: characters) {
                    dbus_message_iter_append_basic(&arguments, 0x73, $0)
                }
            }
        } else {
            dbus_message_iter_append_basic(&arguments, 0x75, &reason)
        }
        send(signal, on: connection)
    }

    private static func send(_ message: OpaquePointer?, on connection: OpaquePointer) {
        dbus_connection_send(connection, message, nil)
        dbus_connection_flush(connection)
        dbus_message_unref(message)
    }

    private static func texts(in array: inout DBusMessageIter) -> [String] {
        var items = DBusMessageIter()
        var texts = [String]()
        dbus_message_iter_recurse(&array, &items)
        while dbus_message_iter_get_arg_type(&items) == 0x73 {
            var text: UnsafePointer<CChar>?
            dbus_message_iter_get_basic(&items, &text)
            texts.append(text.map { String(cString: $0) } ?? "")
            dbus_message_iter_next(&items)
        }
        return texts
    }

    /// The value of the hint `urgency`, which must be a byte.
    private static func urgency(in hints: inout DBusMessageIter) -> UInt8? {
        var items = DBusMessageIter()
        dbus_message_iter_recurse(&hints, &items)
        while dbus_message_iter_get_arg_type(&items) == 0x65 {
            var entry = DBusMessageIter()
            var value = DBusMessageIter()
            var name: UnsafePointer<CChar>?
            var level = UInt8(0)
            dbus_message_iter_recurse(&items, &entry)
            dbus_message_iter_get_basic(&entry, &name)
            dbus_message_iter_next(&entry)
            dbus_message_iter_recurse(&entry, &value)
            if name.map({ String(cString: $0) }) == "urgency",
                dbus_message_iter_get_arg_type(&value) == 0x79
            {
                dbus_message_iter_get_basic(&value, &level)
                return level
            }
            dbus_message_iter_next(&items)
        }
        return nil
    }

    private func sendCapabilities(for call: OpaquePointer, on connection: OpaquePointer) {
        guard let reply = dbus_message_new_method_return(call) else { return }
        var results = DBusMessageIter()
        var items = DBusMessageIter()
        dbus_message_iter_init_append(reply, &results)
        dbus_message_iter_open_container(&results, 0x61, "s", &items)
        for capability in capabilities {
            capability.withCString { characters in
                _ = withUnsafePointer(to: characters) {
                    dbus_message_iter_append_basic(&items, 0x73, $0)
                }
            }
        }
        dbus_message_iter_close_container(&results, &items)
        dbus_connection_send(connection, reply, nil)
        dbus_connection_flush(connection)
        dbus_message_unref(reply)
    }

    private func take(_ message: OpaquePointer, on connection: OpaquePointer) {
        let name = "org.freedesktop.Notifications"
        if dbus_message_is_method_call(message, name, "GetCapabilities") != 0 {
            return sendCapabilities(for: message, on: connection)
        }
        var arguments = DBusMessageIter()
        var texts = [String]()
        var buttons = [String]()
        var id = UInt32(0)
        var expiry = Int32(-1)
        var isCritical = false
        guard dbus_message_iter_init(message, &arguments) != 0 else { return }
        repeat {
            var text: UnsafePointer<CChar>?
            switch dbus_message_iter_get_arg_type(&arguments) {
            case 0x75: dbus_message_iter_get_basic(&arguments, &id)
            case 0x69: dbus_message_iter_get_basic(&arguments, &expiry)
            case 0x61:
                buttons += Self.texts(in: &arguments)
                isCritical = Self.urgency(in: &arguments) == 2
            case 0x73: dbus_message_iter_get_basic(&arguments, &text)
            default: break
            }
            if let text { texts.append(String(cString: text)) }
        } while dbus_message_iter_next(&arguments) != 0
        if dbus_message_is_method_call(message, name, "CloseNotification") != 0 {
            state.withLock { [id] in $0.open.removeAll { $0.id == id } }
            return Self.send(dbus_message_new_method_return(message), on: connection)
        }
        guard dbus_message_is_method_call(message, name, "Notify") != 0, texts.count == 4 else {
            return
        }
        var shown = Shown(
            application: texts[0], summary: texts[2], body: texts[3],
            signature: String(cString: dbus_message_get_signature(message)))
        shown.isReplacement = id != 0
        shown.isCritical = isCritical
        let sender = String(cString: dbus_message_get_sender(message))
        let accepted = accept(
            Open(id: id, sender: sender, shown: shown, buttons: buttons, expires: expiry != 0))
        guard answers else { return }
        guard var accepted else {
            let error = "org.freedesktop.DBus.Error.InvalidArgs"
            return Self.send(dbus_message_new_error(message, error, "refused"), on: connection)
        }
        let reply = dbus_message_new_method_return(message)
        var results = DBusMessageIter()
        dbus_message_iter_init_append(reply, &results)
        dbus_message_iter_append_basic(&results, 0x75, &accepted)
        Self.send(reply, on: connection)
    }

    /// Returns the notification's id, or nil to refuse it.
    private func accept(_ new: Open) -> UInt32? {
        state.withLock { state in
            let old = state.open.first { $0.id == new.id }
            guard new.shown.summary != state.refusedSummary, old?.sender ?? new.sender == new.sender
            else { return nil }
            guard new.id == 0 || old != nil else { return new.id }
            if new.id == 0 { state.lastID += 1 }
            let id = old?.id ?? state.lastID
            state.open.removeAll { $0.id == id }
            state.open.append(
                Open(
                    id: id, sender: new.sender, shown: new.shown, buttons: new.buttons,
                    expires: new.expires))
            if state.open.count > state.capacity {
                state.signals.append((state.open.removeFirst().id, nil, 1))
            }
            state.shown.append(new.shown)
            if !new.buttons.isEmpty { state.offered = new.buttons }
            return id
        }
    }
}
