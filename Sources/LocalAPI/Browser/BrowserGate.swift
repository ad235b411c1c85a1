internal import BylineClient
internal import NIOHTTP1

/// The board's: for browsers on this machine, where any page may knock.
///
/// - The connection is this user's own (``PeerCheck``): a link can be seen by others while a
///   browser is started with it (`ps`), and is good for nothing in their hands.
/// - `Host` is what the board is called, so that a name of somebody else's that was pointed here
///   (DNS rebinding) finds nothing. Its links call it `board-RANDOM.localhost`, see ``Board``.
///   Pages that were allowed by name may call it `ANYTHING.localhost`: a browser counts its
///   connections by name, and so each tab has its own.
/// - `Origin` and `Sec-Fetch-Site` are the board's own, or an origin that was allowed by name.
/// - What may change something says that it is JSON, which no form and no "simple" request (Fetch
///   Standard, section 2.2.2) can say without asking first.
/// - A token that only a link of this daemon's gives.
struct BrowserGate: Gate {
    let board: Board

    func admit(_ request: Request) throws(APIError) -> Response? {
        guard let port = board.listeningPort else {
            throw .unavailable("the board is about to start; ask again")
        }
        let hosts = ["127.0.0.1:\(port)", "localhost:\(port)"]
        // Two Host fields come as one text, which is no name of the board's.
        let host = request.field("host") ?? ""
        let misdirected = APIError(
            .misdirected,
            "this is \(hosts.joined(separator: " or ")), and not "
                + "\"\(host.prefix(Limits.quotedCharacters))\"; run `byline board` for a link")
        let isLabelled = Self.isLabelled(host, port: port)
        let isOwn = hosts.contains(host) || isLabelled && host.hasPrefix(Board.hostPrefix)
        guard isOwn || isLabelled else { throw misdirected }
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
            !route.isForOtherPages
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
                "the request shows no token of this daemon's, which forgets those not used for "
                    + "seven days; run `byline board` for a link, whose code "
                    + "POST /v1/board/token takes"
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

    /// Whether a host is `LABEL.localhost`, which browsers take for this machine (RFC 6761, section
    /// 6.3), at this port.
    private static func isLabelled(_ host: String, port: Int) -> Bool {
        let end = ".localhost:\(port)"
        let label = host.dropLast(end.count)
        return host.hasSuffix(end) && (1...63).contains(label.count)
            && label.allSatisfy("abcdefghijklmnopqrstuvwxyz0123456789-".contains)
    }

    /// - Returns: whether another page was allowed by name.
    private func checkOrigin(
        of request: Request, at host: String
    ) throws(APIError) -> Bool {
        if let origin = request.field("origin") {
            if board.allows(origin) { return true }
            guard origin == "http://\(host)" else {
                throw .forbidden(
                    "pages of \"\(origin.prefix(Limits.quotedCharacters))\" may not use the board; "
                        + "allow them with `bylined --allow-origin ORIGIN` if they should")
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
        // Before any other method that may change something, browsers ask.
        guard request.method == .POST else { return }
        let type = request.field("content-type") ?? ""
        let essence = type.prefix { $0 != ";" }.lowercased()
        guard essence.split(separator: " ") == ["application/json"] else {
            throw APIError(
                .notJSON,
                "POST takes JSON only, with a body or without; send Content-Type: application/json")
        }
    }

    /// What a browser asks before another page's request (Fetch Standard, section 4.8).
    private static func preflight(_ request: Request) -> Response {
        var headers: HTTPHeaders = [
            "Access-Control-Allow-Methods": "GET, POST, DELETE",
            "Access-Control-Allow-Headers": "Authorization, Content-Type, Last-Event-ID",
            "Access-Control-Max-Age": "600",
        ]
        // A page from elsewhere that asks this machine, see Private Network Access (WICG).
        if request.field("access-control-request-private-network") == "true" {
            headers.add(name: "Access-Control-Allow-Private-Network", value: "true")
        }
        return Response(status: .noContent, headers: headers)
    }

    private static func isOfTheAPI(_ request: Request) -> Bool {
        request.path.split(separator: "/").first == "v1"
    }
}
