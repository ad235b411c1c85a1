import APITestSupport
import BylineClient
import Foundation
import TestSupport

/// A `byline` that runs while the test goes on. It ends with its last reference.
final class BackgroundCommand {
    private let command: Command
    private let task: Task<Int32, any Error>
    private let path: String
    private let world: OfficeWorld

    init(_ arguments: [String], home: String, in world: OfficeWorld) {
        let path = "\(world.directory)/\(UUID())"
        let command = Command(
            arguments, home: home, script: #"exec "$0" "$@" >\#(path).1 2>\#(path).2"#)
        self.command = command
        self.path = path
        self.world = world
        task = Task { try await command.result().status }
    }

    deinit { task.cancel() }

    private func text(_ descriptor: Int) -> String {
        (try? String(contentsOfFile: "\(path).\(descriptor)", encoding: .utf8)) ?? ""
    }

    /// Waits until either stream has the words.
    ///
    /// - Parameter step: the simulated time that passes between two looks.
    func prints(_ words: String, advancing step: Duration = .zero) async throws {
        try await eventually("it prints \(words)", within: .generous) { () -> Bool in
            let printed = text(1) + text(2)
            if printed.contains(words) { return true }
            await world.advance(by: step)
            throw NotAsExpected(description: printed)
        }
        await world.settle()
    }

    func send(_ signal: Int32) { command.send(signal) }

    func result(interrupting: Bool = false) async throws -> Command.Outcome {
        if interrupting { command.interrupt() }
        let status = try await withTaskCancellationHandler {
            try await task.value
        } onCancel: { [task] in
            task.cancel()
        }
        return Command.Outcome(status: status, output: text(1), errors: text(2))
    }
}

extension TestDaemon {
    /// Runs the real program. No simulated time passes until it has ended.
    func command(_ arguments: [String]) async throws -> Command.Outcome {
        try await request { _ in try await Command.run(arguments, home: home.state) }
    }

    func command(_ arguments: String...) async throws -> Command.Outcome {
        try await command(arguments)
    }

    func spawn(_ arguments: String..., at server: TestServer? = nil) -> BackgroundCommand {
        BackgroundCommand(arguments, home: server?.home ?? home.state, in: world)
    }
}
