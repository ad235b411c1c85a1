internal import BylineClient
internal import Foundation
internal import Subprocess
internal import SystemAccess
internal import SystemPackage

/// Runs `bylined` again, as the gateway, as a seat's daemon, or to let a seat join.
package enum Child {
    /// Stops this process when its parent ends, even if that is killed. The parent holds the other
    /// end of standard input.
    package static func followParent() {
        Thread.detachNewThread {
            while getchar() != EOF {}
            kill(getpid(), SIGTERM)
        }
    }

    /// Runs a daemon until it ends, or until the task is cancelled. Returns why it has ended.
    ///
    /// - Parameter log: receives each line of the daemon's log.
    static func serve(_ arguments: [String], log: @escaping @Sendable (String) -> Void) async
        -> String
    {
        var last = "it has ended"
        do {
            let result = try await Subprocess.run(
                configuration(arguments), input: .inputWriter, output: .sequence,
                error: .combinedWithOutput
            ) { execution in
                for try await line in execution.standardOutput.strings() {
                    let failure = try? APICoding.decode(APIError.self, from: Data(line.utf8))
                    last = failure?.message ?? line.trimmingCharacters(in: .newlines)
                    log(last)
                }
            }
            if case .signaled(let signal) = result.terminationStatus {
                return "it was ended by signal \(signal)"
            }
            return last
        } catch {
            return "it cannot be run (\(error)); install Byline again"
        }
    }

    /// Runs a command, and returns the JSON that it prints.
    static func answer<Answer: Decodable>(_ arguments: [String], input: String) async throws
        -> Answer
    {
        let result = try await Subprocess.run(
            configuration(arguments), input: .string(input + "\n"),
            output: .bytes(limit: SeatLimits.messageBytes),
            error: .discarded)
        guard result.terminationStatus.isSuccess else {
            throw (try? APICoding.decode(APIError.self, from: Data(result.standardOutput)))
                ?? APIError(.failed, "the guest account's program ended unexpectedly; try again")
        }
        return try APICoding.decode(Answer.self, from: Data(result.standardOutput))
    }

    private static func configuration(_ arguments: [String]) -> Configuration {
        var options = PlatformOptions()
        options.teardownSequence = [
            .gracefulShutDown(allowedDurationToNextStep: SeatLimits.stopTime)
        ]
        // The host's settings, its desktop and its service manager are not the child's.
        var variables: [Environment.Key: String] = ["LIBDISPATCH_LOG": "NO"]
        for name in ["TZ", "LD_LIBRARY_PATH"] {
            variables[.init(stringLiteral: name)] = ProcessInfo.processInfo.environment[name]
        }
        return Configuration(
            executable: .path(FilePath(program)), arguments: Arguments(arguments),
            environment: .custom(variables), platformOptions: options)
    }

    /// The path of this program. After an upgrade it leads to the new version.
    private static let program =
        FilePath.ownProgram.string
        .replacing(" (deleted)", with: "")
}
