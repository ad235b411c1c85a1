internal import BylineClient
internal import Foundation
internal import Subprocess
internal import Synchronization
internal import SystemPackage

/// One run of a hook, in its own process group and with one event as its input.
final class HookProcess: Sendable {
    private let path: String
    private let limits: HookLimits
    private let configuration: Configuration
    private let captured = Mutex<[UInt8]>([])
    private let processGroup = Mutex<pid_t?>(nil)

    init(path: String, in directory: String, environment: [String: String], limits: HookLimits) {
        self.path = path
        self.limits = limits
        var options = PlatformOptions()
        options.processGroupID = 0
        // SIGKILL follows the last step.
        options.teardownSequence = [
            .gracefulShutDown(toProcessGroup: true, allowedDurationToNextStep: limits.grace)
        ]
        let variables = environment.map { (Environment.Key(stringLiteral: $0.key), $0.value) }
        configuration = Configuration(
            executable: .path(FilePath(path)),
            environment: .custom(Dictionary(uniqueKeysWithValues: variables)),
            workingDirectory: FilePath(directory), platformOptions: options)
    }

    /// The start of what the hook wrote to standard output and standard error.
    var output: String {
        String(decoding: captured.withLock { $0 }, as: UTF8.self)
            .trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// Runs the hook, and terminates it at its timeout or when the task is cancelled.
    ///
    /// - Returns: a description of the failure, or nil if the hook succeeded.
    /// - Throws: ``Obstacle`` if the hook cannot be started.
    func run(input: Data) async throws -> String? {
        let pipe = try pipe(containing: input)
        defer { try? pipe.close() }
        let start = ContinuousClock.now
        let status = try await withThrowingTaskGroup(of: TerminationStatus?.self) { group in
            group.addTask { try await self.execute(input: pipe) }
            group.addTask {
                try? await Task.sleep(for: self.limits.timeout)
                return nil
            }
            defer { group.cancelAll() }
            return try await group.next() ?? nil
        }
        switch status {
        case .exited(0): return nil
        case .exited(let code): return "exited with status \(code)"
        case .signaled(let signal): return "was terminated by signal \(signal)"
        case nil:
            await killGroup(at: min(start + limits.timeout, .now) + limits.grace)
            return "did not finish within \(limits.timeout) and was terminated: move "
                + "long-running work to a separate program"
        }
    }

    /// Kills what is left of the hook's process group when the grace period ends. The teardown
    /// stops as soon as the hook itself has exited, although its children may ignore SIGTERM.
    private func killGroup(at deadline: ContinuousClock.Instant) async {
        guard let group = processGroup.withLock({ $0 }) else { return }
        // A task of its own, because the daemon's shutdown must not cut the grace period short.
        await Task {
            while kill(-group, 0) == 0 {
                guard ContinuousClock.now < deadline else { return _ = kill(-group, SIGKILL) }
                try? await Task.sleep(for: HookLimits.groupPoll)
            }
        }.value
    }

    private func execute(input: FileDescriptor) async throws -> TerminationStatus? {
        do {
            return try await Subprocess.run(
                configuration, input: .fileDescriptor(input, closeAfterSpawningProcess: false),
                output: .sequence, error: .combinedWithOutput
            ) { execution in
                processGroup.withLock { $0 = execution.processIdentifier.value }
                for try await part in execution.standardOutput {
                    let bytes = part.withUnsafeBytes { [UInt8]($0) }
                    captured.withLock { $0 += bytes.prefix(HookLimits.outputBytes - $0.count) }
                }
            }.terminationStatus
        } catch {
            guard !Task.isCancelled else { return nil }
            let cause = (error as? SubprocessError)?.underlyingError.map { "\($0)" } ?? "\(error)"
            throw Obstacle(
                "\(path) cannot be run: \(cause); a script must begin with a line such as #!/bin/sh"
            )
        }
    }

    /// Returns the read end of a pipe that already holds the event, so that the daemon neither
    /// waits for a hook that does not read nor writes to one that has exited.
    private func pipe(containing input: Data) throws(Obstacle) -> FileDescriptor {
        guard let ends = try? FileDescriptor.pipe() else {
            throw Obstacle("\(path) cannot be run: too many files are open; close some programs")
        }
        defer { try? ends.writeEnd.close() }
        _ = fcntl(ends.writeEnd.rawValue, F_SETFL, O_NONBLOCK)
        guard (try? ends.writeEnd.writeAll(input)) != nil else {
            try? ends.readEnd.close()
            throw Obstacle(
                "\(path) was not run: its event has \(input.count) bytes, and the limit is "
                    + "\(HookLimits.eventBytes)")
        }
        return ends.readEnd
    }
}
