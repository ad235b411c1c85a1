public import Foundation
internal import Synchronization

/// A program that a test runs to completion, in the namespaces of the calling thread.
public final class Command: Sendable {
    private let words: [String]
    private let directory: URL?
    private let environment: [String: String]?
    private let input: FileHandle?
    private let output: FileHandle?
    private let child = Mutex<Child?>(nil)

    /// Creates a command without starting it. `Child` describes the parameters.
    ///
    /// - Parameter output: the destination of standard output; nil captures it in the outcome.
    public init(
        _ words: [String], in directory: URL? = nil, environment: [String: String]? = nil,
        input: FileHandle? = nil, output: FileHandle? = nil
    ) {
        self.words = words
        self.directory = directory
        self.environment = environment
        self.input = input
        self.output = output
    }

    /// Runs a program, blocks until it exits, and returns its output. Throws unless it exits with
    /// 0.
    @discardableResult
    public static func run(_ words: String...) throws -> String {
        try run(words)
    }

    /// Like the variadic `run`, for an array of arguments.
    @discardableResult
    public static func run(_ words: [String]) throws -> String {
        let outcome = try Command(words).outcome()
        guard outcome.status == 0 else {
            throw NotAsExpected(description: "\(words.joined(separator: " ")): \(outcome)")
        }
        return outcome.output
    }

    /// Runs the program and blocks until it exits.
    public func outcome() throws -> Outcome {
        let run = try start()
        return try run.outcome(of: run.child.wait())
    }

    /// Runs the program until it exits. Cancellation, such as a test timeout, terminates it.
    public func result() async throws -> Outcome {
        let run = try start()
        let ending = await withTaskCancellationHandler {
            await run.child.end()
        } onCancel: {
            run.child.send(SIGKILL)
        }
        return try run.outcome(of: ending)
    }

    /// Sends SIGINT, as Ctrl-C does.
    public func interrupt() { send(SIGINT) }

    /// Sends a signal to the running program.
    public func send(_ signal: Int32) { child.withLock { $0 }?.send(signal) }

    private func start() throws -> Run {
        let said = try Self.scratchFile()
        let errors = try Self.scratchFile()
        // The program can act before its spawn has returned, so `interrupt` must wait for that.
        return try child.withLock { child in
            let started = try Child(
                words, in: directory, environment: environment, input: input,
                output: output ?? said, errors: errors)
            child = started
            return Run(child: started, output: said, errors: errors)
        }
    }

    /// Returns an unlinked temporary file. Unlike a pipe, it never blocks the writer.
    private static func scratchFile() throws -> FileHandle {
        guard let file = tmpfile() else { throw POSIXError(.init(rawValue: errno) ?? .EIO) }
        defer { fclose(file) }
        return FileHandle(
            fileDescriptor: fcntl(fileno(file), F_DUPFD_CLOEXEC, 3), closeOnDealloc: true)
    }

    private struct Run {
        let child: Child
        let output: FileHandle
        let errors: FileHandle

        func outcome(of ending: Child.Ending) throws -> Outcome {
            let texts = try [output, errors].map { file in
                try file.seek(toOffset: 0)
                return String(decoding: try file.readToEnd() ?? Data(), as: UTF8.self)
            }
            return Outcome(status: ending.status, output: texts[0], errors: texts[1])
        }
    }
}

extension Command {
    /// The result of a finished program.
    public struct Outcome: CustomStringConvertible, Sendable {
        /// The exit status, as a shell reports it.
        public let status: Int32
        /// Its standard output.
        public let output: String
        /// Its standard error.
        public let errors: String

        /// Creates an outcome.
        public init(status: Int32, output: String, errors: String) {
            self.status = status
            self.output = output
            self.errors = errors
        }

        /// The status and both streams, for failure messages.
        public var description: String { "exit \(status), stdout: \(output), stderr: \(errors)" }

        /// The last word of the output, which is where `byline invite` prints its code.
        public var lastWord: String {
            output.split(whereSeparator: \.isWhitespace).last.map(String.init) ?? ""
        }

        /// Decodes the output as JSON.
        public func decoded<Value: Decodable>(as type: Value.Type = Value.self) throws -> Value {
            do {
                return try JSONDecoder().decode(type, from: Data(output.utf8))
            } catch {
                throw NotAsExpected(description: "not JSON of \(type): \(self)")
            }
        }
    }
}
