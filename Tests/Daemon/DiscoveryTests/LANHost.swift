import Foundation
import TestSupport

@testable import Discovery

/// One host of a `LAN`. It has `eth0` with 10.88.0.N and a link-local IPv6 address, its own `/run`,
/// and the programs that the test starts on it.
final class LANHost {
    let thread: NamespacedThread
    let number: Int
    private var daemons: [String: Child] = [:]
    private var nodes: [LANNode] = []

    init(number: Int) throws {
        self.number = number
        thread = try NamespacedThread()
    }

    var address: String { "10.88.0.\(number)" }

    func bringUp() throws {
        try thread.run {
            // Otherwise IPv6 waits a second or two before it can be used.
            try Command.run(
                "sh", "-c", "echo 0 > /proc/sys/net/ipv6/conf/eth0/accept_dad")
            try Command.run("hostname", "host\(number)")
            try Command.run("ip", "link", "set", "lo", "up")
            try Command.run("ip", "address", "add", "\(address)/24", "dev", "eth0")
            try Command.run("ip", "link", "set", "eth0", "up")
            try Command.run("ip", "route", "add", "224.0.0.0/4", "dev", "eth0")
        }
    }

    /// Starts discovery on this host.
    func node(
        _ mode: DiscoveryMode, member: String, interfaces: [String] = [], run: UInt32? = nil
    ) throws -> LANNode {
        let node = LANNode(mode, member: member, interfaces: interfaces, run: run)
        nodes.append(node)
        try thread.run { node.discovery.start() }
        return node
    }

    func startBus() async throws {
        try thread.run {
            try Command.run("mkdir", "-p", "/run/dbus")
            try Command.run("rm", "-f", "/run/dbus/system_bus_socket")
        }
        try start("dbus-daemon", ["dbus-daemon", "--system", "--nofork", "--nopidfile"])
        try await eventually("the system bus listens") {
            try run("test", "-S", "/run/dbus/system_bus_socket")
        }
    }

    func startAvahi(configuration: String? = nil) async throws {
        var flags = ["--no-chroot", "--no-drop-root", "--no-rlimits"]
        if let configuration {
            try run("sh", "-c", "printf %s \"$0\" > /run/avahi.conf", configuration)
            flags += ["--file", "/run/avahi.conf"]
        }
        try start("avahi-daemon", ["avahi-daemon"] + flags)
        try await eventually("avahi-daemon answers") {
            try run("avahi-browse", "--terminate", "_nothing._tcp")
        }
    }

    /// Starts a program that runs until `kill` is called with `name`, or until this host ends.
    func start(_ name: String, _ words: [String]) throws {
        daemons[name] = try thread.run { try Child(["setpriv", "--pdeathsig", "KILL"] + words) }
    }

    /// Kills a program without letting it send a goodbye.
    func kill(_ name: String) {
        guard let daemon = daemons.removeValue(forKey: name) else { return }
        daemon.send(SIGKILL)
        daemon.wait()
    }

    /// Runs a program on this host and returns its output.
    @discardableResult
    func run(_ words: String...) throws -> String {
        try thread.run { try Command.run(words) }
    }

    /// The lines with which `avahi-browse` describes resolved services.
    func browse() -> [String] {
        let text = try? run("avahi-browse", "--resolve", "--parsable", "--terminate", serviceType)
        return (text ?? "").split(separator: "\n").map(String.init).filter { $0.hasPrefix("=") }
    }

    func close() {
        for node in nodes { node.discovery.stop() }
        for name in daemons.keys { kill(name) }
        thread.end()
    }
}
