/// A single-use link to the board, the daemon's web page: the response to `POST /v1/board/links`.
public struct BoardLink: Codable, Hashable, Sendable {
    /// The URL to open in a browser. Its fragment contains a single-use code.
    public let url: String
    /// When the code expires.
    public let expires: Timestamp

    /// Creates a link.
    public init(url: String, expires: Timestamp) {
        self.url = url
        self.expires = expires
    }
}

/// The board's address, or the reason why the board is unavailable.
public struct BoardStatus: Codable, Hashable, Sendable {
    /// The board's URL; nil if the board is unavailable.
    public let url: String?
    /// Why the board is unavailable, and how to fix that.
    public let message: String?

    /// Creates a board status.
    public init(url: String?, message: String? = nil) {
        self.url = url
        self.message = message
    }

    /// Writes every field, with `null` for a missing value.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(url, forKey: .url)
        try container.encode(message, forKey: .message)
    }
}
