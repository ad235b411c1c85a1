internal import BylineClient
internal import Foundation
internal import Subprocess
internal import SystemPackage

/// Runs `byline` for the editor. The daemon itself never opens her files.
struct EditorsCommand {
    struct Failure: Error {
        let description: String
        var status: Int32?
    }

    let home: HomeLocation

    /// - Parameter name: a command, with its subcommand if it has one.
    func run(_ name: String, _ arguments: String...) async throws(Failure) {
        if let failure = try await start(name, arguments).failure { throw failure }
    }

    /// Returns the JSON that a command prints, whatever its exit status is.
    func answer<Answer: Decodable>(_ name: String, _ arguments: String...) async throws(Failure)
        -> Answer
    {
        let (output, failure) = try await start(name, arguments)
        guard let answer = try? APICoding.decode(Answer.self, from: Data(output)) else {
            throw failure ?? Failure(description: "byline has another version; install it again")
        }
        return answer
    }

    private func start(_ name: String, _ arguments: [String]) async throws(Failure) -> (
        output: [UInt8], failure: Failure?
    ) {
        let daemon =
            (try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")) ?? ""
        var command = [FilePath(daemon).removingLastComponent().appending("byline").string]
        command += name.split(separator: " ").map(String.init)
        command += (home.named == nil ? [] : ["--home", home.state]) + arguments
        if ProcessInfo.processInfo.environment["SYSTEMD_EXEC_PID"] == "\(getpid())" {
            // LibreOffice must not share this service's sandbox, nor end with it.
            command =
                [
                    "/usr/bin/systemd-run", "--user", "--quiet", "--collect", "--pipe",
                    "--property=KillMode=process",
                ]
                + command.map { $0.replacing("$", with: "$$") }
        }
        do {
            let result = try await Subprocess.run(
                .path(FilePath(command[0])), arguments: Arguments(Array(command.dropFirst())),
                output: .bytes(limit: 1 << 26), error: .bytes(limit: 1 << 16))
            guard !result.terminationStatus.isSuccess else { return (result.standardOutput, nil) }
            let line = String(decoding: result.standardError, as: UTF8.self).split(separator: "\n")
                .last
            let text = line?.trimmingPrefix("byline: ") ?? "it has failed; try again"
            var failure = Failure(description: String(text))
            if case .exited(let status) = result.terminationStatus { failure.status = status }
            return (result.standardOutput, failure)
        } catch {
            throw Failure(description: "\(command[0]) cannot be started; install Byline again")
        }
    }
}
