import Foundation
import TestSupport

/// Queries over the daemon's socket. Tests poll, and starting `byline` for each poll would take CPU
/// time from the daemons under test.
extension Host {
    func locks() throws -> [Lock] { try get("locks") }

    func lock(_ article: String) throws -> Lock? {
        try locks().first { $0.article == article }
    }

    func who() throws -> [Presence] { try get("presence") }

    /// The path by which this host hears each other member.
    func paths() throws -> [String] {
        let members: [MemberLinks] = try get("links")
        return members.first(where: \.holder.isSelf)?.hears?.map(\.via) ?? []
    }

    /// The state in which this host sees an editor: here, quiet or gone.
    func sees(_ editor: String) throws -> String? {
        try who().first { $0.editor == editor }?.state
    }

    func status() throws -> Status { try get("status") }

    private func get<Answer: Decodable>(_ resource: String) throws -> Answer {
        let request = "GET /v1/\(resource) HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
        let path = home.appendingPathComponent("byline.sock").path
        if FileManager.default.fileExists(atPath: directory.appendingPathComponent("guest").path) {
            // A guest's socket exists only inside it.
            return try run("curl", "-sS", "--unix-socket", path, "http://localhost/v1/\(resource)")
                .decoded()
        }
        let socket = try connection(to: path)
        try socket.write(contentsOf: Data(request.utf8))
        let answer = try socket.readToEnd() ?? Data()
        let body = answer.range(of: Data("\r\n\r\n".utf8)).map { answer[$0.upperBound...] }
        return try Outcome(
            status: 0, output: String(decoding: body ?? Data(), as: UTF8.self), errors: ""
        ).decoded()
    }

    private func connection(to path: String) throws -> FileHandle {
        let descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue) | O_CLOEXEC, 0)
        let socket = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        var patience = timeval(tv_sec: 30, tv_usec: 0)
        setsockopt(
            descriptor, SOL_SOCKET, SO_RCVTIMEO, &patience, socklen_t(MemoryLayout<timeval>.size))
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
        let result = withUnsafePointer(to: &address) { address in
            address.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                connect(descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
        guard result == 0 else {
            let reason = String(cString: strerror(errno))
            throw NotAsExpected(description: "\(self)'s daemon does not answer: \(reason)")
        }
        return socket
    }
}
