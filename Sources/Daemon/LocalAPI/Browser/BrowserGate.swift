internal import BylineClient
internal import NIOHTTP1

/// Access control for the board. Any web page in a local browser can send requests to it, so the
/// board requires all of the following:
///
/// - The connection belongs to this user (``PeerCheck``). Other users can see a link in `ps` while
///   a browser starts, and this check makes it useless to them.
/// - `Host` is one of the board's names, which defeats DNS rebinding. Links use
///   `board-RANDOM.localhost` (see ``Board``). Pages of allowed origins may use
///   `ANYTHING.localhost`: browsers limit connections per host name, so this gives each tab its own
///   limit.
/// - `Origin` and `Sec-Fetch-Site` show the board's own origin or an explicitly allowed one.
/// - A POST declares a JSON body. Forms and "simple" requests (Fetch Standard, section 2.2.2)
///   cannot do that without a preflight.
/// - The request has a token, which can be obtained only with a link from this daemon.
struct BrowserGate: Gate {
    let board: Board

    func admit(_ request: Request) throws(APIError) -> Response? {
        guard let port = board.listeningPort else {
            throw .unavailable("the board is still starting; try again")
        }
        let hosts = ["127.0.0.1:\(port)", "localhost:\(port)"]
        // Multiple Host headers are joined into one string, which matches none of the board's
        // names.
        let host = request.field("host") ?? ""
        let misdirected = APIError(
            .misdirected,
            "the board's host is \(hosts.joined(separator: " or ")), not "
                + "\"\(host.prefix(Limits.quotedCharacters))\"; run `byline board` for a link")
        let isLabelled = Self.isLabelled(host, port: port)
        let isOwn = hosts.contains(host) || isLabelled && host.hasPrefix(Board.hostPrefix)
        guard isOwn || isLabelled else { throw misdirected }
        // The set-up page leads to the board with a link. No other site knows this run's name.
        if host == "\(board.host):\(port)", request.method == .GET, request.path == "/",
            request.field("sec-fetch-dest") == "document"
        {
            return nil
        }
        let isAllowed = try checkOrigin(of: request, at: host)
        guard isOwn || isAllowed else { throw misdirected }
        if isAllowed, request.method == .OPTIONS { return Self.preflight(request) }
        return nil
    }

    func serves(_ route: Route) -> Bool { route.use != .socketOnly }

    func authorize(_ request: Request, for route: Route?) throws(APIError) {
        if route != nil { try checkType(of: request) }
        let isOpen = route.map { $0.use == .boardBeforeToken } ?? !Self.isOfTheAPI(request)
        if isOpen { return }
        try authorizeToken(of: request)
        guard let route, let origin = request.field("origin"), board.allows(origin),
            !route.allowsCrossOrigin
        else { return }
        throw .forbidden(
            "pages of \(origin) may use locks, presence, events, sessions and actions only; do "
                + "this on the board, or with `byline`")
    }

    private func authorizeToken(of request: Request) throws(APIError) {
        let words = (request.field("authorization") ?? "").split(separator: " ")
        guard words.count == 2, words[0].lowercased() == "bearer", board.keys.admits(words[1])
        else {
            throw APIError(
                .unauthorized,
                """
                the request has no valid access token (tokens expire after seven days without \
                use); run `byline board` for a link, and send its code to POST /v1/board/token
                """
            )
        }
    }

    func finish(_ response: inout Response, to request: Request) {
        response.headers.replaceOrAdd(name: "Cache-Control", value: "no-store")
        response.headers.add(name: "X-Content-Type-Options", value: "nosniff")
        if response.status == .unauthorized {
            response.headers.add(name: "WWW-Authenticate", value: "Bearer")
        }
        guard let origin = request.field("origin"), board.allows(origin) else { return }
        response.headers.add(name: "Access-Control-Allow-Origin", value: origin)
        response.headers.add(name: "Vary", value: "Origin")
    }

    /// Returns whether `host` is `LABEL.localhost` with this port. Browsers resolve such names to
    /// this machine (RFC 6761, section 6.3).
    private static func isLabelled(_ host: String, port: Int) -> Bool {
        let end = ".localhost:\(port)"
        let label = host.dropLast(end.count)
        return host.hasSuffix(end) && (1...63).contains(label.count)
            && label.allSatisfy("abcdefghijklmnopqrstuvwxyz0123456789-".contains)
    }

    /// Rejects requests from other origins unless they are allowed.
    ///
    /// - Returns: whether the request comes from an explicitly allowed origin.
    private func checkOrigin(
        of request: Request, at host: String
    ) throws(APIError) -> Bool {
        if let origin = request.field("origin") {
            if board.allows(origin) { return true }
            guard origin == "http://\(host)" else {
                throw .forbidden(
                    "pages of \"\(origin.prefix(Limits.quotedCharacters))\" may not use the board; "
                        + "to allow them, run `bylined --allow-origin ORIGIN`")
            }
        }
        guard ["same-origin", "none", nil].contains(request.field("sec-fetch-site")) else {
            throw .forbidden(
                "another web page sent this request (Sec-Fetch-Site); open the board with "
                    + "`byline board`")
        }
        return false
    }

    private func checkType(of request: Request) throws(APIError) {
        // Browsers send a preflight before every other method that can change state.
        guard request.method == .POST else { return }
        let type = request.field("content-type") ?? ""
        let essence = type.prefix { $0 != ";" }.lowercased()
        guard essence.split(separator: " ") == ["application/json"] else {
            throw APIError(
                .notJSON,
                "a POST must declare JSON, even without a body; send Content-Type: application/json"
            )
        }
    }

    /// Returns the response to a CORS preflight request (Fetch Standard, section 4.8).
    private static func preflight(_ request: Request) -> Response {
        var headers: HTTPHeaders = [
            "Access-Control-Allow-Methods": "GET, POST, DELETE",
            "Access-Control-Allow-Headers": "Authorization, Content-Type, Last-Event-ID",
            "Access-Control-Max-Age": "600",
        ]
        // A remote page is requesting access to this machine. See Private Network Access (WICG).
        if request.field("access-control-request-private-network") == "true" {
            headers.add(name: "Access-Control-Allow-Private-Network", value: "true")
        }
        return Response(status: .noContent, headers: headers)
    }

    private static func isOfTheAPI(_ request: Request) -> Bool {
        request.path.split(separator: "/").first == "v1"
    }
}
