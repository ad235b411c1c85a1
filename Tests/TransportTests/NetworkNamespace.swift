import NIOCore
import NIOPosix
import TestSupport

/// A machine's network of its own: what the test does there, the machine's real network never sees.
/// An event loop lives in it: a socket belongs to the namespace of the thread that makes it.
final class NetworkNamespace: Sendable {
    let group: MultiThreadedEventLoopGroup
    private let thread: NamespacedThread

    /// How `ip` knows it.
    var name: String { "\(thread.id)" }

    private init() throws {
        thread = try NamespacedThread()
        group = try thread.run { MultiThreadedEventLoopGroup(numberOfThreads: 1) }
    }

    /// Two namespaces, joined by a cable whose ends are called `lan0`, without addresses and down.
    static func pair<Result>(
        _ body: (NetworkNamespace, NetworkNamespace) async throws -> Result
    ) async throws -> Result {
        let (left, right) = (try NetworkNamespace(), try NetworkNamespace())
        let result: Swift.Result<Result, any Error>
        do {
            try left.ip("link add lan0 type veth peer name lan0 netns \(right.name)")
            result = .success(try await body(left, right))
        } catch {
            result = .failure(error)
        }
        for side in [left, right] { try await side.end() }
        return try result.get()
    }

    /// `ip` with these words, in the namespace.
    func ip(_ words: String) throws {
        _ = try thread.run {
            try Command.run(["ip"] + words.split(separator: " ").map(String.init))
        }
    }

    /// Runs `body` on a thread of the namespace, and waits for it.
    func run<Result>(_ body: () throws -> Result) throws -> Result { try thread.run(body) }

    /// Sets a kernel parameter in the namespace.
    func sysctl(_ assignment: String) throws {
        _ = try thread.run { try Command.run("sysctl", "-q", "-w", assignment) }
    }

    private func end() async throws {
        try await group.shutdownGracefully()
        thread.end()
    }
}
