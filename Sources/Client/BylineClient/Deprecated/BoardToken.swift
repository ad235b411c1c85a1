/// The body of `POST /v1/board/token`.
@available(*, deprecated, message: "only pages in a browser redeem a code")
public struct BoardTokenRequest: Codable, Hashable, Sendable {
    /// The code of a ``BoardLink``.
    public let code: String

    /// Creates a value from its fields.
    public init(code: String) {
        self.code = code
    }
}

/// The response to `POST /v1/board/token`.
@available(*, deprecated, message: "only pages in a browser use a token")
public struct BoardToken: Codable, Hashable, Sendable {
    /// The token for the header `Authorization: Bearer TOKEN`.
    public let token: String

    /// Creates a value from its fields.
    public init(token: String) {
        self.token = token
    }
}
