public import BylineClient

/// Constructors for errors. Each message gives the subject, the cause or limit, and the next step.
extension APIError {
    /// The request body or one of its fields is invalid.
    public static func badRequest(_ message: String, field: String? = nil) -> Self {
        Self(.badRequest, message, field: field)
    }

    /// The caller may not make this request.
    public static func forbidden(_ message: String) -> Self { Self(.forbidden, message) }

    /// The daemon has reached a resource limit.
    public static func limit(_ message: String) -> Self { Self(.limit, message) }

    /// The daemon failed.
    public static func `internal`(_ message: String) -> Self { Self(.internal, message) }

    /// The daemon is stopping or not yet ready.
    public static func unavailable(_ message: String) -> Self { Self(.unavailable, message) }

    /// The request names a session that is not open.
    public static func noSession(_ session: String) -> Self {
        Self(
            .noSession,
            "the session \(session) is not open; open it with POST /v1/sessions, and keep that "
                + "response open")
    }

    /// The article has neither a holder nor a pending claim.
    public static func free(_ article: String) -> Self {
        let path = "/v1/locks/\(PathSegment.encode(article))/claim"
        return Self(.free, "nobody holds \"\(article)\"; claim it with POST \(path)")
    }
}

extension ArticleName {
    static func read(_ text: String) throws(APIError) -> String {
        do {
            return try normalized(text)
        } catch {
            throw APIError(.badArticle, error.description)
        }
    }
}
