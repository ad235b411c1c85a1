internal import BylineClient
internal import CDBus
internal import Foundation

/// A client of the notification service on the session D-Bus (Desktop Notifications Specification
/// 1.2). Notifications are rare, so each opens its own connection, and a bus that starts, stops or
/// restarts needs no special handling.
struct SessionBus {
    /// The name of the service, and of its interface.
    static let service = "org.freedesktop.Notifications"

    /// The bus address, such as `unix:path=/run/user/1000/bus`.
    let address: String

    /// Finds this user's session bus. Returns nil if there is currently none.
    init?(in environment: [String: String] = ProcessInfo.processInfo.environment) {
        if let named = environment["DBUS_SESSION_BUS_ADDRESS"], !named.isEmpty {
            address = named
            return
        }
        // Try the standard location: a daemon started outside the login session lacks the variable.
        let runtime = environment["XDG_RUNTIME_DIR"] ?? "/run/user/\(geteuid())"
        guard runtime.hasPrefix("/"), access("\(runtime)/bus", F_OK) == 0 else { return nil }
        // D-Bus Specification, Server Addresses.
        let plain = CharacterSet(
            charactersIn: "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_/.*")
        let path = "\(runtime)/bus".addingPercentEncoding(withAllowedCharacters: plain)
        address = "unix:path=\(path ?? "")"
    }

    /// Shows a notification. Blocks until the service replies, so never call it on a thread that
    /// serves requests.
    func show(
        _ notification: DesktopNotification, replacing earlier: ShownNotification?,
        within limits: NotificationLimits
    )
        -> NotificationOutcome
    {
        var error = DBusError()
        dbus_error_init(&error)
        defer { dbus_error_free(&error) }
        guard let bus = BusConnection(address: address, &error) else {
            return NotificationOutcome(error)
        }
        defer { withExtendedLifetime(bus) {} }
        let connection = bus.pointer
        // This call starts the service. Unlike `Notify`, it can be repeated after a timeout.
        guard
            let (service, capabilities) = Self.capabilities(
                on: connection, within: limits.startup, &error)
        else { return .absent(error.summary) }
        let hasMarkup = capabilities.contains("body-markup")
        let body = hasMarkup ? notification.escapedBody : notification.body
        let buttons = capabilities.contains("actions") ? notification.buttons : []
        if !buttons.isEmpty {
            dbus_bus_add_match(connection, "type='signal',interface='\(Self.service)'", nil)
        }
        // A service that has restarted gives its ids to other notifications.
        let replaced = earlier.flatMap { $0.service == service ? $0.id : nil } ?? 0
        let call = Self.notifyCall(
            summary: notification.summary, body: body, buttons: buttons, replacing: replaced)
        guard let answer = Self.send(call, on: connection, within: limits.answer, &error) else {
            return NotificationOutcome(error)
        }
        defer { dbus_message_unref(answer) }
        guard let id = Self.number(in: answer),
            let sender = dbus_message_get_sender(answer)
        else { return .shown(nil, nil) }
        let shown = ShownNotification(id: id, service: String(cString: sender))
        return .shown(
            shown,
            buttons.isEmpty ? nil : ButtonListener(connection: bus, shown: shown, buttons: buttons))
    }

    /// Removes a notification from the desktop.
    static func withdraw(_ id: UInt32, on connection: BusConnection) {
        guard let call = call("CloseNotification") else { return }
        defer { dbus_message_unref(call) }
        var arguments = DBusMessageIter()
        dbus_message_iter_init_append(call, &arguments)
        guard append(id, "u", to: &arguments) else { return }
        dbus_connection_send(connection.pointer, call, nil)
        dbus_connection_flush(connection.pointer)
    }

    /// Returns a message's first argument if it is an unsigned 32-bit integer.
    static func number(in message: OpaquePointer) -> UInt32? {
        var (arguments, number) = (DBusMessageIter(), UInt32(0))
        guard dbus_message_iter_init(message, &arguments) != 0,
            dbus_message_iter_get_arg_type(&arguments) == Int32(UInt8(ascii: "u"))
        else { return nil }
        dbus_message_iter_get_basic(&arguments, &number)
        return number
    }

