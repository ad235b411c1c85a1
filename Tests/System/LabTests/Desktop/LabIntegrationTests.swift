import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// `byline lsp`, driven message by message.
    @Suite struct LanguageServer {
        @Test(arguments: [
            "lifecycle", "handover", "takeover", "death", "restart", "garbage", "false_saves",
            "cut_off", "stale_reader",
        ])
        func `the language server claims, saves and releases as a code editor works`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "language_server")
        }

        @Test
        func `a client's copy of the locks stays correct through a colleague's quick restarts`()
            async throws
        {
            try await Lab.play("quick_restarts", of: "mirror")
        }

        @Test(arguments: ["lifecycle", "takeover"])
        func `under quorum, the language server claims, releases and survives a take-over`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "language_server", policy: "quorum")
        }
    }

    /// Real editors with the manual's configuration.
    @Suite(.enabled(if: Lab.hasCodeEditors, "needs the editors that scripts/test installs"))
    struct CodeEditors {
        @Test(arguments: ["neovim", "emacs", "helix", "vim_beside_watcher"])
        func `Neovim, Emacs, Helix and Vim can claim, save, lose and take over an article`(
            editor: String
        ) async throws {
            try await Lab.play(editor, of: "code_editors")
        }

        @Test(arguments: ["neovim_beside_watcher", "emacs_save_as", "helix_saves_and_quits"])
        func `a code editor's saves are recorded correctly beside the folder watcher`(
            scenario: String
        )
            async throws
        {
            try await Lab.play(scenario, of: "code_editors")
        }
    }

    /// code-server with the packaged extension, in Chromium.
    @Suite(.enabled(if: Lab.hasCodeServer, "needs the code-server that scripts/test installs"))
    struct VSCode {
        @Test(arguments: ["two_editors", "ordinary_day", "outages"])
        func `VS Code claims at the first key, and is read-only while a colleague has the file`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "vscode", seconds: 600)
        }
    }

    /// `byline mcp` and `byline guard`.
    @Suite(.enabled(if: Lab.hasMCPClient, "needs PyPI's mcp, which scripts/test installs"))
    struct Agents {
        @Test(arguments: [
            "stateless", "handshake", "people_first", "lifetime", "garbage", "guard", "names",
            "batches", "hooks",
        ])
        func `an agent that uses MCP or the guard may write only while it holds the article`(
            scenario: String
        ) async throws {
            try await Lab.play(scenario, of: "agents", python: Lab.python)
        }

        @Test(arguments: ["stateless", "people_first"])
        func `under quorum, an agent claims over MCP and gives way to people`(scenario: String)
            async throws
        {
            try await Lab.play(scenario, of: "agents", policy: "quorum", python: Lab.python)
        }
    }
}

extension Lab {
    fileprivate static let python = "\(Command.root.path)/.build/python/bin/python"

    fileprivate static let hasMCPClient = (try? Command.run(python, "-c", "import mcp")) != nil

    fileprivate static let hasCodeServer = FileManager.default.fileExists(
        atPath: "\(Command.root.path)/.build/code-server/bin/code-server")

    fileprivate static let hasCodeEditors =
        hasEditors
        && [
            "/usr/bin/nvim", "/usr/share/doc/elpa-eglot", "/usr/share/doc/vim-ale",
            "\(Command.root.path)/.build/editors/bin/hx",
        ].allSatisfy(FileManager.default.fileExists)

    /// Runs a scenario of a script in `integrations` for Ada and Grace. It starts their daemons.
    /// With `emptyHosts`, the scenario gets that many hosts without a newsroom instead.
    static func play(
        _ scenario: String, of script: String, policy: String = "advisory",
        python: String = "/usr/bin/python3", seconds: Int = 300, emptyHosts: Int? = nil
    ) async throws {
        try await with(hosts: emptyHosts ?? 2) { lab in
            if emptyHosts == nil { try await lab.found(["Ada", "Grace"], policy: policy) }
            let path = "Tests/System/LabTests/integrations/\(script).py"
            let outcome = try await Command(
                ["timeout", "\(seconds)", python, "-B", path, scenario]
                    + lab.hosts.map(\.home.path),
                in: Command.root, environment: Command.environment(lab: lab.name)
            ).result()
            guard outcome.status == 0 else { throw NotAsExpected(description: "\(outcome)") }
        }
    }
}
