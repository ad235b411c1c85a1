internal import ArgumentParser
internal import BylineClient
internal import JSONRPC
internal import LanguageServer

struct LSPCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lsp",
        abstract: "Run the language server for a code editor.",
        discussion: """
            Your code editor starts this command, and talks to it on standard input and output. In \
            a Byline folder, your first change to a file claims it, and closing it releases it. A \
            diagnostic on the first line shows colleagues' locks, and code actions ask for the \
            file, wait for it or take it over. The manual's page editor/CodeEditors.md has the \
            configuration for Neovim, Emacs, Helix and Vim.

            EXAMPLES
              vim.lsp.start_client({ name = "byline", cmd = { "byline", "lsp" } })
            """)

    /// Some clients append this flag to every server's command.
    @Flag(name: .long, help: .private)
    var stdio = false

    @OptionGroup var home: HomeOption

    func run() async throws {
        let location = try home.location()
        let connection = Connection(.headers, limit: LanguageServerLimits.messageBytes)
        let server = LSPServer(connection: connection, home: location) {
            await DaemonProgram.start(at: location)
        }
        // The protocol asks for status 1 if the editor exits without a shutdown request.
        guard await StdioServer.run(at: location, server.run) else { throw Failure(.other, nil) }
    }
}
