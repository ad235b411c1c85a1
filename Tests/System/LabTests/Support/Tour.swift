import Foundation
import TestSupport

/// One command of the manual's tour, and what the page shows of its output.
struct TourStep: CustomStringConvertible {
    /// The editor who types the command.
    let editor: String
    let command: String
    /// The lines below the command; three dots stand for any text.
    fileprivate(set) var shown: [Substring] = []

    var description: String { "\(editor)$ \(command)" }

    /// Whether the command keeps running while the next one is typed.
    var waits: Bool { command.contains("--wait") || command.hasPrefix("byline watch") || isSilent }
    /// Whether the command keeps running without output: in the background, or as an editor.
    var isSilent: Bool { command.hasSuffix(" &") || command.hasPrefix("vim ") }

    /// The steps in the fenced blocks of the page.
    static func all(in page: String) -> [TourStep] {
        var steps: [TourStep] = []
        var isFenced = false
        for line in page.split(separator: "\n", omittingEmptySubsequences: true) {
            if line.hasPrefix("```") {
                isFenced.toggle()
            } else if isFenced, let typed = line.wholeMatch(of: /([A-Z][a-z]+)\$ (.+)/) {
                steps.append(TourStep(editor: String(typed.1), command: String(typed.2)))
            } else if isFenced, !steps.isEmpty {
                steps[steps.count - 1].shown.append(line)
            }
        }
        return steps
    }

    /// Returns whether the output, or its first `count` lines, matches the page. Times, dates and
    /// tokens may differ.
    func isShown(_ output: String, lines count: Int = .max) throws -> Bool {
        // A join that takes over 3 s reports its progress.
        let progress = /byline: (looking for a member|a member has answered)/
        let said = output.split(separator: "\n").filter { !$0.starts(with: progress) }
        let pattern = NSRegularExpression.escapedPattern(
            for: shown.prefix(count).joined(separator: "\n")
        )
        .replacing(#"\.\.\."#, with: #"[\s\S]*"#)
        .replacing(/\d\d:\d\d(:\d\d)?/, with: #"\d\d:\d\d(:\d\d)?"#)
        .replacing(/\d{4}-\d\d-\d\d/, with: #"\d{4}-\d\d-\d\d"#)
        .replacing(/token \d+/, with: #"token \d+"#)
        .replacing("just now", with: #"(just now|\d+ s ago)"#)
        // That column is one cell narrower for "2 s ago".
        .replacing("SINCE ", with: "SINCE ?")
        return try Regex(pattern).wholeMatch(in: said.prefix(count).joined(separator: "\n")) != nil
    }
}

/// A command of the tour as its editor types it, in a shell on the editor's host.
struct TypedCommand {
    private let step: TourStep
    private let process: Child
    private let output: URL

    init(_ step: TourStep, code: String, on host: Host) throws {
        self.step = step
        output = host.directory.appendingPathComponent("typed-\(UUID())")
        var command = step.command.replacing("CODE", with: code).replacing(/\s&$/, with: "")
        // A pipe that stays open stands for the terminal.
        if command.hasPrefix("vim ") { command += " --not-a-term 0<>keys >/dev/null" }
        let home = host.directory.deletingLastPathComponent().path
        let script = "export HOME=\(home); cd; [ -p keys ] || mkfifo keys; exec \(command) 2>&1"
        process = try Command.start(
            ["scripts/lab", "exec", "\(host.number)", "sh", "-c", script],
            lab: host.lab.name, output: output, errors: output)
    }

    /// Waits for all the output in the page, or for its first line if the command keeps running.
    func expectBeginning() async throws {
        try await expect(lines: step.waits ? 1 : .max) { step.waits || !process.isRunning }
    }

    /// Waits for all the output, and then sends SIGINT in case the command is still running.
    func expectEnd() async throws {
        try await expect(lines: .max) { true }
        process.send(SIGINT)
        process.wait()
    }

    /// Terminates the command if it is a running editor, and returns whether it was.
    func quitEditor() -> Bool {
        guard step.command.hasPrefix("vim "), process.isRunning else { return false }
        process.send(SIGTERM)
        process.wait()
        return true
    }

    /// The code that `byline invite` has printed: the last line that is one word.
    var invitationCode: String {
        get throws {
            try Command.text(of: output).split(separator: "\n").last(where: { !$0.contains(" ") })
                .map(String.init) ?? ""
        }
    }

    private func expect(lines: Int, and condition: () -> Bool) async throws {
        try await eventually("\(step) answers as the page shows", within: .seconds(10)) {
            let said = try Command.text(of: output)
            guard try condition() && step.isShown(said, lines: lines) else {
                throw NotAsExpected(description: "it said: \(said)")
            }
            return true
        }
    }
}
