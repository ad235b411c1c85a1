import Foundation
import TestSupport

/// A program in a terminal on a workstation.
struct Terminal {
    private let station: Workstation
    private let socket: String

    /// Starts a shell command in the folder.
    init(_ station: Workstation, _ command: String) throws {
        self.station = station
        socket = "\(station.home)/tmux-\(UUID().uuidString.prefix(8))"
        try station.sh(#"tmux -u -S "$1" new-session -d -x 200 -y 50 "exec $2""#, socket, command)
    }

    static func vim(_ station: Workstation, _ name: String) throws -> Terminal {
        try Terminal(station, "vim -u NONE -N -i NONE '\(name)'")
    }

    /// Types keys as tmux names them: a text, or `Enter`, `Escape` or `C-x`.
    func type(_ keys: String...) throws {
        for key in keys { try tmux("send-keys", key) }
    }

    /// Waits until the screen contains a text.
    func shows(_ text: String, line: Int = #line, file: String = #fileID) async throws {
        try await eventually(
            "the screen shows \(text)", within: .seconds(25), line: line, file: file
        ) {
            let screen = try tmux("capture-pane", "-p", "-J")
            guard screen.contains(text) else { throw NotAsExpected(description: screen) }
            return true
        }
    }

    /// Runs outside the folder, whose server may be away.
    @discardableResult
    private func tmux(_ arguments: String...) throws -> String {
        let host = station.host
        let outcome = try host.run(["env"] + host.environment + ["tmux", "-S", socket] + arguments)
        guard outcome.status == 0 else { throw NotAsExpected(description: "\(outcome)") }
        return outcome.output
    }

    /// Kills the program to simulate a crash.
    func kill() throws {
        try station.sh(#"kill -9 "$(tmux -S "$1" display-message -p '#{pane_pid}')""#, socket)
    }
}

/// A headless LibreOffice on a workstation, with one document at a time.
struct Office {
    private let station: Workstation
    private let pipe = "byline\(UUID().uuidString.prefix(8))"
    private let process: Child

    init(_ station: Workstation) throws {
        self.station = station
        process = try station.start([
            "soffice", "--headless", "--norestore", "--accept=pipe,name=\(pipe);urp;",
        ])
    }

    /// Runs a command of `office.py`, and returns its output.
    @discardableResult
    func callAsFunction(_ verb: String, _ argument: String = "") async throws -> String {
        // Its first start creates a profile, which takes long on a busy machine. A slow command
        // must not be cut short and repeated: LibreOffice would carry out both.
        let limit = 100
        return try await eventually("LibreOffice answers", within: .seconds(limit)) {
            () -> String? in
            let outcome = try station.attempt(
                #"/usr/bin/python3 "$(dirname "$(command -v byline)")/office.py" "$@""#,
                [pipe, verb, argument], seconds: limit)
            guard outcome.status == 0 else { throw NotAsExpected(description: "\(outcome)") }
            return outcome.output.trimmingCharacters(in: .newlines)
        }
    }

    /// Kills LibreOffice's process group to simulate a crash.
    func kill() {
        killpg(process.pid, SIGKILL)
        process.wait()
        _ = try? Command.run("sh", "-c", "rm -f /tmp/OSL_PIPE_*_\(pipe)")
    }
}
