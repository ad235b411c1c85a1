/// The body of `POST /v1/devices`.
public struct DeviceRequest: Codable, Hashable, Sendable {
    /// The other machine: its name, its editor's, or its member's key or the beginning of it.
    public let member: String
    /// Whether the machine is this editor's, too; false takes that back, and nil is yes.
    public let own: Bool?

    /// Creates a request.
    public init(member: String, own: Bool = true) { (self.member, self.own) = (member, own) }
}

extension DaemonClient {
    /// `GET /v1/devices`: the other machines that are, or are said to be, the same editor's.
    public func devices() async throws(ClientError) -> [Device] {
        try await ask("/v1/devices")
    }

    /// `POST /v1/devices`: says of another machine that it is the same editor's, or no more;
    /// gives all of them.
    @discardableResult
    public func vouch(for member: String, own: Bool = true) async throws(ClientError) -> [Device] {
        try await ask("/v1/devices", DeviceRequest(member: member, own: own))
    }
}
