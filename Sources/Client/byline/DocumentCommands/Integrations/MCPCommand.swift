internal import Agents
internal import ArgumentParser
internal import BylineClient
internal import JSONRPC

struct MCPCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "mcp",
        abstract: "Run the MCP server for an AI agent.",
        discussion: """
            Your agent starts this command, and talks to it on standard input and output. Its \
            tools claim, check, wait for and release articles. The claims carry the agent's name, \
            are shared with no other program, and end with this process. The agent cannot take an \
            article from a person, and a person who asks gets its article within 5 seconds.

            EXAMPLES
              {"mcpServers": {"byline": {"command": "byline", "args": ["mcp"]}}}
              byline mcp --agent fact-checker --idle 5m
            """)

    @Option(
        name: .long,
        help: ArgumentHelp(
            "The agent's name. "
                + "Default: $BYLINE_AGENT, otherwise the name that the agent sends.",
            valueName: "name"))
    var agent: String?

    @Option(
        name: .long,
        help: ArgumentHelp(
            "Release the agent's claims after this time without a call.", valueName: "duration"))
    var idle = DurationArgument(duration: AgentLimits.idle)

    @OptionGroup var home: HomeOption

    func validate() throws {
        guard idle.seconds >= 1 else { throw ValidationError("--idle must be at least 1s") }
    }

    func run() async throws {
        let location = try home.location()
        let server = MCPServer(
            connection: Connection(.lines, limit: AgentLimits.messageBytes),
            home: location, agent: AgentOption.name(agent),
            idleLimit: idle.duration)
        await StdioServer.run(at: location, server.run)
    }
}
