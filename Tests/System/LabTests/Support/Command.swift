import Foundation
import TestSupport

typealias Outcome = Command.Outcome

/// Commands of `scripts/lab`.
extension Command {
    /// After this time, timeout(1) terminates the command with status 124.
    static let limitSeconds = 30

    /// The package's directory.
    static let root = URL(fileURLWithPath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent()
        .deletingLastPathComponent()

    /// Runs `scripts/lab` with `arguments` under the lab's name.
    static func lab(_ name: String, _ arguments: [String], seconds: Int = limitSeconds) throws
        -> Outcome
    {
        try Command(
            ["timeout", "\(seconds)", "scripts/lab"] + arguments, in: root,
            environment: environment(lab: name)
        ).outcome()
    }

    /// Starts a command in the package's directory, and appends its output to the files.
    static func start(
        _ command: [String], lab name: String, output: URL, errors: URL
    ) throws -> Child {
        let files = try [output, errors].map { file in
            let descriptor = open(file.path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
            guard descriptor >= 0 else { throw POSIXError(.init(rawValue: errno) ?? .EIO) }
            return FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        }
        return try Child(
            command, in: root, environment: environment(lab: name), output: files[0],
            errors: files[1])
    }

    static func environment(lab name: String) -> [String: String] {
        ProcessInfo.processInfo.environment.merging([
            "LAB_NAME": name, "BYLINE_BIN": Programs.directory.path,
        ]) { $1 }
    }

    /// The text of a file that may still be growing.
    static func text(of file: URL) throws -> String {
        String(decoding: try Data(contentsOf: file), as: UTF8.self)
    }
}
