/// The body of every answer that is an error: a problem document (RFC 9457).
public struct APIError: StatusReply, Error {
    /// A word for programs, such as `badArticle`; see ``Code`` for those known.
    public let error: Code
    /// The thing, the cause or limit, and what to do next, in words.
    public let message: String

    /// The field of the request that is wrong, if it is one.
    public let field: String?

    private enum CodingKeys: String, CodingKey {
        case error, status, detail, message, field
    }

    /// A word for programs.
    public typealias Code = Word<APIError>

    /// An error.
    public init(_ error: Code, _ message: String, field: String? = nil) {
        self.error = error
        self.message = message
        self.field = field
    }

    /// Reads a problem document of a daemon's.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        error = try container.decode(Code.self, forKey: .error)
        message = try container.decode(String.self, forKey: .detail)
        field = try container.decodeIfPresent(String.self, forKey: .field)
    }

    /// Writes it with its status. The message is in both `detail` and `message`.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(error, forKey: .error)
        try container.encode(status, forKey: .status)
        try container.encode(message, forKey: .detail)
        try container.encode(message, forKey: .message)
        try container.encodeIfPresent(field, forKey: .field)
    }

    /// One status an error.
    public var status: Int {
        switch error {
        case .unauthorized: 401
        case .forbidden: 403
        case .free, .noSession, .noEditor, .noDesk, .noInvite, .noRoute: 404
        case .wrongMethod: 405
        case .tooLarge: 413
        case .notJSON: 415
        case .misdirected: 421
        case .limit: 429
        case .internal: 500
        case .unavailable: 503
        default: 400
        }
    }
}

extension APIError.Code {
    /// The request's body or a field of it is wrong.
    public static var badRequest: Self { named() }
    /// The article id is not one.
    public static var badArticle: Self { named() }
    /// The request shows no token, or one that is not good.
    public static var unauthorized: Self { named() }
    /// A web page or another user asks.
    public static var forbidden: Self { named() }
    /// Nobody holds the article that was asked for.
    public static var free: Self { named() }
    /// The session that was named is not open.
    public static var noSession: Self { named() }
    /// Nobody of that name is known.
    public static var noEditor: Self { named() }
    /// No article of that desk is known.
    public static var noDesk: Self { named() }
    /// No open invite has that id, or several begin with it.
    public static var noInvite: Self { named() }
    /// There is no such route.
    public static var noRoute: Self { named() }
    /// The route knows other methods only.
    public static var wrongMethod: Self { named() }
    /// The body is longer than the daemon takes.
    public static var tooLarge: Self { named() }
    /// The request's body is not said to be JSON.
    public static var notJSON: Self { named() }
    /// The request was meant for another host.
    public static var misdirected: Self { named() }
    /// The daemon has as many of something as it may.
    public static var limit: Self { named() }
    /// The daemon failed; its log says more.
    public static var `internal`: Self { named() }
    /// The daemon is stopping, or not yet ready.
    public static var unavailable: Self { named() }
}
