internal import Logging

/// Serves the board on the loopback addresses, where no other machine can reach it. A failure to
/// listen is only a warning: locks work without the board.
struct BoardListener: Sendable {
    let api: ServedAPI

    /// Serves until graceful shutdown. Calls `onSettled` once the board is listening or has failed
    /// to.
    func run(onSettled: @escaping @Sendable () -> Void) async {
        var problem: String?
        for port in ports {
            do {
                return try await serve(at: port, onSettled)
            } catch {
                if Task.isCancelled { break }
                problem =
                    "the board cannot listen at \(error); choose another port with "
                    + "`bylined --board-port`, or disable the board with --no-board"
            }
        }
        if let problem {
            api.board.setState(.failed(problem))
            api.logger.warning("\(problem)")
        }
        onSettled()
    }

    private var ports: [UInt16] {
        let usual = api.board.ports
        // Prefer the previous port to a random one, because open pages reconnect to it.
        guard usual == Board.defaultPorts, let last = api.board.keys.port else { return usual }
        return [Board.usualPort, last, 0]
    }

    private func serve(at port: UInt16, _ onSettled: @escaping @Sendable () -> Void) async throws {
        let board = api.board
        let listener = Listener(
            responder: Responder(api: api, gate: BrowserGate(board: board)),
            owner: PeerCheck.ofLoopback)
        try await listener.run { bootstrap in
            let sockets = try await LoopbackSockets.bind(bootstrap, to: Int(port))
            board.keys.record(port: UInt16(sockets.port))
            board.setState(.listening(port: sockets.port))
            onSettled()
            return sockets.channels
        }
    }
}
