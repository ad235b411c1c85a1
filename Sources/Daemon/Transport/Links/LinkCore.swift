internal import Logging
internal import NIOCore

/// Composes the listener, the dialler and the links. Confined to the links' event loop.
final class LinkCore {
    let links: Links
    let dialler: Dialler

    let listener: Listener
    private let configuration: TransportConfiguration

    /// Creates the links, the dialler and the listener, or throws if the configured key cannot be
    /// used.
    init(
        configuration: TransportConfiguration, eventLoop: any EventLoop, sink: EventSink,
        logger: Logger
    ) throws(TransportError) {
        self.configuration = configuration
        links = Links(
            eventLoop: eventLoop, identity: try TLSIdentity(key: configuration.identity),
            sink: sink, logger: logger)
        dialler = Dialler(links: links)
        listener = Listener(
            links: links, isLimited: !configuration.interfaces.isEmpty, logger: logger)
    }

    /// Starts listening. Returns the bound TCP port, or fails with a `TransportError`.
    func listen() -> EventLoopFuture<UInt16> { listener.start(port: configuration.port) }

    func openDoor(_ admit: @escaping (PairingLink) -> Void) {
        // Ignore the error: the same key has already produced the links' TLS contexts.
        let identity = try? TLSIdentity(
            key: configuration.identity,
            protocols: [TLSIdentity.applicationProtocol, TLSIdentity.pairingProtocol])
        links.door = identity.map { ($0.server, admit) }
    }

    /// Closes all sockets. The future completes when they have closed.
    func stop() -> EventLoopFuture<Void> {
        let closing = listener.stop() + dialler.stop() + links.closeAll()
        return .andAllComplete(closing, on: links.eventLoop)
    }
}
