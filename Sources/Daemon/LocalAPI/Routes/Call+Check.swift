public import BylineClient

extension Call {
    /// What a check reads. A permit's other fields may have any type, as when a form posts them.
    private struct Check: Decodable {
        let claim: String?
        let token: UInt64?
        let revision: String?
    }

    /// The fields that a check reads, and the other fields of a permit, which a CMS may forward.
    private static let checkFields: Set = [
        "claim", "revision", "token", "agent", "form", "sequence", "session", "signal",
    ]

    /// Decodes the body of a check. It refuses whatever it would ignore, because a misplaced
    /// revision would permit an outdated save.
    public func checkRequest() throws(APIError) -> LockRequest {
        let advice = "send `claim`, `token` and `revision` as fields of the JSON body"
        guard request.query.isEmpty else { throw .badRequest("a check takes no query; \(advice)") }
        let check = try decode(Check.self)
        let given = try decode([String: JSONValue].self).filter { $0.value != .null }
        guard let unknown = Set(given.keys).subtracting(Self.checkFields).min() else {
            return LockRequest {
                $0.claim = check.claim
                $0.token = check.token
                $0.revision = check.revision
            }
        }
        let field = String(unknown.prefix(64))
        throw .badRequest("a check has no field \"\(field)\"; \(advice)", field: field)
    }
}
