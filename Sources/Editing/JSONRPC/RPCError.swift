/// An error object of JSON-RPC 2.0 (section 5.1).
public struct RPCError: Error, Encodable, Sendable {
    /// The kind of error.
    public let code: Int
    /// What is wrong, and what to do about it.
    public let message: String
    private let data: Details?

    private struct Details: Encodable {
        let value: any Encodable & Sendable

        func encode(to encoder: any Encoder) throws { try value.encode(to: encoder) }
    }

    /// Creates an error, with `data` for the client's program.
    public init(code: Int, _ message: String, data: (any Encodable & Sendable)? = nil) {
        self.code = code
        self.message = message
        self.data = data.map(Details.init)
    }

    /// The message is not JSON, or its frame is damaged.
    public static func parse(_ message: String) -> Self { Self(code: -32_700, message) }

    /// The message is not a valid request, or is not allowed at this point.
    public static func invalidRequest(_ message: String) -> Self { Self(code: -32_600, message) }

    /// The server has no such method.
    public static func unknownMethod(_ method: String) -> Self {
        Self(code: -32_601, "byline has no method \(method.prefix(64))")
    }

    /// The parameters are missing or wrong.
    public static func invalidParameters(_ message: String) -> Self { Self(code: -32_602, message) }
}
