internal import Foundation

/// A thread with its own network, mount and host name namespaces, which simulates a machine.
/// Threads and processes that it starts inherit the namespaces. The kernel removes them when the
/// last of these exits.
public final class NamespacedThread: @unchecked Sendable {
    private let condition = NSCondition()
    private var work: [() -> Void] = []
    private var isEnding = false
    /// The kernel's thread id, by which `ip` finds the network namespace.
    public private(set) var id: Int32 = 0

    /// The reason why this machine cannot create namespaces, or nil if it can.
    public static let obstacle: String? = {
        guard geteuid() == 0 else { return "making namespaces needs root" }
        do {
            try NamespacedThread().end()
            return nil
        } catch {
            return "\(error)"
        }
    }()

    /// Starts the thread, with an empty `/run` and all network interfaces down.
    public init() throws {
        // swift-subprocess creates its thread at the first use, which must not be in a namespace.
        try Command.run("true")
        Thread { [self] in loop() }.start()
        do {
            try run {
                try NamespacedThread.unshare()
                id = try NamespacedThread.currentID()
                try Command.run("mount", "--make-rprivate", "/")
                try Command.run("mount", "-t", "tmpfs", "none", "/run")
            }
        } catch {
            end()
            throw error
        }
    }

    /// Runs `body` on a thread in temporary namespaces. Keep expectations outside `body`, because
    /// that thread does not belong to the test.
    public static func run<Result>(_ body: () throws -> Result) throws -> Result {
        let thread = try NamespacedThread()
        defer { thread.end() }
        return try thread.run(body)
    }

    /// Runs `body` on the thread and waits for it.
    public func run<Result>(_ body: () throws -> Result) throws -> Result {
        try withoutActuallyEscaping(body) { body in
            var result: Swift.Result<Result, any Error>?
            condition.lock()
            defer { condition.unlock() }
            work.append { result = Swift.Result { try body() } }
            condition.broadcast()
            while true {
                if let result { return try result.get() }
                condition.wait()
            }
        }
    }

    /// Lets the thread end.
    public func end() {
        condition.lock()
        isEnding = true
        condition.broadcast()
        condition.unlock()
    }

    /// The command that moves a program into the calling thread's namespaces; empty if the thread
    /// has those of the process. swift-subprocess starts all programs from a thread of its own.
    static func prefixForCurrentThread(in directory: URL?) throws -> [String] {
        let namespaces = try ["self", "thread-self"].map {
            try FileManager.default.destinationOfSymbolicLink(atPath: "/proc/\($0)/ns/net")
        }
        guard namespaces[0] != namespaces[1] else { return [] }
        let path = directory?.path ?? FileManager.default.currentDirectoryPath
        return [
            "nsenter", "--target", "\(try currentID())", "--net", "--mount", "--uts",
            "--", "env", "--chdir=\(path)",
        ]
    }

    // GNU extensions, which Swift's Glibc module leaves out: looked up by name.
    private static func unshare() throws {
        typealias Unshare = @convention(c) (CInt) -> CInt
        guard let symbol = dlsym(nil, "unshare") else { throw POSIXError(.ENOSYS) }
        let newMounts: CInt = 0x0002_0000
        let newHostName: CInt = 0x0400_0000
        let newNetwork: CInt = 0x4000_0000
        let flags = newMounts | newHostName | newNetwork
        guard unsafeBitCast(symbol, to: Unshare.self)(flags) == 0 else {
            throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EINVAL)
        }
    }

    private static func currentID() throws -> pid_t {
        let link = try FileManager.default.destinationOfSymbolicLink(atPath: "/proc/thread-self")
        guard let id = link.split(separator: "/").last.flatMap({ pid_t($0) }) else {
            throw NotAsExpected(description: "/proc/thread-self is \(link)")
        }
        return id
    }

    private func loop() {
        condition.lock()
        while !isEnding {
            if work.isEmpty {
                condition.wait()
            } else {
                let next = work.removeFirst()
                condition.unlock()
                next()
                condition.lock()
                condition.broadcast()
            }
        }
        condition.unlock()
    }
}
