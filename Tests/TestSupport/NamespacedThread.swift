internal import Foundation

/// A thread with network, mount and host name namespaces of its own: a machine as far as a test
/// needs one. Threads and processes that it starts inherit them; the kernel removes them after the
/// last one of these ends.
public final class NamespacedThread: @unchecked Sendable {
    private let condition = NSCondition()
    private var work: [() -> Void] = []
    private var isEnding = false
    /// The kernel's number of the thread, by which `ip` finds its network namespace.
    public private(set) var id: Int32 = 0

    /// Why this machine does not let the tests make one; nil if it does.
    public static let obstacle: String? = {
        guard geteuid() == 0 else { return "making namespaces needs root" }
        do {
            try NamespacedThread().end()
            return nil
        } catch {
            return "\(error)"
        }
    }()

    /// Starts it, with an empty `/run` and a network without any interface that is up.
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

    /// Runs `body` on a thread of its own namespaces, which are gone afterwards. Expectations
    /// belong outside: that thread is not the test's.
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
        let (newMounts, newHostName, newNetwork): (CInt, CInt, CInt) = (
            0x0002_0000, 0x0400_0000, 0x4000_0000
        )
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
