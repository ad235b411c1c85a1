internal import Glibc
internal import NIOCore
internal import NIOPosix

/// Listening sockets that hold one port on both 127.0.0.1 and ::1.
///
/// Browsers resolve `*.localhost` to both addresses, and Chromium tries ::1 first. Another program
/// on either address would receive the board's links, including their codes.
struct LoopbackSockets {
    let port: Int
    let channels: [any Channel]

    /// An address that could not be bound, and why.
    struct Failure: Error, CustomStringConvertible {
        let address: String
        let cause: any Error

        var errnoCode: CInt? { (cause as? IOError)?.errnoCode }

        var description: String {
            "\(address): \(errnoCode.map { String(cString: strerror($0)) } ?? "\(cause)")"
        }
    }

    /// Binds both addresses or neither; on a system without IPv6, only 127.0.0.1.
    ///
    /// - Parameter port: 0 lets the system choose.
    static func bind(_ bootstrap: ServerBootstrap, to port: Int) async throws(Failure) -> Self {
        // While a sysctl disables IPv6, ::1 does not exist. IP_FREEBIND holds its port anyway, so
        // that no other program gets it when IPv6 is enabled later.
        let bootstrap = bootstrap.serverChannelOption(
            .ipOption(NIOBSDSocket.Option(rawValue: IP_FREEBIND)), value: 1)
        var attempts = port == 0 ? Limits.boardPortAttempts : 1
        while true {
            do {
                return try await bindBoth(bootstrap, to: port)
            } catch {
                attempts -= 1
                guard attempts > 0, error.errnoCode == EADDRINUSE else { throw error }
            }
        }
    }

    private static func bindBoth(
        _ bootstrap: ServerBootstrap, to port: Int
    ) async throws(Failure) -> Self {
        let ipv4 = try await bind(bootstrap, host: "127.0.0.1", port: port)
        let port = ipv4.localAddress?.port ?? port
        do {
            let ipv6 = try await bind(bootstrap, host: "::1", port: port)
            return Self(port: port, channels: [ipv4, ipv6])
        } catch {
            if error.errnoCode == EAFNOSUPPORT { return Self(port: port, channels: [ipv4]) }
            try? await ipv4.close()
            throw error
        }
    }

    private static func bind(
        _ bootstrap: ServerBootstrap, host: String, port: Int
    ) async throws(Failure) -> any Channel {
        do {
            return try await bootstrap.bind(to: SocketAddress(ipAddress: host, port: port)).get()
        } catch {
            let address = host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)"
            throw Failure(address: address, cause: error)
        }
    }
}
