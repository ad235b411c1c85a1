internal import BylineClient
internal import CSpawn
internal import Foundation

/// A running hook, in its own process group, with one event as its input.
final class HookProcess {
    private let pid: pid_t
    private let output: Int32
    /// The hook's standard output and standard error, up to `HookLimits.outputBytes`.
    private(set) var said: [UInt8] = []
    private var isOutputOpen = true

    /// Starts `path` in `directory` with the given environment.
    ///
    /// - Throws: ``Obstacle`` if the process cannot be started.
    init(
        path: String, in directory: String, environment: [String: String], input: Data
    ) throws(Obstacle) {
        let inbound = try Self.pipe(for: path)
        defer { close(inbound.read) }
        try Self.fill(inbound.write, with: input, for: path)
        let outbound = try Self.pipe(for: path)
        defer { close(outbound.write) }
        output = outbound.read
        _ = fcntl(output, F_SETFL, O_NONBLOCK)
        do throws(Obstacle) {
            pid = try Self.spawn(
                path, in: directory, environment, streams: [inbound.read, outbound.write])
        } catch {
            close(outbound.read)
            throw error
        }
    }

    deinit { close(output) }

    /// Waits for the hook to exit. Sends SIGTERM to its group at the deadline, which may move
    /// earlier, and SIGKILL after the grace period.
    ///
    /// - Returns: A description of the failure, or nil if the hook succeeded.
    func end(within limits: HookLimits, deadline: () -> ContinuousClock.Instant) -> String? {
        var asked: ContinuousClock.Instant?
        var isKilled = false
        while true {
            // The output usually closes when the hook exits, which ends this wait early.
            read(within: HookLimits.lookMilliseconds)
            var status: Int32 = 0
            if waitpid(pid, &status, WNOHANG) == pid {
                read(within: 0)
                guard asked == nil else {
                    return "did not finish within \(limits.patience) and was terminated: move "
                        + "long-running work to a separate program"
                }
                let (signal, code) = (status & 0x7f, (status >> 8) & 0xff)
                if signal != 0 { return "was terminated by signal \(signal)" }
                return code == 0 ? nil : "exited with status \(code)"
            }
            let now = ContinuousClock.now
            if let asked, !isKilled, now - asked >= limits.grace {
                kill(-pid, SIGKILL)
                isKilled = true
            } else if asked == nil, now >= deadline() {
                kill(-pid, SIGTERM)
                asked = now
            }
        }
    }

    /// Reads the available output, waiting up to `milliseconds` for it.
    private func read(within milliseconds: Int32) {
        var wanted = pollfd(fd: isOutputOpen ? output : -1, events: Int16(POLLIN), revents: 0)
        guard poll(&wanted, 1, milliseconds) > 0 else { return }
        var bytes = [UInt8](repeating: 0, count: HookLimits.outputBytes)
        let count = Foundation.read(output, &bytes, bytes.count)
        if count == 0 { isOutputOpen = false }
        let room = HookLimits.outputBytes - said.count
        if count > 0 && room > 0 { said += bytes.prefix(min(count, room)) }
    }

    // MARK: Starting

    private static func pipe(for path: String) throws(Obstacle) -> (read: Int32, write: Int32) {
        var ends: [Int32] = [-1, -1]
        guard Foundation.pipe(&ends) == 0 else {
            throw Obstacle(
                "\(path) cannot be run: \(String(cString: strerror(errno))); close some programs")
        }
        return (ends[0], ends[1])
    }

    /// Writes the whole event to the pipe before the hook starts, so the write cannot block or find
    /// the pipe closed. Closes the write end.
    private static func fill(
        _ end: Int32, with input: Data, for path: String
    ) throws(Obstacle) {
        defer { close(end) }
        _ = fcntl(end, F_SETFL, O_NONBLOCK)
        let written = input.withUnsafeBytes { write(end, $0.baseAddress, $0.count) }
        guard written == input.count else {
            throw Obstacle(
                "\(path) was not run: its event has \(input.count) bytes, and the limit is "
                    + "\(HookLimits.eventBytes)")
        }
    }

    private static func spawn(
        _ path: String, in directory: String, _ environment: [String: String], streams: [Int32]
    ) throws(Obstacle) -> pid_t {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_addchdir_np(&actions, directory)
        posix_spawn_file_actions_adddup2(&actions, streams[0], 0)
        posix_spawn_file_actions_adddup2(&actions, streams[1], 1)
        posix_spawn_file_actions_adddup2(&actions, streams[1], 2)
        // A leftover process that inherited the daemon's lock or port would block the next daemon.
        posix_spawn_file_actions_addclosefrom_np(&actions, 3)

        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        var all = sigset_t()
        sigfillset(&all)
        posix_spawnattr_setsigdefault(&attributes, &all)
        var none = sigset_t()
        sigemptyset(&none)
        posix_spawnattr_setsigmask(&attributes, &none)
        posix_spawnattr_setpgroup(&attributes, 0)
        posix_spawnattr_setflags(
            &attributes,
            Int16(POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETPGROUP))

        var arguments = [strdup(path), nil]
        var variables = environment.sorted { $0.key < $1.key }
            .map { strdup("\($0.key)=\($0.value)") }
        variables.append(nil)
        defer { for text in arguments + variables { free(text) } }
        var pid: pid_t = 0
        let problem = posix_spawn(&pid, path, &actions, &attributes, &arguments, &variables)
        guard problem == 0 else {
            throw Obstacle(
                "\(path) cannot be run: \(String(cString: strerror(problem))); a script "
                    + "must begin with a line such as #!/bin/sh")
        }
        return pid
    }
}
