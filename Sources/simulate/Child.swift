internal import Foundation

/// A child process of this very program, and the lines that it has written so far.
///
/// Started by hand: Foundation watches its processes from a thread of its own, and `scripts/lib.sh`
/// compiles the simulator for one thread.
final class Child {
    enum End {
        case exited(Int32)
        case killed(signal: Int32)
    }

    private let pid: pid_t
    /// What to wait for before the next `read`.
    let descriptor: Int32
    private var buffer: [UInt8] = []

    init(_ arguments: [String]) throws(POSIXError) {
        var ends: [Int32] = [-1, -1]
        guard pipe(&ends) == 0 else {
            throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EMFILE)
        }
        // Only this child may hold its end open, or the end would not show.
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        defer { close(ends[1]) }
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO)
        var words = (["simulate"] + arguments).map { strdup($0) } + [nil]
        defer { for word in words { free(word) } }
        // A crash is one failure among many: its seed is enough.
        setenv("SWIFT_BACKTRACE", "enable=no", 1)
        // A run spends a tenth of its time in malloc; with these it is faster.
        setenv("GLIBC_TUNABLES", "glibc.malloc.tcache_count=2000:glibc.malloc.hugetlb=1", 0)
        var pid: pid_t = 0
        // This program, wherever it was moved since it was started.
        let problem = posix_spawn(&pid, "/proc/self/exe", &actions, nil, &words, environ)
        guard problem == 0 else {
            close(ends[0])
            throw POSIXError(POSIXErrorCode(rawValue: problem) ?? .EINVAL)
        }
        self.pid = pid
        descriptor = ends[0]
    }

    /// Reads what has come; nil once it has written all that it ever will.
    func read() -> [String]? {
        var chunk = [UInt8](repeating: 0, count: 65_536)
        let count = Foundation.read(descriptor, &chunk, chunk.count)
        guard count > 0 else { return count < 0 && errno == EINTR ? [] : nil }
        buffer += chunk.prefix(count)
        guard let end = buffer.lastIndex(of: UInt8(ascii: "\n")) else { return [] }
        defer { buffer.removeFirst(end + 1) }
        return buffer[..<end].split(separator: UInt8(ascii: "\n")).map {
            String(decoding: $0, as: UTF8.self)
        }
    }

    /// Waits for its end, which is near once `read` gave nil.
    func wait() -> End {
        close(descriptor)
        var status: Int32 = 0
        while waitpid(pid, &status, 0) < 0, errno == EINTR {}
        let signal = status & 0x7f
        return signal == 0 ? .exited((status >> 8) & 0xff) : .killed(signal: signal)
    }
}
