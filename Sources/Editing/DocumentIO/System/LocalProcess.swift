internal import DocumentNames
internal import FileFacts
package import FolderIdentity
internal import Glibc
internal import SystemAccess
internal import SystemPackage

/// A running process of this user on this machine, as proc(5) shows it.
public struct LocalProcess: Hashable, Sendable {
    package let pid: Int32
    /// When it started, in clock ticks since boot. It tells a reused pid from this process.
    private let startTicks: Int64

    /// Nil if there is no such process, or it is another user's, or it has another host name.
    public init?(pid: Int32) {
        guard pid > 0, FileMetadata(FilePath("/proc/\(pid)"))?.owner == geteuid(),
            FilePath("/proc/\(pid)/ns/uts").linkTarget == FilePath("/proc/self/ns/uts").linkTarget
        else { return nil }
        self.init(anyWith: pid)
    }

    private init?(anyWith pid: Int32) {
        guard let status = FilePath("/proc/\(pid)/stat").text(),
            let nameEnd = status.lastIndex(of: ")")
        else { return nil }
        let fields = status[nameEnd...].dropFirst().split(separator: " ")
        guard fields.count > 19, fields[0] != "Z", let ticks = Int64(fields[19]) else { return nil }
        self.pid = pid
        startTicks = ticks
    }

    /// This user's processes, except the current one.
    package static var all: [LocalProcess] {
        FilePath("/proc").names.compactMap(Int32.init).filter { $0 != getpid() }
            .compactMap(LocalProcess.init(pid:))
    }

    /// The program that has started this process, not counting shells that only run a command line.
    ///
    /// - Parameter skippingScripts: shells that run a script do not count either.
    public static func caller(skippingScripts: Bool) -> LocalProcess? {
        var process = LocalProcess(pid: getppid())
        while let shell = process, shell.isWrapper(orScript: skippingScripts),
            let parent = shell.parent
        {
            process = parent
        }
        return process
    }

    /// A text that no other process on this machine has, until the machine restarts.
    public var key: String { "\(pid)-\(startTicks)" }

    /// Whether the process with this ``key`` has not ended. It may run in another sandbox.
    package static func isRunning(key: String) -> Bool {
        Int32(key.prefix { $0 != "-" }).flatMap(LocalProcess.init(anyWith:))?.key == key
    }

    /// Its name, as ps(1) shows it.
    public var name: String? { FilePath("/proc/\(pid)/comm").text()?.trimmed }

    private var parent: LocalProcess? {
        FilePath("/proc/\(pid)/status").text()?.split(separator: "\n").lazy
            .compactMap { String($0).between("PPid:\t", "").flatMap(Int32.init) }.first
            .flatMap(LocalProcess.init(pid:))
    }

    private func isWrapper(orScript: Bool) -> Bool {
        let arguments = (FilePath("/proc/\(pid)/cmdline").text() ?? "").split(separator: "\0")
        let options = arguments.dropFirst().prefix { $0.hasPrefix("-") }
        let isShell = ["sh", "dash", "bash", "zsh", "fish"].contains(executable)
        let runsScript = arguments.count > options.count + 1
        return executable == "timeout" || isShell && orScript && runsScript
            || isShell && options.contains { !$0.hasPrefix("--") && $0.contains("c") }
    }

    /// Whether it has not ended.
    public var isRunning: Bool { LocalProcess(pid: pid) == self }

    /// The file name of its executable, such as `soffice.bin` or `vim.basic`.
    package var executable: String {
        PathText.split(FilePath("/proc/\(pid)/exe").linkTarget ?? "").name
    }

    /// When it started, since 1970.
    package var started: Duration {
        var uptime = timespec()
        clock_gettime(CLOCK_BOOTTIME, &uptime)
        let sinceBoot = Duration.seconds(startTicks) / sysconf(Int32(_SC_CLK_TCK))
        return .wallClock - Duration(uptime) + sinceBoot
    }

    /// How many bytes it has written to anything; nil if the kernel does not count them.
    package var bytesWritten: Int64? {
        FilePath("/proc/\(pid)/io").text()?.split(separator: "\n").lazy
            .compactMap { String($0).between("wchar: ", "").flatMap(Int64.init) }.first
    }

    /// Lists the files that it has open now.
    package var openFiles: OpenFiles { OpenFiles(of: pid) }

    /// Whether its command line names a folder's file.
    package func wasStarted(with path: String, in folder: Folder) -> Bool {
        let (directory, name) = PathText.split(folder.key(folder.absolute(path).string))
        let start = FilePath("/proc/\(pid)/cwd").linkTarget ?? "/"
        return (FilePath("/proc/\(pid)/cmdline").text() ?? "").utf8.split(separator: 0).dropFirst()
            .map { String(decoding: $0, as: UTF8.self) }
            .map { PathText.split($0.hasPrefix("/") ? $0 : PathText.join(start, $0)) }
            .contains {
                folder.key($0.name) == name
                    && folder.key(FilePath($0.directory).resolved.string) == directory
            }
    }
}
