internal import Glibc
internal import Subprocess
internal import SystemPackage

/// Runs an external program, such as systemctl or xdg-open.
package enum HelperProgram {
    /// Runs `command` until it exits. Discards its output, except standard error if `showsErrors`.
    ///
    /// - Parameter output: a descriptor that gets its standard output instead.
    /// - Returns: its exit status, 127 if it cannot be started, or 0 if the task is cancelled.
    package static func run(_ command: [String], showsErrors: Bool = false, output: Int32? = nil)
        async -> Int32
    {
        let (statuses, status) = AsyncStream<Int32>.makeStream()
        // In a task of its own, because a cancellation must not end a browser or a save.
        Task {
            status.yield(await exitStatus(of: command, showsErrors: showsErrors, output: output))
        }
        return await statuses.first { _ in true } ?? 0
    }

    private static func exitStatus(of command: [String], showsErrors: Bool, output: Int32?) async
        -> Int32
    {
        let nothing = open("/dev/null", O_WRONLY | O_CLOEXEC)
        defer { close(nothing) }
        func stream(_ descriptor: Int32) -> FileDescriptorOutput {
            .fileDescriptor(FileDescriptor(rawValue: descriptor), closeAfterSpawningProcess: false)
        }
        let result = try? await Subprocess.run(
            command[0].hasPrefix("/") ? .path(FilePath(command[0])) : .name(command[0]),
            arguments: Arguments(Array(command.dropFirst())), output: stream(output ?? nothing),
            error: stream(showsErrors ? STDERR_FILENO : nothing))
        return switch result?.terminationStatus {
        case .exited(let status): status
        case .signaled(let signal): 128 + signal
        case nil: 127
        }
    }
}
