import NIOCore
import NIOPosix
import TestSupport

/// A network namespace that is isolated from the machine's real network. It has its own event loop,
/// because a socket belongs to the namespace of the thread that creates it.
final class NetworkNamespace: Sendable {
    let group: MultiThreadedEventLoopGroup
    private let thread: NamespacedThread

    /// The name by which `ip` refers to the namespace.
    var name: String { "\(thread.id)" }

    private init() throws {
        thread = try NamespacedThread()
        group = try thread.run { MultiThreadedEventLoopGroup(numberOfThreads: 1) }
    }

    /// Creates two namespaces joined by a virtual cable. Both ends are called `lan0`, have no
    /// addresses and are down.
    static func pair<Result>(
        _ body: (NetworkNamespace, NetworkNamespace) async throws -> Result
    ) async throws -> Result {
        let left = try NetworkNamespace()
        let right = try NetworkNamespace()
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

    /// Runs `ip` with these arguments in the namespace.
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
