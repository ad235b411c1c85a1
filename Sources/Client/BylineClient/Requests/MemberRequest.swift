/// A request to change a membership: the body of `POST /v1/members/VERB`. Each verb uses only its
/// own fields.
public struct MemberRequest: Codable, Hashable, Sendable {
    /// The operation, which is the last segment of the path.
    public enum Verb: String, Sendable {
        /// Makes a member an admin.
        case promote
        /// Removes a member permanently.
        case remove
        /// Revokes a member's key, and returns an invite code with which its editor rejoins under a
        /// new key.
        case rekey
        /// Makes a member an admin with the newsroom's recovery code.
        case recover
        /// Leaves the newsroom permanently.
        case leave
        /// Changes the editor's or the device's name.
        case rename
    }

    /// The member: its editor's name, its device name, or its key or a prefix of that key. For
    /// `recover`, nil means the local member.
    public var member: String?
    /// The newsroom's recovery code, which its founder keeps on paper.
    public var code: String?
    /// The editor's new name; nil to keep it.
    public var editor: String?
    /// The machine's new name; nil to keep it.
    public var device: String?
    /// The reason, which every member can see.
    public var reason: String?
    /// Whether the caller has seen the consequences and confirms the change.
    public var confirmed: Bool?

    /// Creates a request whose fields `fill` sets.
    public init(fill: (inout MemberRequest) -> Void = { _ in }) { fill(&self) }
}

extension DaemonClient {
    /// Changes a membership (`POST /v1/members/VERB`). Without `confirmed`, the response only
    /// describes the consequences.
    public func change(
        _ verb: MemberRequest.Verb, _ request: MemberRequest
    ) async throws(ClientError) -> MemberAnswer {
        try await fetch("/v1/members/\(verb.rawValue)", request)
    }
}
