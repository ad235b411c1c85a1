internal import Glibc
package import NIOCore

/// The credentials of a Unix socket's peer: `struct ucred` of unix(7), which Glibc's module map
/// omits.
package struct PeerCredentials: Sendable {
    private let process: pid_t
    /// The user who connected, or who was listening when this end connected.
    package let user: UInt32
    private let group: gid_t

    /// Gets the credentials from the kernel, so the peer cannot forge them.
    package static func of(_ channel: any Channel) -> EventLoopFuture<PeerCredentials> {
        guard let options = channel as? any SocketOptionProvider else {
            return channel.eventLoop.makeFailedFuture(ChannelError.operationUnsupported)
        }
        return options.unsafeGetSocketOption(
            level: .socket, name: NIOBSDSocket.Option(rawValue: SO_PEERCRED))
    }
}
