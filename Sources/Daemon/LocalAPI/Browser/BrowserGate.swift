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
struct BrowserGate: PageGate {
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
        let opensPage =
            request.method == .GET && request.path == "/"
            && request.field("sec-fetch-dest") == "document"
        // The set-up page leads to the board with a link. No other site knows this run's name.
        if opensPage, host == "\(board.host):\(port)" { return nil }
        // A CMS sends its editor to the board for a code. It cannot read where its tab is sent.
        if opensPage, hosts.contains(host), request.query == "connect" {
            return Response(
                status: .seeOther, headers: ["Location": "http://\(board.host):\(port)/?connect"])
        }
        let isAllowed = try checkOrigin(of: request, at: host)
        guard isOwn || isAllowed else { throw misdirected }
        if isAllowed, request.method == .OPTIONS { return Self.preflight(request) }
        return nil
    }

    func allows(_ origin: String) -> Bool { board.allows(origin) }

    func authorize(token: String?) throws(APIError) {
        guard token.map(board.keys.admits) == true else {
            throw APIError(
                .unauthorized,
                """
                the request has no valid access token (tokens expire after seven days without \
                use); run `byline board` for a link, and send its code to POST /v1/board/token
                """
            )
        }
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
                        + "to allow them, add the origin under Details on the board, or run "
                        + "`bylined --allow-origin ORIGIN`")
            }
        }
        guard ["same-origin", "none", nil].contains(request.field("sec-fetch-site")) else {
            throw .forbidden(
                "another web page sent this request (Sec-Fetch-Site); open the board with "
                    + "`byline board`")
        }
        return false
    }
}
