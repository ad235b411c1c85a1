/// One of this machine's connections to a network, such as its Wi-Fi or a dock's cable.
public struct InterfaceReport: Hashable, Sendable, Codable {
    /// Changes with the interface's address and gateway, and whenever it has lost its carrier.
    public let fingerprint: String
    /// Whether it has an address at which colleagues may be reached.
    public let isUsable: Bool
    /// The network behind it; nil until its gateway has answered.
    public let network: NetworkID?

    public init(fingerprint: String, isUsable: Bool, network: NetworkID?) {
        self.fingerprint = fingerprint
        self.isUsable = isUsable
        self.network = network
    }
}
