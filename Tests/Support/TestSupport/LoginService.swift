internal import CDBus
internal import Foundation
internal import Synchronization

/// A stand-in for systemd-logind on a private bus, since a test cannot suspend its machine. It
/// grants inhibitors as logind does, as a descriptor to close, and sends `PrepareForSleep`.
public final class LoginService: Sendable {
    private struct Inhibitor {
        let kind: String
        let readingEnd: CInt
    }

    private struct State {
        var inhibitors: [Inhibitor] = []
        var signals: [(isStarting: Bool, destination: String?)] = []
        var lastCaller: String?
        var isStopped = false
        var isReady = false
    }

    private static let manager = "org.freedesktop.login1.Manager"
    private let state = Mutex(State())
    private let queue = DispatchQueue(label: "logind")

    /// Takes logind's name on the bus at `address`.
    public init(at address: String) async throws {
        queue.async { self.serve(address) }
        try await eventually("logind is on the bus") { state.withLock { $0.isReady } }
    }

    /// The inhibitors that are held now, each as "what mode".
    public var inhibitors: [String] {
        state.withLock { state in
            state.inhibitors.filter { inhibitor in
                var request = pollfd(fd: inhibitor.readingEnd, events: Int16(POLLIN), revents: 0)
                return poll(&request, 1, 0) == 0
            }.map(\.kind)
        }
    }

    /// Broadcasts `PrepareForSleep`.
    ///
    /// - Parameter isAddressed: sends it to the last caller only, as any program on a bus can.
    public func prepareForSleep(_ isStarting: Bool, isAddressed: Bool = false) {
        state.withLock { $0.signals.append((isStarting, isAddressed ? $0.lastCaller : nil)) }
    }

    /// Leaves the bus.
    public func stop() {
        state.withLock { $0.isStopped = true }
        queue.sync {}
        for inhibitor in state.withLock({ exchange(&$0.inhibitors, with: []) }) {
            close(inhibitor.readingEnd)
        }
    }

    private func serve(_ address: String) {
        guard let connection = dbus_connection_open_private(address, nil) else { return }
        defer {
            dbus_connection_close(connection)
            dbus_connection_unref(connection)
        }
        dbus_connection_set_exit_on_disconnect(connection, 0)
        guard dbus_bus_register(connection, nil) != 0,
            dbus_bus_request_name(connection, "org.freedesktop.login1", 0, nil) == 1
        else { return }
        state.withLock { $0.isReady = true }
        repeat {
            while let message = dbus_connection_pop_message(connection) {
                grant(message, on: connection)
                dbus_message_unref(message)
            }
            for signal in state.withLock({ exchange(&$0.signals, with: []) }) {
                let message = dbus_message_new_signal(
                    "/org/freedesktop/login1", Self.manager, "PrepareForSleep")
                if let name = signal.destination { dbus_message_set_destination(message, name) }
                send(message, with: signal.isStarting ? 1 : 0, as: "b", on: connection)
            }
        } while !state.withLock({ $0.isStopped }) && dbus_connection_read_write(connection, 20) != 0
    }

    private func grant(_ call: OpaquePointer, on connection: OpaquePointer) {
        var ends: [CInt] = [0, 0]
        // A socket pair, because it can be made close-on-exec from the start.
        let type = CInt(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue)
        guard dbus_message_is_method_call(call, Self.manager, "Inhibit") != 0,
            dbus_message_has_signature(call, "ssss") != 0, socketpair(AF_UNIX, type, 0, &ends) == 0
        else { return }
        defer { close(ends[1]) }
        var arguments = DBusMessageIter()
        dbus_message_iter_init(call, &arguments)
        let texts = (0..<4).map { _ in
            var text: UnsafePointer<CChar>?
            dbus_message_iter_get_basic(&arguments, &text)
            dbus_message_iter_next(&arguments)
            return text.map { String(cString: $0) } ?? ""
        }
        send(dbus_message_new_method_return(call), with: ends[1], as: "h", on: connection)
        let inhibitor = Inhibitor(kind: "\(texts[0]) \(texts[3])", readingEnd: ends[0])
        let caller = String(cString: dbus_message_get_sender(call))
        state.withLock { state in
            state.inhibitors.append(inhibitor)
            state.lastCaller = caller
        }
    }

    private func send(
        _ message: OpaquePointer?, with value: CInt, as type: Unicode.Scalar,
        on connection: OpaquePointer
    ) {
        var arguments = DBusMessageIter()
        var value = value
        dbus_message_iter_init_append(message, &arguments)
        dbus_message_iter_append_basic(&arguments, CInt(type.value), &value)
        dbus_connection_send(connection, message, nil)
        dbus_connection_flush(connection)
        dbus_message_unref(message)
    }
}
