internal import NIOCore
internal import Synchronization

/// The open connections of one client, so that it can close all of them.
final class OpenConnections: Sendable {
    /// Nil after ``closeAll()``.
    private let channels = Mutex<[ObjectIdentifier: any Channel]?>([:])

    /// Tracks a connection until it closes. Returns false after ``closeAll()``.
    func add(_ channel: any Channel) -> Bool {
        let id = ObjectIdentifier(channel)
        let isAdded = channels.withLock { channels in
            channels?[id] = channel
            return channels != nil
        }
        channel.closeFuture.whenComplete { _ in self.channels.withLock { $0?[id] = nil } }
        return isAdded
    }

    /// Closes every connection, and refuses new ones.
    func closeAll() async {
        let open: [ObjectIdentifier: any Channel] = channels.withLock { $0.take() ?? [:] }
        for channel in open.values {
            // The only error is that the connection was closed already.
            try? await channel.close()
        }
    }
}
