internal import AcceptPause
internal import Glibc
internal import Logging
internal import NIOCore
internal import NIOPosix

/// Accepts inbound connections, with one socket for all interfaces or one per configured interface.
/// Each socket is dual-stack if the machine has IPv6, and IPv4 otherwise.
final class Listener {
    private let links: Links
    private let logger: Logger
    /// Whether specific interfaces are configured.
    private let isLimited: Bool
    /// The listening sockets by interface index.
    private var channels: [UInt32: any Channel] = [:]
    private var port: UInt16?
    private var stopped = false

    private static let anyIPv6 = "::"
    private static let anyIPv4 = "0.0.0.0"
    /// The interface index that means all interfaces.
    private static let all: UInt32 = 0

    init(links: Links, isLimited: Bool, logger: Logger) {
        self.links = links
        self.isLimited = isLimited
        self.logger = logger
    }

    /// Listens on `port`, or on any free port if it is 0. Returns the bound port, or fails with a
    /// `TransportError`.
    ///
    /// If interfaces are configured, it first binds only the loopback, which always exists and is
    /// not exposed to a network. That reserves the port, and lets other daemons on this machine
    /// connect.
    func start(port: UInt16) -> EventLoopFuture<UInt16> {
        listen(on: isLimited ? if_nametoindex("lo") : Self.all, port: port).assumeIsolated()
            .map { bound in
                self.port = bound
                return bound
            }.nonisolated()
    }

    /// Listens on exactly these interfaces and the loopback. Does nothing unless interfaces are
    /// configured.
    func updateInterfaces(_ interfaces: [NetworkInterface]) {
        guard isLimited, !stopped, let port else { return }
        let wanted = Set(interfaces.map(\.index) + [if_nametoindex("lo")])
        for (index, channel) in channels where !wanted.contains(index) {
            channels[index] = nil
            channel.close(promise: nil)
        }
        for interface in interfaces where channels[interface.index] == nil {
            listen(on: interface.index, port: port).assumeIsolated().whenFailure { error in
                self.logger.warning("peers cannot reach this daemon on \(interface.name): \(error)")
            }
        }
    }

    /// Stops listening. Each future completes when its socket has closed.
    func stop() -> [EventLoopFuture<Void>] {
        stopped = true
        return channels.values.map { channel in
            channel.close(promise: nil)
            return channel.closeFuture
        }
    }

    private func listen(on interface: UInt32, port: UInt16) -> EventLoopFuture<UInt16> {
        bind(host: Self.anyIPv6, port: port, on: interface).assumeIsolated().flatMapError { error in
            guard Self.isIPv6Unavailable(error) else {
                return self.links.eventLoop.makeFailedFuture(error)
            }
            return self.bind(host: Self.anyIPv4, port: port, on: interface)
        }.flatMapThrowing { channel in
            guard !self.stopped,
                let bound = channel.localAddress?.port.flatMap(UInt16.init(exactly:))
            else {
                channel.close(promise: nil)
                throw TransportError.cannotListen(port: port, reason: "the transport was stopped")
            }
            self.channels[interface] = channel
            return bound
        }.flatMapErrorThrowing { error in
            throw error as? TransportError ?? .cannotListen(port: port, reason: "\(error)")
        }.nonisolated()
    }

    private func bind(
        host: String, port: UInt16, on interface: UInt32
    ) -> EventLoopFuture<any Channel> {
        let bound = NIOLoopBound(links, eventLoop: links.eventLoop)
        var bootstrap = ServerBootstrap(group: links.eventLoop, childGroup: links.eventLoop)
            .serverChannelOption(.backlog, value: TransportLimits.acceptBacklog)
            // Lets a restarted daemon rebind its port immediately.
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .serverChannelInitializer { [logger] channel in
                channel.eventLoop.makeCompletedFuture {
                    try AcceptPause.add(to: channel, logger: logger)
                }
            }
            .linkOptions()
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture { try bound.value.accept(channel) }
            }
        if interface != Self.all {
            // Bind by index: unlike an address, it restricts the interface on which a connection
            // arrives.
            bootstrap = bootstrap.serverChannelOption(
                ChannelOptions.Types.SocketOption(
                    level: .socket, name: .init(rawValue: SO_BINDTOIFINDEX)),
                value: SocketOptionValue(interface))
        }
        if host == Self.anyIPv6 {
            bootstrap = bootstrap.serverChannelOption(
                ChannelOptions.Types.SocketOption(level: .ipv6, name: .ipv6_v6only),
                value: 0)
        }
        // Construct the address directly, because a lookup fails while the machine has no address.
        do {
            return bootstrap.bind(to: try SocketAddress(ipAddress: host, port: Int(port)))
        } catch {
            return links.eventLoop.makeFailedFuture(error)
        }
    }

    private static func isIPv6Unavailable(_ error: any Error) -> Bool {
        guard let code = (error as? IOError)?.errnoCode else { return false }
        return [EAFNOSUPPORT, EADDRNOTAVAIL, EPROTONOSUPPORT].contains(code)
    }
}
