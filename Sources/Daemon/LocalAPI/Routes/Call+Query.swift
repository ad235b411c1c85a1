public import BylineClient

/// Parsing of the URL's query (RFC 3986, section 3.4): `name=value` pairs that are percent-encoded
/// like paths. Unknown names are rejected, because a misspelled filter would otherwise return more
/// than was requested.
///
/// Libraries write a blank as `+`, but a query that is typed by hand may have a bare `+` for a
/// plus. A query with one therefore has two readings, and its filters match either. Times and
/// cursors have one.
extension Call {
    /// The parameters of an event stream.
    public struct EventQuery: Sendable {
        /// The readings of the filter that selects the events.
        public let filters: [EventFilter]
        /// The id of the event to resume after, from the query or else from the `Last-Event-ID`
        /// header that a browser's `EventSource` sends; nil for a new stream.
        public let after: String?
        /// The sessions for which this stream counts as a connection.
        public let sessions: [String]
        /// Whether the reader asks for a heartbeat every second. It does so with `heartbeat=1` in
        /// `Accept`.
        public let wantsHeartbeat: Bool
    }

    private typealias Fields = [String: String]

    private static let filterNames: Set = ["article", "editor", "desk", "type"]

    /// Returns the readings of the query of `GET /v1/history`.
    public func historyQueries() throws(APIError) -> [HistoryQuery] {
        try readings(
            of: ["article", "editor", "desk", "at", "since", "until", "limit", "evidence", "page"],
            historyQuery)
    }

    private func historyQuery(_ fields: Fields) throws(APIError) -> HistoryQuery {
        var query = HistoryQuery()
        query.page = fields["page"]
        query.article = try fields["article"].map(ArticleName.read)
        query.editor = try name("editor", in: fields)
        query.desk = try name("desk", in: fields)
        query.at = try time("at", in: fields)
        query.since = try time("since", in: fields)
        query.until = try time("until", in: fields)
        if let text = fields["limit"] {
            guard let limit = Int(text), limit > 0 else {
                throw .badRequest("the query's limit must be a whole number above 0")
            }
            query.limit = limit
        }
        query.evidence = try flag("evidence", in: fields)
        return query
    }

    /// Parses the query of `GET /v1/events`.
    public func eventQuery() throws(APIError) -> EventQuery {
        let known: Set = ["article", "desk", "type", "after", "sessions"]
        let fields = try fields(known)
        return EventQuery(
            filters: try readings(of: known, eventFilter),
            after: fields["after"] ?? request.field("last-event-id"),
            sessions: (fields["sessions"] ?? "").split(separator: ",").map(String.init),
            wantsHeartbeat: (request.field("accept") ?? "").split(whereSeparator: ";, ".contains)
                .contains("heartbeat=1"))
    }

    /// Returns the readings of a query that may name a prefix of action types.
    public func actionFilters() throws(APIError) -> [EventFilter] {
        try readings(of: ["type"], eventFilter)
    }

    /// Returns the readings of the requested desk, none for all desks, and whether only this
    /// member's locks are wanted.
    public func locksQuery() throws(APIError) -> (desks: [String], isMine: Bool) {
        let known: Set = ["desk", "mine"]
        return (
            try readings(of: known, eventFilter).compactMap(\.desk),
            try flag("mine", in: fields(known))
        )
    }

    /// Returns the readings of a query that may name a desk and an editor.
    public func presenceQuery() throws(APIError) -> (desks: [String], editors: [String]) {
        let all = try readings(of: ["desk", "editor"]) { fields throws(APIError) in
            [try name("desk", in: fields), try name("editor", in: fields)]
        }
        return (all.compactMap { $0[0] }, all.compactMap { $0[1] })
    }

    private func eventFilter(_ fields: Fields) throws(APIError) -> EventFilter {
        EventFilter(
            article: try fields["article"].map(ArticleName.read),
            desk: try name("desk", in: fields), type: try name("type", in: fields))
    }

    /// Returns the query as written, and with each bare `+` in a filter as a blank if that is
    /// another valid query.
    private func readings<Value>(
        of known: Set<String>, _ parse: (Fields) throws(APIError) -> Value
    ) throws(APIError) -> [Value] {
        let literal = try fields(known)
        let spaced = try fields(known, plusIsBlank: true)
        let first = try parse(literal)
        guard spaced != literal, let second = try? parse(spaced) else { return [first] }
        return [first, second]
    }

    private func name(
        _ name: String, in fields: Fields
    ) throws(APIError) -> String? {
        guard let text = fields[name] else { return nil }
        guard !text.isEmpty else {
            throw .badRequest("the query's \(name) is empty; name one, or leave it out")
        }
        return text.normalFormC
    }

    private func flag(_ name: String, in fields: Fields) throws(APIError) -> Bool {
        guard let value = Bool(fields[name] ?? "false") else {
            throw .badRequest("the query's \(name) must be true or false")
        }
        return value
    }

    private func time(
        _ name: String, in fields: Fields
    ) throws(APIError) -> Timestamp? {
        guard let text = fields[name] else { return nil }
        guard let time = Timestamp(text) else {
            throw .badRequest(
                "the query's \(name) is not an RFC 3339 time: \"\(text.prefix(64))\"; write one "
                    + "like 2025-11-23T14:03:07Z")
        }
        return time
    }

    private func fields(_ known: Set<String>, plusIsBlank: Bool = false) throws(APIError) -> Fields
    {
        var fields: Fields = [:]
        let names = known.sorted().joined(separator: ", ")
        for pair in request.query.split(separator: "&") {
            var parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            if plusIsBlank, parts.count == 2, Self.filterNames.contains(String(parts[0])) {
                parts[1] = parts[1].replacing("+", with: "%20")
            }
            let decoded = parts.compactMap { PathSegment.decode($0) }
            guard parts.count == 2, decoded.count == 2 else {
                throw .badRequest(
                    "the query must consist of name=value pairs in percent-encoded UTF-8")
            }
            guard known.contains(decoded[0]) else {
                throw .badRequest(
                    "this route has no query parameter \"\(decoded[0].prefix(64))\"; use \(names)")
            }
            guard fields.updateValue(decoded[1], forKey: decoded[0]) == nil else {
                throw .badRequest("the query's \(decoded[0]) is given twice; give it once")
            }
        }
        return fields
    }
}
