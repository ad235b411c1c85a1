/// The body of `POST /v1/invites`.
public struct InviteRequest: Codable, Hashable, Sendable {
    /// Seconds until the code expires; nil for the daemon's default of seven days.
    public let expiresSeconds: UInt64?
    /// How many may join with it; nil for one.
    public let uses: Int?
    /// What they may do, `editor` or `admin`; nil for `editor`.
    public let role: String?

    /// A request for a code.
    public init(expiresSeconds: UInt64? = nil, uses: Int? = nil, role: String? = nil) {
        self.expiresSeconds = expiresSeconds
        self.uses = uses
        self.role = role
    }
}

/// A code with which others join.
public struct Invitation: Codable, Hashable, Sendable {
    /// What to give to `byline join`.
    public let code: String
    /// From when on it is void.
    public let expires: Timestamp

    /// An invitation.
    public init(code: String, expires: Timestamp) {
        self.code = code
        self.expires = expires
    }
}

/// An invite that still lets somebody in. Its code is known to whoever was given it.
public struct OpenInvite: Codable, Hashable, Sendable {
    /// The invite's id, in lower-case hex.
    public let invite: String
    /// Who made it.
    public let by: Holder
    /// What the newcomer may do: `admin` or `editor`.
    public let role: String
    /// How many more may join with it.
    public let usesLeft: Int
    /// From when on it is void.
    public let expires: Timestamp

    /// An open invite.
    public init(invite: String, by: Holder, role: String, usesLeft: Int, expires: Timestamp) {
        self.invite = invite
        self.by = by
        self.role = role
        self.usesLeft = usesLeft
        self.expires = expires
    }
}

/// The body of `POST /v1/invites/withdraw`.
public struct WithdrawRequest: Codable, Hashable, Sendable {
    /// The invite's id, or its first digits.
    public let invite: String
}

extension DaemonClient {
    /// `POST /v1/invites`: a code with which others join.
    public func invite(
        _ request: InviteRequest = InviteRequest()
    ) async throws(ClientError) -> Invitation {
        try await ask("/v1/invites", request)
    }

    /// `GET /v1/invites`: the invites that still let somebody in.
    public func invites() async throws(ClientError) -> [OpenInvite] {
        try await ask("/v1/invites")
    }

    /// `POST /v1/invites/withdraw`: takes an invite back, by its id or the id's first digits; gives
    /// those that are left.
    public func withdraw(invite: String) async throws(ClientError) -> [OpenInvite] {
        try await ask("/v1/invites/withdraw", WithdrawRequest(invite: invite))
    }
}
