package import BylineClient

/// The rules by which an agent recognizes, continues and gives up its claims.
///
/// An agent may use the MCP server and the guard (a hook that runs before its edits) together. Both
/// put the agent's process id into their claims, and so recognize each other's claims.
package struct AgentClaims: Sendable {
    package enum Program: String, Sendable {
        case mcp = "byline mcp"
        case `guard` = "byline guard"
    }

    /// How the MCP server or the guard gets an article for its agent.
    package enum Step: Hashable, Sendable {
        case claim
        /// Use the lock that the agent's other program already holds.
        case share
        /// End the named session's claim, and then claim the article.
        case replace(session: String)
    }

    /// A unique identifier of the agent's process; empty if the process is unknown.
    package let process: String
    /// The name that the agent was given explicitly.
    private let name: String?

    package init(process: String, name: String?) {
        self.process = process
        self.name = name
    }

    /// Returns the JSON data to attach to a claim, which identifies the agent and its program.
    ///
    /// - Parameter mainSession: for a sub-agent, the session of its conversation's main agent.
    package func context(_ program: Program, session: String, mainSession: String? = nil)
        -> JSONValue
    {
        var fields = ["program": program.rawValue, "process": process]
        fields["mainSession"] = mainSession
        // Include the session's id, which the MCP server needs to release the guard's claim.
        if program == .guard { fields["session"] = session }
        return .object(fields.mapValues(JSONValue.string))
    }

    /// Returns whether this agent holds a lock through `program`.
    package func holds(_ lock: Lock?, through program: Program) -> Bool {
        guard let lock, lock.holder.isSelf, lock.agentProgram == program else { return false }
        guard !process.isEmpty, lock.contextField("process") == process else { return false }
        guard let name else { return true }
        return name == lock.holder.agent
    }

    /// Decides how the guard gets an article. It may replace a claim of the agent's parent or
    /// sub-agent, but not that of a sibling sub-agent, which runs at the same time.
    package func guardStep(at lock: Lock?, session: String, mainSession: String?) -> Step {
        if holds(lock, through: .mcp) { return .share }
        guard let lock, lock.holder.isSelf, let other = lock.guardSession else { return .claim }
        let isParent = other == mainSession
        let isSubAgent = lock.mainSession == session
        return isParent || isSubAgent ? .replace(session: other) : .claim
    }

    /// Decides how the MCP server gets an article. It replaces a claim that the agent's guard made
    /// first. If colleagues are waiting, it shares that claim, because a release would pass the
    /// article to them.
    package func serverStep(at lock: Lock?) -> Step {
        guard holds(lock, through: .guard), let session = lock?.guardSession else { return .claim }
        return lock?.line.isEmpty == true ? .replace(session: session) : .share
    }
}

extension Lock {
    /// The program through which an agent holds this lock; nil if no agent made the claim.
    var agentProgram: AgentClaims.Program? {
        contextField("program").flatMap(AgentClaims.Program.init)
    }

    package var guardSession: String? { contextField("session") }
    /// For a sub-agent's claim, the guard's session of its main agent.
    package var mainSession: String? { contextField("mainSession") }

    /// The first person in line who has asked for the article. An agent gives way to her.
    package var askingPerson: Holder? {
        line.first { $0.asks && $0.who.agent == nil && $0.who.kind == .person }?.who
    }
}

extension Permission {
    /// Whether this refusal releases the claim that the agent has just made. An agent that uses MCP
    /// keeps the claim while it waits for a colleague's save to arrive.
    package func endsClaim(of program: AgentClaims.Program) -> Bool {
        switch self {
        case .openOutside: true
        case .lacks: program == .guard
        case .granted, .unconfirmed, .changed: false
        }
    }
}
