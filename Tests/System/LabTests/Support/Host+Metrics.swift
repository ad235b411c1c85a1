import Foundation
import TestSupport

// What a daemon reports to its administrator.
extension Host {
    /// Returns the metrics that the daemon serves on its socket.
    func metrics() throws -> String {
        let socket = home.appendingPathComponent("byline.sock").path
        return try run("curl", "-sSf", "--unix-socket", socket, "http://localhost/metrics").output
    }

    /// Returns the warnings of `byline status` that contain `words`.
    func warnings(containing words: String) throws -> [String] {
        struct Warned: Decodable { let warnings: [String] }
        return try succeed("status", "--json").decoded(as: Warned.self).warnings
            .filter { $0.contains(words) }
    }

    /// Starts a program that listens on these TCP ports until it gets a signal.
    func occupy(ports: [Int]) async throws -> Child {
        let script = """
            import signal, socket, sys
            held = [socket.create_server(("", int(port))) for port in sys.argv[1:]]
            print("listening", flush=True)
            signal.pause()
            """
        let file = directory.appendingPathComponent("\(UUID()).log")
        let child = try Command.start(
            ["scripts/lab", "exec", "\(number)", "python3", "-c", script] + ports.map { "\($0)" },
            lab: lab.name, output: file, errors: file)
        try await eventually("\(ports) are in use") {
            try Command.text(of: file).contains("listening")
        }
        return child
    }
}
