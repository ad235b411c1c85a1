import Foundation
import TestSupport

/// A real `dbus-daemon --session` of a test's own; it ends with this value.
final class SessionBusDaemon {
    let directory = FileManager.default.temporaryDirectory.path + "/byline-bus-\(UUID())"
    private var daemon: Child?

    init() throws {
        try FileManager.default.createDirectory(
            atPath: directory, withIntermediateDirectories: true)
    }

    deinit {
        stop()
        try? FileManager.default.removeItem(atPath: directory)
    }

    /// The socket is where a login has it, in its runtime directory.
    var socket: String { directory + "/bus" }
    var address: String { "unix:path=\(socket)" }

    /// Makes the notification service activatable, as KDE does: the bus holds calls back until a
    /// program takes the name. Returns the file that appears when activation begins.
    func installActivation() throws -> String {
        let (services, marker) = (directory + "/dbus-1/services", directory + "/activated")
        try FileManager.default.createDirectory(atPath: services, withIntermediateDirectories: true)
        let name = "org.freedesktop.Notifications"
        try "[D-BUS Service]\nName=\(name)\nExec=/usr/bin/touch \(marker)\n"
            .write(toFile: "\(services)/\(name).service", atomically: true, encoding: .utf8)
        return marker
    }

    func start() async throws -> Bool {
        daemon = try Child([
            "env", "XDG_DATA_HOME=\(directory)", "dbus-daemon", "--session", "--nofork",
            "--nopidfile", "--nosyslog",
            "--address=\(address)",
        ])
        return await eventually { NotificationService.isBus(at: self.address) }
    }

    func stop() {
        daemon?.send(SIGKILL)
        daemon?.wait()
        daemon = nil
        try? FileManager.default.removeItem(atPath: socket)
    }
}
