internal import Glibc
internal import NIOCore
internal import NIOPosix

/// The socket options of every link. Small messages are sent without delay, and a link whose peer
/// has vanished closes when data, or a keepalive probe, stays unanswered.
private let options: [(option: ChannelOptions.Types.SocketOption, value: CInt)] = [
    (.init(level: .socket, name: .so_keepalive), 1),
    (.init(level: .tcp, name: .tcp_nodelay), 1),
    (.init(level: .tcp, name: .init(rawValue: TCP_KEEPIDLE)), TransportLimits.keepAliveIdleSeconds),
    (
        .init(level: .tcp, name: .init(rawValue: TCP_KEEPINTVL)),
        TransportLimits.keepAliveIntervalSeconds
    ),
    (
        .init(level: .tcp, name: .init(rawValue: TCP_USER_TIMEOUT)),
        TransportLimits.tcpUserTimeoutMilliseconds
    ),
]

extension ClientBootstrap {
    func linkOptions() -> ClientBootstrap {
        options.reduce(self) { $0.channelOption($1.option, value: SocketOptionValue($1.value)) }
    }
}

extension ServerBootstrap {
    func linkOptions() -> ServerBootstrap {
        options.reduce(self) {
            $0.childChannelOption($1.option, value: SocketOptionValue($1.value))
        }
    }
}
