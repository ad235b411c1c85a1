internal import Glibc

/// Runs an external helper program, such as systemctl or xdg-open.
enum HelperProgram {
    /// Runs `command` until it exits. Discards its output, except standard error if `showsErrors`.
    ///
    /// - Parameter output: a descriptor that gets its standard output instead.
    /// - Returns: its exit status, 127 if it cannot be started, or 0 if the task is cancelled.
    static func run(_ command: [String], showsErrors: Bool = false, output: Int32? = nil) async
        -> Int32
    {
        let nothing = open("/dev/null", O_RDWR | O_CLOEXEC)
        defer { close(nothing) }
        let errors = showsErrors ? STDERR_FILENO : nothing
        let child = try? ChildProcess(
            command,
            [nothing: STDIN_FILENO, output ?? nothing: STDOUT_FILENO, errors: STDERR_FILENO])
        guard let child else { return 127 }
        return await child.waitForExit() ?? 0
    }
}
