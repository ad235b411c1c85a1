internal import Dispatch
internal import Glibc
internal import Synchronization
internal import SystemAccess
internal import SystemPackage
internal import UnixSignals

/// A child process that shares this process's group, terminal and standard streams.
final class ChildProcess: Sendable {
    private enum State { case running, stopped, reaped }

    private let pid: pid_t
    private let state = Mutex(State.running)

    /// Runs `command` as a shell would, and runs `body` concurrently.
    ///
    /// - Parameters:
    ///   - output: the descriptor for the command's standard output.
    ///   - afterStart: runs to its end if the command starts, even if that exits at once.
    /// - Returns: its exit code, or 128 plus the number of the signal that ended it.
    static func run(
        _ command: [String], with inherited: InheritedDescriptors,
        output: FileDescriptor = .standardOutput, afterStart: () async -> Void = {},
        beside body: @Sendable (ChildProcess) async -> Void = { _ in }
    ) async -> Int32 {
        let relay = await SignalRelay()
        inherited.keepOnlyThese()
        let child: ChildProcess
        do throws(Errno) {
            child = try ChildProcess(
                command, catching: relay.caught.map(\.rawValue), [output: .standardOutput])
        } catch {
            Output.error(
                "byline: cannot run \(command[0]): \(error); check its name, and that it is "
                    + "executable")
            return error == .noSuchFileOrDirectory ? 127 : 126
        }
        async let _: Void = relay.pass(to: child)
        async let _: Void = body(child)
        await afterStart()
        return await child.wait()
    }

    /// Starts `command`, with the signals that this process catches reset to their default actions.
    ///
    /// - Parameter streams: maps descriptors of this process to the child's standard streams.
    /// - Throws: the error from posix_spawnp(3), such as `ENOENT`.
    init(
        _ command: [String], catching signals: [Int32] = [],
        _ streams: KeyValuePairs<FileDescriptor, FileDescriptor>
    ) throws(Errno) {
        pid = try spawn(command, streams, resetting: signals)
    }

    /// Sends a signal unless the child has exited. Resumes a stopped child so that it can handle
    /// it.
    func send(_ signal: Int32) {
        state.withLock { if $0 != .reaped { kill(pid, signal) } }
        resume()
    }

    /// Suspends the child and all its descendants.
    func stop() {
        state.withLock { state in
            guard state == .running else { return }
            ProcessTree(root: pid).stop()
            state = .stopped
        }
    }

    /// Resumes the child and its descendants if they were suspended.
    func resume() {
        state.withLock { state in
            guard state == .stopped else { return }
            state = .running
            ProcessTree(root: pid).resume()
        }
    }

    private func wait() async -> Int32 {
        await withCheckedContinuation { continuation in
            DispatchQueue.global().async { continuation.resume(returning: self.reap()) }
        }
    }

    private func reap() -> Int32 {
        var info = siginfo_t()
        // Wait without reaping, then reap under the lock, so that no signal is sent to a reused
        // pid.
        while waitid(P_PID, id_t(pid), &info, WEXITED | WNOWAIT) < 0, errno == EINTR {}
        return state.withLock { state in
            var status: Int32 = 0
            waitpid(pid, &status, 0)
            state = .reaped
            let signal = status & 0x7f
            return signal == 0 ? (status >> 8) & 0xff : 128 + signal
        }
    }
}
