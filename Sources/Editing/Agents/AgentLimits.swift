/// The limits and times of the MCP server and the guard.
public enum AgentLimits {
    /// The largest MCP message. Calls carry ids and notes, never documents.
    public static let messageBytes = 1 << 20
    /// The largest hook input, which contains the whole text that the agent is about to write.
    public static let hookBytes = 64 << 20
    /// How long an MCP server keeps its claims without a call.
    public static let idle = Duration.seconds(900)
    /// How long the guard's claim lasts.
    public static let lease = Duration.seconds(300)

    /// An agent's name, as the daemon limits it.
    static let nameBytes = 64
    /// The tool calls that may be in progress at once.
    static let openCalls = 64
    /// How long `wait` and `ask` block by default, and at most. Clients give up on slow calls.
    static let waitSeconds = (default: 30, maximum: 600)
    /// The tenures that `history` returns by default, and at most.
    static let tenures = (default: 20, maximum: 200)
    /// How long a claim waits for a majority, and a call for its session.
    static let acknowledgements = Duration.seconds(3)
    /// The interval at which a waiting call looks at the lock.
    static let poll = Duration.milliseconds(200)
    /// The holder's time to answer an agent. It is the longest that the daemon allows. When it
    /// ends, a person keeps her lock even if she is idle.
    static let askSeconds = 86_400.0
}
