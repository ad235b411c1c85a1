internal import Crypto
public import NIOCore
public import Transport
public import Wire

extension NodeActor {
    /// Returns a transport that delivers its events to this node. The caller starts it.
    public nonisolated func makeTransport(
        port: UInt16, identity: Wire.Identity, interfaces: [String], linksOn linkLoop: any EventLoop
    ) throws -> NetworkTransport {
        try NetworkTransport(
            configuration: TransportConfiguration(
                identity: try Curve25519.Signing.PrivateKey(rawRepresentation: identity.seed),
                port: port, interfaces: interfaces),
            eventLoop: eventLoop, linksOn: linkLoop, logger: logger
        ) { event in
            self.assumeIsolated { $0.handle(event) }
        }
    }
}
