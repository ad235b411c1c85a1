internal import ArgumentParser
internal import BylineClient
internal import FoundationEssentials
internal import Glibc
internal import HelperPrograms
internal import Synchronization
internal import SystemAccess
internal import SystemPackage

/// Runs `bylined`: as the daemon, or for an operation that needs the network or the database.
enum DaemonProgram {
    /// Runs `bylined` and decodes its JSON output, which must fit in a pipe's buffer.
    ///
    /// - Throws: ``Failure``, or else its exit status. It has already printed the error.
    static func ask<Answer: Decodable>(
        _ arguments: [String], with inherited: InheritedDescriptors = InheritedDescriptors()
    ) async throws -> Answer {
        let (reader, writer) = try pipe()
        defer { try? reader.close() }
        let status = await ChildProcess.run([path] + arguments, with: inherited, output: writer)
        try? writer.close()
        let output = try Data(contentsOf: reader)
        guard status != 0 else { return try APICoding.decode(Answer.self, from: output) }
        guard let known = ExitStatus(rawValue: status) else { throw ExitCode(status) }
        let error = try? APICoding.decode(APIError.self, from: output)
        var failure = Failure(known, error?.message ?? "bylined has failed; see its error output")
        failure.isPrinted = true
        throw failure
    }

    /// Runs `bylined`, and decodes its JSON output as soon as it has closed that. Unlike ``ask``,
    /// it does not wait for the process, which a stalled disk can keep from ending.
    static func readOutput<Answer: Decodable>(_ arguments: [String]) async throws -> Answer {
        let (reader, writer) = try pipe()
        defer { try? reader.close() }
        let status = Task {
            let isOpen = Atomic(true)
            let closeOnce = { @Sendable in
                if isOpen.exchange(false, ordering: .relaxed) { try? writer.close() }
            }
            let status = await ChildProcess.run(
                [path] + arguments, with: InheritedDescriptors(), output: writer,
                beside: { _ in closeOnce() })
            closeOnce()
            return status
        }
        let output = await onThread { (try? Data(contentsOf: reader)) ?? Data() }
        guard !output.isEmpty else { throw ExitCode(await status.value) }
        return try APICoding.decode(Answer.self, from: output)
    }

    /// Starts the daemon so that it outlives this process, and returns whether it answers.
    static func start(at home: HomeLocation) async -> Bool {
        guard !home.hasUnit else { return await UserUnit.control("start") }
        return await launch(home.named.map { ["--home", $0] } ?? [], serving: home.socket)
    }

    /// Starts `bylined` in a session of its own unless the socket answers, and returns whether the
    /// socket answers before that process ends.
    static func launch(_ arguments: [String], serving socket: String) async -> Bool {
        let client = DaemonClient(socketPath: socket)
        guard await !client.isListening() else { return true }
        guard let (reader, writer) = try? pipe() else { return false }
        defer { try? reader.close() }
        let status = await HelperProgram.run(
            ["setsid", "--fork", path] + arguments, output: writer)
        try? writer.close()
        let end = ContinuousClock.now + CommandLimits.daemonStart
        var output = pollfd(fd: reader.rawValue, events: 0, revents: 0)
        var deadline = end
        while status == 0, .now < deadline, await !client.isListening() {
            // It may have ended because another process has just started the daemon.
            if deadline == end, poll(&output, 1, 0) > 0 {
                deadline = .now + CommandLimits.rivalStart
            }
            guard (try? await Task.sleep(for: .milliseconds(100))) != nil else { return false }
        }
        return await client.isListening()
    }

    /// The `bylined` installed beside this program, or else the first in the search path.
    static var path: String {
        let beside = FilePath.ownProgram.directory.appending("bylined")
        return beside.permits(.execute) ? beside.string : "bylined"
    }

    /// Makes `text` the standard input of the next child, so that other users cannot read it. The
    /// text must fit in a pipe's buffer.
    static func putOnStandardInput(_ text: String) throws(Failure) {
        let (reader, writer) = try pipe()
        do {
            try writer.closeAfter { _ = try writer.writeAll(text.utf8) }
            try reader.closeAfter { _ = try reader.duplicate(as: .standardInput) }
        } catch {
            throw Failure(.other, "cannot create a pipe: \(error)")
        }
    }

    /// Runs any program, and returns its output, which must fit in a pipe's buffer.
    static func output(of command: [String]) async -> String {
        guard let (reader, writer) = try? pipe() else { return "" }
        defer { try? reader.close() }
        _ = await HelperProgram.run(command, output: writer)
        try? writer.close()
        return String(decoding: (try? Data(contentsOf: reader)) ?? Data(), as: UTF8.self)
    }

    private static func pipe() throws(Failure) -> (FileDescriptor, FileDescriptor) {
        do {
            // A child that inherited a second copy of its output could not close that output.
            return try FileDescriptor.pipe(options: .closeOnExec)
        } catch {
            throw Failure(.other, "cannot create a pipe: \(error)")
        }
    }
}
