internal import CDBus
internal import Glibc

/// A connection to the system bus that receives logind's signals. One thread uses it, and its calls
/// block.
final class LogindConnection {
    enum Signal {
        /// `PrepareForSleep`.
        case sleep(isStarting: Bool)
        /// logind has started, ended or been replaced.
        case ownerChanged
    }

    /// An error from libdbus, the bus or logind.
    struct Failure: Error, CustomStringConvertible {
        let description: String
    }

    private static let service = "org.freedesktop.login1"
    private static let path = "/org/freedesktop/login1"
    private static let manager = "org.freedesktop.login1.Manager"
    private static let bus = "org.freedesktop.DBus"

    private let connection: OpaquePointer

    init(address: String) throws(Failure) {
        connection = try Self.checked { dbus_connection_open_private(address, $0) }
        // Otherwise libdbus ends the process when the bus goes away.
        dbus_connection_set_exit_on_disconnect(connection, 0)
        _ = try Self.checked { dbus_bus_register(connection, $0) }
        for rule in [
            "sender='\(Self.service)',interface='\(Self.manager)',member='PrepareForSleep'",
            "sender='\(Self.bus)',member='NameOwnerChanged',arg0='\(Self.service)'",
        ] {
            try Self.checked { dbus_bus_add_match(connection, "type='signal'," + rule, $0) }
        }
    }

    deinit {
        dbus_connection_close(connection)
        dbus_connection_unref(connection)
    }

    /// The socket, for poll(2); nil once the bus has gone away.
    var descriptor: CInt? {
        var number: CInt = -1
        return dbus_connection_get_socket(connection, &number) != 0 ? number : nil
    }

    /// Takes a delay lock for sleep.
    func inhibit() throws(Failure) -> SleepInhibitor {
        let call = try Self.checked { _ in
            dbus_message_new_method_call(Self.service, Self.path, Self.manager, "Inhibit")
        }
        defer { dbus_message_unref(call) }
        // A machine that does not run logind should not start it for us.
        dbus_message_set_auto_start(call, 0)
        var arguments = DBusMessageIter()
        dbus_message_iter_init_append(call, &arguments)
        for text in ["sleep", "Byline", "Notify colleagues that this machine sleeps", "delay"] {
            text.withCString { characters in
                withUnsafePointer(to: characters) {
                    _ = dbus_message_iter_append_basic(&arguments, Self.type("s"), $0)
                }
            }
        }
        let timeout = CInt(LogindLimits.callTimeout / .milliseconds(1))
        let reply = try Self.checked {
            dbus_connection_send_with_reply_and_block(connection, call, timeout, $0)
        }
        defer { dbus_message_unref(reply) }
        guard let descriptor = Self.firstArgument(of: reply, type: "h"), descriptor >= 0 else {
            throw Failure(description: "logind's reply has no file descriptor")
        }
        return SleepInhibitor(descriptor: descriptor)
    }

    /// Returns the next queued signal. Does not block.
    func nextSignal() -> Signal? {
        dbus_connection_read_write(connection, 0)
        while let message = dbus_connection_pop_message(connection) {
            defer { dbus_message_unref(message) }
            // Any program can address a signal to us. Only broadcasts passed the rules above, which
            // check the sender.
            guard dbus_message_get_destination(message) == nil else { continue }
            if dbus_message_is_signal(message, Self.bus, "NameOwnerChanged") != 0 {
                return .ownerChanged
            }
            if dbus_message_is_signal(message, Self.manager, "PrepareForSleep") != 0,
                let flag = Self.firstArgument(of: message, type: "b")
            {
                return .sleep(isStarting: flag != 0)
            }
        }
        return nil
    }

    /// Returns the message's first argument, a 32-bit value, if it has this D-Bus type.
    private static func firstArgument(of message: OpaquePointer, type code: Unicode.Scalar) -> CInt?
    {
        var arguments = DBusMessageIter()
        var value = CInt(0)
        guard dbus_message_iter_init(message, &arguments) != 0,
            dbus_message_iter_get_arg_type(&arguments) == type(code)
        else { return nil }
        dbus_message_iter_get_basic(&arguments, &value)
        return value
    }

    private static func type(_ code: Unicode.Scalar) -> CInt { CInt(code.value) }

    private static func checked<Value>(
        _ call: (UnsafeMutablePointer<DBusError>) -> Value?
    ) throws(Failure) -> Value {
        var error = DBusError()
        dbus_error_init(&error)
        defer { dbus_error_free(&error) }
        let value = call(&error)
        guard let value, dbus_error_is_set(&error) == 0 else {
            throw Failure(description: error.message.map { String(cString: $0) } ?? "out of memory")
        }
        return value
    }
}
