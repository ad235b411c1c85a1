internal import BylineClient
internal import FileFacts
internal import FoundationEssentials
internal import Glibc
internal import SystemAccess
internal import SystemPackage

/// A request for a shell prompt, a completion or a `Shortcut`, which is answered at once or not at
/// all. With `DaemonClient`, which starts threads, `byline prompt` takes a third longer.
enum QuickRequest {
    /// Returns the answer to a GET, or nil if this user's daemon does not respond in
    /// time.
    ///
    /// - Parameter needsSameVersion: whether to return nil if the daemon has another version.
    static func get<Answer: Decodable>(
        _ operation: APIOperation<NoBody, Answer>, query: [(String, String?)] = [],
        at home: HomeLocation, needsSameVersion: Bool = false
    ) -> Answer? {
        guard let descriptor = connection(to: home) else { return nil }
        defer { close(descriptor) }
        let target = operation.target(query: query)
        let request = Array(
            "GET \(target) HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n".utf8)
        guard write(descriptor, request, request.count) == request.count else { return nil }
        return body(of: answer(on: descriptor), needsSameVersion: needsSameVersion).flatMap {
            try? APICoding.decode(Answer.self, from: $0)
        }
    }

    /// Returns a connected socket, or nil if no daemon of this user is listening.
    private static func connection(to home: HomeLocation) -> Int32? {
        // Don't trust a socket that another user owns.
        guard FileMetadata(FilePath(home.socket))?.owner == geteuid(),
            let address = UnixAddress(home.socket)
        else { return nil }
        let type = Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue)
        let descriptor = socket(AF_UNIX, type, 0)
        guard descriptor >= 0 else { return nil }
        // Connecting waits too, once a frozen daemon's backlog is full.
        var limit = timeval(tv_sec: 0, tv_usec: CommandLimits.quickRequestMicroseconds)
        for option in [SO_RCVTIMEO, SO_SNDTIMEO] {
            setsockopt(
                descriptor, SOL_SOCKET, option, &limit, socklen_t(MemoryLayout<timeval>.size))
        }
        if address.with({ connect(descriptor, $0, $1) }) == 0 { return descriptor }
        close(descriptor)
        return nil
    }

    /// Reads the response until the daemon closes the connection.
    private static func answer(on descriptor: Int32) -> Data {
        var answer = Data()
        var part = [UInt8](repeating: 0, count: 65_536)
        while answer.count < CommandLimits.quickResponseBytes {
            let count = read(descriptor, &part, part.count)
            guard count > 0 else { break }
            answer += part.prefix(count)
        }
        return answer
    }

    /// Returns the body of a response with status 200.
    private static func body(of answer: Data, needsSameVersion: Bool) -> Data? {
        guard answer.starts(with: "HTTP/1.1 200".utf8),
            let head = answer.firstRange(of: Data("\r\n\r\n".utf8))
        else { return nil }
        let server = Data(": bylined/\(Version.current)\r\n".utf8)
        guard !needsSameVersion || answer[..<head.upperBound].firstRange(of: server) != nil else {
            return nil
        }
        return answer[head.upperBound...]
    }
}
