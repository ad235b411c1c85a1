package import BylineClient
package import Languages
internal import NIOHTTP1

/// A listener's access control: which requests it admits, and which headers it adds to responses.
package protocol Gate: Sendable {
    /// Checks a request's head before any other processing. Returns nil to admit the request or a
    /// response to answer it directly, and throws to reject it.
    func admit(_ request: Request) throws(APIError) -> Response?

    func serves(_ route: Route) -> Bool

    /// Rejects a request that lacks the credential required by `route`, which is nil for an unknown
    /// route.
    func authorize(_ request: Request, for route: Route?) throws(APIError)

    /// Adds the headers that all responses of this listener carry.
    func finish(_ response: inout Response, to request: Request)

    /// The language of the request's sender; nil if the listener serves only this process's editor.
    func language(of request: Request) -> Language?
}

extension Gate {
    package func language(of request: Request) -> Language? { nil }
}

/// Access control for the Unix socket. The socket's mode and ``PeerCheck`` already restrict it to
/// this user's programs.
struct SocketGate: Gate {
    /// The daemon's version, which its clients compare with theirs.
    let version: String

    /// Rejects requests from web pages. A page that reaches the socket, for example through a
    /// proxy, must not act as the user.
    func admit(_ request: Request) throws(APIError) -> Response? {
        guard request.field("origin") != nil || request.field("referer") != nil else {
            return nil
        }
        throw .forbidden(
            "this socket does not serve web pages: send the request without Origin and Referer")
    }

    func serves(_ route: Route) -> Bool { route.callers.contains(.socket) }

    func authorize(_ request: Request, for route: Route?) throws(APIError) {}

    func finish(_ response: inout Response, to request: Request) {
        response.headers.add(name: "Server", value: "bylined/" + version)
    }
}
