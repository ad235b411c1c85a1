internal import Glibc
internal import Logging
internal import NIOCore
internal import NIOPosix

/// Serves the board at 127.0.0.1, where no other machine can reach it. That it cannot is no reason
/// to end: locks are kept without it, too.
struct BoardListener: Sendable {
    let api: ServedAPI

    /// Serves until graceful shutdown; calls `onSettled` once it listens, or has given up.
    func run(onSettled: @escaping @Sendable () -> Void) async {
        var problem: String?
        for port in ports {
            do {
                return try await serve(at: port, onSettled)
            } catch {
                if Task.isCancelled { break }
                problem = Self.message(port, error)
            }
        }
        if let problem {
            api.board.note(.failed(problem))
            api.logger.warning("\(problem)")
        }
        onSettled()
    }

    private var ports: [UInt16] {
        let usual = api.board.ports
        // Open pages look for the daemon where it was.
        guard usual == Board.usualPorts, let last = api.board.keys.port else { return usual }
        return [last] + usual
    }

    private func serve(at port: UInt16, _ onSettled: @escaping @Sendable () -> Void) async throws {
        let board = api.board
        let listener = Listener(
            responder: Responder(api: api, gate: BrowserGate(board: board)),
            owner: PeerCheck.ofLoopback)
        try await listener.run { socket in
            let address = try SocketAddress(ipAddress: "127.0.0.1", port: Int(port))
            let channel = try await socket.bind(to: address).get()
            let port = channel.localAddress?.port ?? Int(port)
            board.note(.listening(port: port))
            board.keys.note(port: UInt16(port))
            onSettled()
            return channel
        }
    }

    private static func message(_ port: UInt16, _ error: any Error) -> String {
        let cause = (error as? IOError).map { String(cString: strerror($0.errnoCode)) }
        return "the board cannot listen at 127.0.0.1:\(port): \(cause ?? "\(error)"); give another "
            + "port with `bylined --board-port`, or none with --no-board"
    }
}
