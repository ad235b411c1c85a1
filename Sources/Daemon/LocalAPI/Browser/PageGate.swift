package import BylineClient
internal import Glibc
internal import NIOHTTP1

/// A gate for web pages: they show a token, declare JSON, and get only some routes if they come
/// from another origin.
package protocol PageGate: Gate {
    /// Returns whether the user has explicitly allowed the pages of another origin.
    func allows(_ origin: String) -> Bool

    /// Rejects a missing or invalid token.
    func authorize(token: String?) throws(APIError)
}

extension PageGate {
    package func serves(_ route: Route) -> Bool {
        !route.callers.isDisjoint(with: [.board, .anyPage])
    }

    package func authorize(_ request: Request, for route: Route?) throws(APIError) {
        if route != nil { try checkType(of: request) }
        let isOfTheAPI = request.path.split(separator: "/").first == "v1"
        if route.map({ $0.callers.contains(.anyPage) }) ?? !isOfTheAPI { return }
        try authorize(token: request.token)
        guard let route, let origin = request.field("origin"), allows(origin),
            !route.callers.contains(.site)
        else { return }
        throw .forbidden(
            "pages of \(origin) may use locks, presence, events, sessions and actions only; do "
                + "this on the board, or with `byline`")
    }

    package func finish(_ response: inout Response, to request: Request) {
        response.headers.replaceOrAdd(name: "Cache-Control", value: "no-store")
        // Pages use it in place of their own clock.
        response.headers.add(name: "Date", value: httpDate)
        response.headers.add(name: "X-Content-Type-Options", value: "nosniff")
        if response.status == .unauthorized {
            response.headers.add(name: "WWW-Authenticate", value: "Bearer")
        }
        guard let origin = request.field("origin"), allows(origin) else { return }
        response.headers.add(name: "Access-Control-Allow-Origin", value: origin)
        response.headers.add(name: "Access-Control-Expose-Headers", value: "Date")
        response.headers.add(name: "Vary", value: "Origin")
        if case .stream(var feed) = response.body {
            feed.isPermitted = { self.allows(origin) }
            response.body = .stream(feed)
        }
    }

    /// Returns the response to a CORS preflight request (Fetch Standard, section 4.8).
    package static func preflight(_ request: Request) -> Response {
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

    /// The time as in RFC 9110, section 5.6.7. The daemon never leaves the C locale.
    private var httpDate: String {
        var now = time(nil)
        var parts = tm()
        gmtime_r(&now, &parts)
        return String(unsafeUninitializedCapacity: 32) { buffer in
            buffer.baseAddress.map { strftime($0, buffer.count, "%a, %d %b %Y %T GMT", &parts) }
                ?? 0
        }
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
}

extension Request {
    /// The token in `Authorization: Bearer TOKEN`.
    package var token: String? {
        let words = (field("authorization") ?? "").split(separator: " ")
        return words.count == 2 && words[0].lowercased() == "bearer" ? String(words[1]) : nil
    }
}
