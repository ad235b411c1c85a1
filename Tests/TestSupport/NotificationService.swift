internal import CDBus
internal import Dispatch
internal import Synchronization

/// A stand-in for a desktop's notification service. It owns the service's name on the bus and
/// records the notifications.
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

        /// Creates a record of a call.
        public init(application: String, summary: String, body: String, signature: String) {
            self.application = application
            self.summary = summary
            self.body = body
            self.signature = signature
        }
    }

    private static let id: UInt32 = 7
    private let state = Mutex((shown: [Shown](), isStopped: false, isReady: false))
    /// The keys and labels of the last notification that had buttons, and the keys to be pressed.
    private let buttons = Mutex((offered: [String](), pressed: [String]()))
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
    public var offeredButtons: [String] { buttons.withLock { $0.offered } }

    /// Presses a button. All notifications share one id, so the press applies to each.
    public func press(_ key: String) { buttons.withLock { $0.pressed.append(key) } }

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
            while let message = dbus_connection_pop_message(connection) {
                take(message, on: connection)
                dbus_message_unref(message)
            }
            for key in buttons.withLock({ exchange(&$0.pressed, with: []) }) {
                sendPress(key, on: connection)
            }
        }
    }

    private func sendPress(_ key: String, on connection: OpaquePointer) {
        let signal = dbus_message_new_signal(
            "/org/freedesktop/Notifications", "org.freedesktop.Notifications", "ActionInvoked")
        var (arguments, id) = (DBusMessageIter(), Self.id)
        dbus_message_iter_init_append(signal, &arguments)
        dbus_message_iter_append_basic(&arguments, 0x75, &id)
        key.withCString { characters in
            _ = withUnsafePointer(to: characters) {
                dbus_message_iter_append_basic(&arguments, 0x73, $0)
            }
        }
        dbus_connection_send(connection, signal, nil)
        dbus_connection_flush(connection)
        dbus_message_unref(signal)
    }

    private func noteButtons(in array: inout DBusMessageIter) {
        var (items, texts) = (DBusMessageIter(), [String]())
        dbus_message_iter_recurse(&array, &items)
        while dbus_message_iter_get_arg_type(&items) == 0x73 {
            var text: UnsafePointer<CChar>?
            dbus_message_iter_get_basic(&items, &text)
            texts.append(text.map { String(cString: $0) } ?? "")
            dbus_message_iter_next(&items)
        }
        if !texts.isEmpty { buttons.withLock { [texts] in $0.offered = texts } }
    }

    private func sendCapabilities(for call: OpaquePointer, on connection: OpaquePointer) {
        guard let reply = dbus_message_new_method_return(call) else { return }
        var (results, items) = (DBusMessageIter(), DBusMessageIter())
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
        guard dbus_message_is_method_call(message, name, "Notify") != 0 else { return }
        var arguments = DBusMessageIter()
        dbus_message_iter_init(message, &arguments)
        var (texts, replaced) = ([String](), UInt32(0))
        repeat {
            if dbus_message_iter_get_arg_type(&arguments) == 0x75 {
                dbus_message_iter_get_basic(&arguments, &replaced)
            }
            if dbus_message_iter_get_arg_type(&arguments) == 0x61 { noteButtons(in: &arguments) }
            guard dbus_message_iter_get_arg_type(&arguments) == 0x73 else { continue }
            var text: UnsafePointer<CChar>?
            dbus_message_iter_get_basic(&arguments, &text)
            texts.append(text.map { String(cString: $0) } ?? "")
        } while dbus_message_iter_next(&arguments) != 0
        guard texts.count == 4 else { return }
        var shown = Shown(
            application: texts[0], summary: texts[2], body: texts[3],
            signature: String(cString: dbus_message_get_signature(message)))
        shown.isReplacement = replaced == Self.id
        state.withLock { [shown] in $0.shown.append(shown) }
        guard answers, let reply = dbus_message_new_method_return(message) else { return }
        var results = DBusMessageIter()
        dbus_message_iter_init_append(reply, &results)
        var id = Self.id
        dbus_message_iter_append_basic(&results, 0x75, &id)
        dbus_connection_send(connection, reply, nil)
        dbus_connection_flush(connection)
        dbus_message_unref(reply)
    }
}
