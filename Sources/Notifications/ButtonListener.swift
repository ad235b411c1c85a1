internal import BylineClient
internal import CDBus

/// Waits for a button press on one notification.
struct ButtonListener: Sendable {
    /// The connection that showed the notification. Some desktops send the signal only there.
    let connection: BusConnection
    let shown: ShownNotification
    let buttons: [NotificationButton]

    /// Blocks until a button is pressed. Returns nil once it is closed, replaced or too old.
    func awaitPress(within limit: Duration, isReplaced: () -> Bool) -> NotificationButton? {
        let end = ContinuousClock.now + limit
        repeat {
            if isReplaced() { return nil }
            while let message = dbus_connection_pop_message(connection.pointer) {
                defer { dbus_message_unref(message) }
                if isSignal(message, "NotificationClosed", signature: "uu") { return nil }
                if let button = button(in: message) { return button }
            }
            guard ContinuousClock.now < end else { break }
            let left = min(end - .now, .seconds(1)) / .milliseconds(1)
            guard dbus_connection_read_write(connection.pointer, Int32(max(left, 1))) != 0 else {
                return nil
            }
        } while true
        SessionBus.withdraw(shown.id, on: connection)
        return nil
    }

    private func button(in message: OpaquePointer) -> NotificationButton? {
        guard isSignal(message, "ActionInvoked", signature: "us") else { return nil }
        var arguments = DBusMessageIter()
        var key: UnsafePointer<CChar>?
        dbus_message_iter_init(message, &arguments)
        dbus_message_iter_next(&arguments)
        dbus_message_iter_get_basic(&arguments, &key)
        return buttons.first { $0.key == key.map { String(cString: $0) } }
    }

    /// Returns whether a message is the named signal from the service, about this notification.
    private func isSignal(_ message: OpaquePointer, _ name: String, signature: String) -> Bool {
        dbus_message_is_signal(message, SessionBus.service, name) != 0
            && dbus_message_has_signature(message, signature) != 0
            && dbus_message_has_sender(message, shown.service) != 0
            && SessionBus.number(in: message) == shown.id
    }
}
