import TestSupport

/// A LAN of network namespaces: hosts on one bridge, isolated from the machine's own network.
final class LAN {
    private let bridge: NamespacedThread
    private(set) var hosts: [LANHost] = []

    /// The reason why this machine cannot create a LAN, or nil if it can.
    static let obstacle: String? = {
        if let obstacle = NamespacedThread.obstacle { return obstacle }
        for tool in ["ip", "setpriv", "dbus-daemon", "avahi-daemon", "avahi-browse"] {
            let isThere = (try? Command.run("sh", "-c", "command -v \(tool)")) != nil
            guard isThere else { return "\(tool) is not installed" }
        }
        return nil
    }()

    private init(hosts count: Int) throws {
        bridge = try NamespacedThread()
        try bridge.run {
            try Command.run(
                "ip", "link", "add", "br0", "type", "bridge", "mcast_snooping", "0")
            try Command.run("ip", "link", "set", "br0", "up")
        }
        for number in 1...count {
            let host = try LANHost(number: number)
            hosts.append(host)
            try bridge.run {
                let port = "port\(number)"
                try Command.run(
                    "ip", "link", "add", port, "type", "veth", "peer", "name", "eth0", "netns",
                    "\(host.thread.id)")
                try Command.run("ip", "link", "set", port, "master", "br0", "up")
            }
            try host.bringUp()
        }
    }

    /// Creates a LAN, runs `body`, and always tears the LAN down.
    static func with(hosts count: Int, _ body: ([LANHost]) async throws -> Void) async throws {
        let lan = try LAN(hosts: count)
        defer {
            for host in lan.hosts { host.close() }
            lan.bridge.end()
        }
        try await body(lan.hosts)
    }
}
