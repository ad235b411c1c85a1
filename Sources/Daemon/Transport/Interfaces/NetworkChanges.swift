internal import Glibc
internal import NIOCore
internal import NIOPosix

/// Receives the kernel's notifications of interface, address and route changes (rtnetlink(7)). It
/// does not parse them: the caller rescans the interfaces.
final class NetworkChanges: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let changed: () -> Void

    private init(_ changed: @escaping () -> Void) { self.changed = changed }

    /// Listens on `eventLoop`, and calls `changed` there for every notification. The channel closes
    /// if the socket buffer overflows and the kernel drops notifications.
    static func listen(
        on eventLoop: any EventLoop, _ changed: @escaping () -> Void
    ) throws(TransportError) -> EventLoopFuture<any Channel> {
        let type = CInt(SOCK_RAW.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue)
        let descriptor = try Descriptor(socket(AF_NETLINK, type, 0), from: "socket(AF_NETLINK)")
        // struct sockaddr_nl: family, padding, port, and the groups RTMGRP_LINK,
        // RTMGRP_IPV4_IFADDR, RTMGRP_IPV4_ROUTE and RTMGRP_IPV6_IFADDR (linux/rtnetlink.h).
        let address = (UInt16(AF_NETLINK), UInt16(0), UInt32(0), UInt32(0x1 | 0x10 | 0x40 | 0x100))
        let bound = withUnsafeBytes(of: address) { bytes in
            bytes.withMemoryRebound(to: sockaddr.self) { address in
                bind(descriptor.number, address.baseAddress, socklen_t(bytes.count))
            }
        }
        guard bound == 0 else { throw .systemCall("bind(AF_NETLINK)", errorCode: errno) }
        let handler = NIOLoopBound(NetworkChanges(changed), eventLoop: eventLoop)
        let number = descriptor.release()
        let channel = NIOPipeBootstrap(group: eventLoop)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(handler.value)
                }
            }
            .takingOwnershipOfDescriptor(input: number)
        channel.whenFailure { _ in close(number) }
        return channel
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) { changed() }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}
