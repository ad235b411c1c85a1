internal import BylineClient
internal import LocalAPI
internal import Synchronization

/// Counts connections and failed sign-ins by address, so that no client can shut out the others.
final class ClientLimits: Sendable {
    private let connections = Mutex<[String?: Int]>([:])
    private let failures = Mutex((counts: [String: Int](), since: ContinuousClock.now))

    /// Counts a connection, which must be closed here too, or returns false at a limit.
    ///
    /// - Parameter client: nil for a reverse proxy, which limits its own clients.
    func open(from client: String?) -> Bool {
        connections.withLock { open in
            guard open.values.reduce(0, +) < SeatLimits.connections,
                client == nil || open[client] ?? 0 < SeatLimits.connectionsPerClient
            else { return false }
            open[client, default: 0] += 1
            return true
        }
    }

    func close(from client: String?) {
        connections.withLock { $0[client] = $0[client].flatMap { $0 > 1 ? $0 - 1 : nil } }
    }

    /// Runs a sign-in, which returns nil if it fails, unless the client has failed too often.
    func signIn(
        from client: String, at now: ContinuousClock.Instant = .now,
        _ attempt: () throws -> String?
    ) throws -> String? {
        let count = failures.withLock { failures in
            if now - failures.since >= SeatLimits.signInPeriod { failures = ([:], now) }
            return failures.counts[client] ?? 0
        }
        guard count < SeatLimits.failedSignIns else {
            throw APIError(.limit) {
                $0.t(
                    "{number} sign-ins from this address have failed; try again in a minute.",
                    ["number": "\(count)"])
            }
        }
        if let token = try attempt() { return token }
        failures.withLock { failures in
            guard count > 0 || failures.counts.count < SeatLimits.countedClients else { return }
            failures.counts[client] = count + 1
        }
        return nil
    }
}
