internal import Transport

/// Warnings about the network interfaces, for the log and the daemon's status.
enum InterfaceWarnings {
    /// Returns a warning about interfaces that exceed the transport's limit, or nil if none does.
    static func leftOut(_ interfaces: [String]) -> String? {
        guard !interfaces.isEmpty else { return nil }
        let shown = interfaces.prefix(NodeLimits.namedInterfaces).joined(separator: ", ")
        let rest = interfaces.count - NodeLimits.namedInterfaces
        return
            "this machine has more than \(TransportLimits.interfaces) network interfaces; "
            + "not used: " + shown + (rest > 0 ? " and \(rest) more" : "")
            + ". If colleagues are on one of them, select the interfaces with `bylined "
            + "--interface`"
    }

    /// Returns a warning about configured interfaces that are down, or nil if all are up.
    static func missing(_ interfaces: [String]) -> String? {
        guard !interfaces.isEmpty else { return nil }
        return
            """
            no interface \(interfaces.joined(separator: ", ")) is up, but bylined is configured \
            to use it; check `ip link`, or start bylined with a different --interface
            """
    }
}
