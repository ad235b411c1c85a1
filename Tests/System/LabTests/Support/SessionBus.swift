import Foundation
import TestSupport

/// A D-Bus session bus at a login's usual path on a host, with a notification service.
final class SessionBus {
    private let bus: Child
    private let desktop: NotificationService

    init(_ host: Host) async throws {
        let log = host.directory.appendingPathComponent("bus.log")
        let socket = "/run/user/bus"
        // The daemon may run as another user than the tests.
        let settings = host.directory.appendingPathComponent("bus.conf")
        try """
        <busconfig><include>/usr/share/dbus-1/session.conf</include>
        <policy context="default"><allow user="*"/></policy></busconfig>
        """.write(to: settings, atomically: true, encoding: .utf8)
        bus = try Command.start(
            [
                "scripts/lab", "exec", "\(host.number)", "dbus-daemon",
                "--config-file=\(settings.path)", "--nofork",
                "--nopidfile", "--nosyslog", "--address=unix:path=\(socket)",
            ], lab: host.lab.name, output: log, errors: log)
        // The host has a private /run, which is reachable through its processes in /proc.
        let holder = try Command.text(of: host.directory.appendingPathComponent("holder"))
        let process = holder.trimmingCharacters(in: .whitespacesAndNewlines)
        let address = "unix:path=/proc/\(process)/root\(socket)"
        try await eventually("the bus is there", within: .seconds(5)) {
            NotificationService.isBus(at: address)
        }
        desktop = NotificationService(
            at: address, capabilities: ["body", "body-markup", "actions"])
        let desktop = desktop
        try await eventually("the desktop is on the bus", within: .seconds(5)) { desktop.isReady }
    }

    /// The summary and body of each notification.
    var shown: [[String]] { desktop.shown.map { [$0.summary, $0.body] } }

    /// The bodies of those that are still on the screen.
    var open: [String] { desktop.open.map(\.body) }

    /// The keys and labels of the last notification that had buttons.
    var buttons: [String] { desktop.offeredButtons }

    func press(_ key: String) { desktop.press(key) }

    func end() {
        desktop.stop()
        bus.send(SIGTERM)
        bus.wait()
    }
}
