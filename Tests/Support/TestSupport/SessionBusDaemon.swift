internal import Foundation

/// A private `dbus-daemon --session`, which ends with this value.
public final class SessionBusDaemon {
    /// Its runtime directory.
    public let directory = FileManager.default.temporaryDirectory.path + "/byline-bus-\(UUID())"
    private var daemon: Child?

    /// Creates a bus without starting it.
    public init() throws {
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true)
    }

    deinit {
        stop()
        try? FileManager.default.removeItem(atPath: directory)
    }

    /// The socket, at its default location in the runtime directory.
    public var socket: String { directory + "/bus" }
    /// Its D-Bus address.
    public var address: String { "unix:path=\(socket)" }

    /// Makes the notification service activatable, as KDE does: the bus holds calls back until a
    /// program takes the name. Returns the file that appears when activation begins.
    public func installActivation() throws -> String {
        let services = directory + "/dbus-1/services"
        let marker = directory + "/activated"
        try FileManager.default.createDirectory(atPath: services, withIntermediateDirectories: true)
        let name = "org.freedesktop.Notifications"
        try "[D-BUS Service]\nName=\(name)\nExec=/usr/bin/touch \(marker)\n"
            .write(toFile: "\(services)/\(name).service", atomically: true, encoding: .utf8)
        return marker
    }

    /// Starts the bus, and returns true once it accepts connections.
    public func start() async throws -> Bool {
        daemon = try Child([
            "env", "XDG_DATA_HOME=\(directory)", "dbus-daemon", "--session", "--nofork",
            "--nopidfile", "--nosyslog",
            "--address=\(address)",
        ])
        return await eventually { NotificationService.isBus(at: self.address) }
    }

    /// Kills it.
    public func stop() {
        daemon?.send(SIGKILL)
        daemon?.wait()
        daemon = nil
        try? FileManager.default.removeItem(atPath: socket)
    }
}
