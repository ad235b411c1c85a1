public import BylineClient
internal import Foundation
internal import Synchronization

/// The board: the daemon's web page and the API that the page uses, served on loopback TCP.
public final class Board: Sendable {
    /// The port after the newsroom's port 7947. A CMS's pages look for the daemon only there.
    static let usualPort: UInt16 = 7948
    /// The default ports: the usual one, then any free port.
    public static let defaultPorts: [UInt16] = [usualPort, 0]

    /// Any host name with this prefix is accepted, so pages opened during an earlier run keep
    /// working.
    static let hostPrefix = "board-"

    enum State: Equatable {
        case starting
        case listening(port: Int)
        case failed(String)
    }

    let ports: [UInt16]
    let keys: BoardKeys
    /// The file that `/` shows.
    let page: String
    /// The allowed origins of the daemon's settings.
    let configuredOrigins: Set<String>
    /// The random host name that links use in this run. A program that had the port while no daemon
    /// ran could have installed a service worker that answers instead of the board. A new origin
    /// cannot have one.
    let host = "\(hostPrefix)\(BoardKeys.secret(bytes: Limits.boardHostBytes)).localhost"
    private let state = Mutex(State.starting)
    private let issuesLinks = Mutex(true)

    /// Creates a board. ``LocalServer`` serves it.
    ///
    /// - Parameters:
    ///   - ports: the ports to try, in order. An empty list disables the board.
    ///   - origins: other origins whose pages may use the API, with a token like the board's own
    ///     page.
    ///   - home: the daemon's directory, in which the digests of issued tokens are stored.
    public convenience init(
        ports: [UInt16] = defaultPorts, allowing origins: [WebOrigin] = [], home: String? = nil
    ) {
        let file = home.map { BoardFile(home: $0) }
        self.init(ports: ports, allowing: origins, keys: BoardKeys(file: file))
    }

    /// Creates the server of the set-up page. Its tokens end with it.
    public convenience init(setupAt port: UInt16) {
        self.init(ports: [port], allowing: [], keys: BoardKeys(), page: "setup.html")
    }

    init(
        ports: [UInt16], allowing origins: [WebOrigin], keys: BoardKeys, page: String = "index.html"
    ) {
        self.ports = ports
        self.page = page
        self.keys = keys
        configuredOrigins = Set(origins.map(\.description))
    }

    /// The board's address, or the reason why it is unavailable.
    public var status: BoardStatus {
        switch state.withLock({ $0 }) {
        case .starting where ports.isEmpty:
            BoardStatus(url: nil, message: "off, because the daemon was started with --no-board")
        case .starting: BoardStatus(url: nil, message: "it is still starting; try again")
        case .listening(let port): BoardStatus(url: "http://127.0.0.1:\(port)/")
        case .failed(let message): BoardStatus(url: nil, message: message)
        }
    }

    /// Warnings for the administrator, a sentence each.
    public var warnings: [String] {
        guard case .failed(let message) = state.withLock({ $0 }) else { return [] }
        return [message]
    }

    var listeningPort: Int? {
        guard case .listening(let port) = state.withLock({ $0 }) else { return nil }
        return port
    }

    func setState(_ new: State) { state.withLock { $0 = new } }

    /// Stops issuing links unless a page is on its way, and returns whether the server may end.
    package func retire() -> Bool {
        issuesLinks.withLock {
            $0 = $0 && keys.awaitsPage
            return !$0
        }
    }

    /// Returns a single-use link.
    func link() throws(APIError) -> BoardLink {
        guard let port = listeningPort else {
            throw .unavailable("there is no board: \(status.message ?? "")")
        }
        guard let code = issuesLinks.withLock({ $0 ? keys.code() : nil }) else {
            throw .unavailable("the page's server is ending; try again")
        }
        let (seconds, _) = Limits.boardCodeLifetime.components
        return BoardLink(
            url: "http://\(host):\(port)/#code=\(code)",
            expires: Timestamp(Date(timeIntervalSinceNow: Double(seconds))))
    }

    func token(_ request: BoardCode) throws(APIError) -> BoardToken {
        guard let token = keys.redeem(request.code) else {
            let (seconds, _) = Limits.boardCodeLifetime.components
            throw APIError(
                .unauthorized,
                "this link's code was already used, is older than \(seconds / 60) minutes, or was "
                    + "not issued by this daemon; run `byline board` for a new link")
        }
        return BoardToken(token: token)
    }
}
