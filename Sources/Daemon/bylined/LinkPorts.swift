internal import Transport

/// The TCP ports that a daemon tries for its links.
struct LinkPorts {
    /// The setting `port`.
    let configured: UInt16?

    /// The ports that Byline's firewall profiles open, in order of preference.
    private static let standard =
        [TransportConfiguration.usualPort] + TransportConfiguration.furtherPorts

    /// Describes the default for the help and `byline config`.
    static let defaultDescription = "the first free one of \(names), otherwise any free port"

    private static let names =
        "\(TransportConfiguration.usualPort) and \(TransportConfiguration.furtherPorts.lowerBound)"
        + " to \(TransportConfiguration.furtherPorts.upperBound)"

    /// Calls `listen` with each port until it succeeds. Port 0 stands for any free port.
    func first<Listener>(_ listen: (UInt16) async throws -> Listener) async throws -> Listener {
        if let configured { return try await listen(configured) }
        for port in Self.standard {
            do {
                return try await listen(port)
            } catch TransportError.cannotListen {
                continue
            }
        }
        return try await listen(0)
    }

    /// Returns a warning if the daemon had to take a port that firewalls do not expect.
    func warning(listeningOn port: UInt16) -> String? {
        guard configured == nil, !Self.standard.contains(port) else { return nil }
        return """
            this daemon listens on TCP port \(port), because \(Self.names) were in use, so a \
            firewall may keep colleagues from syncing with it. Free one of those ports and restart \
            the daemon, or choose a port with the setting `port` and open it in the firewall
            """
    }
}