    /// Returns the service's unique name and its capabilities, or nil if no service answers.
    private static func capabilities(
        on connection: OpaquePointer, within limit: Duration, _ error: inout DBusError
    ) -> (String?, [String])? {
        guard let answer = send(call("GetCapabilities"), on: connection, within: limit, &error)
        else {
            guard dbus_error_has_name(&error, "org.freedesktop.DBus.Error.UnknownMethod") != 0
            else { return nil }
            dbus_error_free(&error)
            return (nil, [])
        }
        defer { dbus_message_unref(answer) }
        guard dbus_message_has_signature(answer, "as") != 0 else { return (nil, []) }
        var (results, items) = (DBusMessageIter(), DBusMessageIter())
        dbus_message_iter_init(answer, &results)
        dbus_message_iter_recurse(&results, &items)
        var names: [String] = []
        while dbus_message_iter_get_arg_type(&items) != 0 {
            var name: UnsafePointer<CChar>?
            dbus_message_iter_get_basic(&items, &name)
            if let name { names.append(String(cString: name)) }
            dbus_message_iter_next(&items)
        }
        return (dbus_message_get_sender(answer).map { String(cString: $0) }, names)
    }

    /// Sends a call, releases it, and returns the reply.
    private static func send(
        _ call: OpaquePointer?, on connection: OpaquePointer, within limit: Duration,
        _ error: inout DBusError
    ) -> OpaquePointer? {
        guard let call else { return nil }
        defer { dbus_message_unref(call) }
        return dbus_connection_send_with_reply_and_block(
            connection, call, Int32(limit / .milliseconds(1)), &error)
    }

    private static func call(_ method: String) -> OpaquePointer? {
        dbus_message_new_method_call(service, "/org/freedesktop/Notifications", service, method)
    }

    /// `Notify(app_name, replaces_id, app_icon, summary, body, actions, hints, expire_timeout)`.
    private static func notifyCall(
        summary: String, body: String, buttons: [NotificationButton], replacing id: UInt32
    )
        -> OpaquePointer?
    {
        guard let call = call("Notify") else { return nil }
        var arguments = DBusMessageIter()
        dbus_message_iter_init_append(call, &arguments)
        var isWhole = append("Byline", to: &arguments) && append(id, "u", to: &arguments)
        for text in ["", summary, body] {
            isWhole = isWhole && append(text, to: &arguments)
        }
        let actions = buttons.flatMap { [$0.key, $0.label] }
        isWhole =
            isWhole && appendArray(of: "s", actions, to: &arguments)
            && appendArray(of: "{sv}", [], to: &arguments)
        // Use the desktop's default expiry time.
        isWhole = isWhole && append(-1 as Int32, "i", to: &arguments)
        guard isWhole else {
            dbus_message_unref(call)
            return nil
        }
        return call
    }

    // MARK: Arguments

    private static func append(_ text: String, to arguments: inout DBusMessageIter) -> Bool {
        text.withCString { characters in
            append(Optional(characters), "s", to: &arguments)
        }
    }

    /// - Parameter type: The value's D-Bus type code.
    private static func append<Value: BitwiseCopyable>(
        _ value: Value, _ type: Unicode.Scalar, to arguments: inout DBusMessageIter
    ) -> Bool {
        var value = value
        return withUnsafeBytes(of: &value) {
            dbus_message_iter_append_basic(&arguments, Int32(type.value), $0.baseAddress) != 0
        }
    }

    private static func appendArray(
        of element: String, _ texts: [String], to arguments: inout DBusMessageIter
    ) -> Bool {
        var array = DBusMessageIter()
        return dbus_message_iter_open_container(
            &arguments, Int32(UInt8(ascii: "a")), element, &array) != 0
            && texts.allSatisfy { append($0, to: &array) }
            && dbus_message_iter_close_container(&arguments, &array) != 0
    }
}

/// A notification on the desktop.
struct ShownNotification: Sendable {
    let id: UInt32
    /// The unique bus name of the service that shows it.
    let service: String
}

/// The result of trying to show a notification.
enum NotificationOutcome {
    /// The notification was shown. It has a listener if it has buttons.
    case shown(ShownNotification?, ButtonListener?)
    /// The service did not reply. A retry could show the notification twice.
    case unknown
    case absent(String)

    init(_ error: DBusError) {
        let name = error.name.map { String(cString: $0) }
        let isUnanswered = ["NoReply", "Timeout", "TimedOut"].contains {
            name == "org.freedesktop.DBus.Error.\($0)"
        }
        self = isUnanswered ? .unknown : .absent(error.summary)
    }
}

extension DBusError {
    /// The error's name and message. libdbus sets neither if it runs out of memory for a call.
    fileprivate var summary: String {
        guard let name, let message else { return "out of memory" }
        return "\(String(cString: name)): \(String(cString: message))"
    }
}
