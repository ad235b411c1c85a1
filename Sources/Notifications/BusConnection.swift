internal import CDBus

/// A private connection to a session bus, which closes with its last reference.
///
/// libdbus locks a connection itself, so any thread may use it.
final class BusConnection: @unchecked Sendable {
    let pointer: OpaquePointer

    init?(address: String, _ error: inout DBusError) {
        guard let pointer = dbus_connection_open_private(address, &error) else { return nil }
        self.pointer = pointer
        // Otherwise libdbus exits the process when the bus disconnects.
        dbus_connection_set_exit_on_disconnect(pointer, 0)
        guard dbus_bus_register(pointer, &error) != 0 else { return nil }
    }

    deinit {
        dbus_connection_close(pointer)
        dbus_connection_unref(pointer)
    }
}
