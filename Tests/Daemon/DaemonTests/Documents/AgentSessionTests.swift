import BylineClient
import TestSupport
import Testing

@testable import Agents

@Suite(.long) struct AgentSessionTests {
    private let story = "Articles/story.md"
    private let office: TestOffice
    private let desk: TestDesk
    private let agent: AgentSession

    init() async throws {
        office = try await TestOffice("Ada", "Grace", hasRealDate: true)
        desk = try await TestDesk(office.ada)
        let agent = AgentSession(home: office.ada.home, identity: AgentIdentity(name: "linter"))
        self.agent = agent
        _ = try await eventually("its session is open", within: .generous) {
            try await agent.open()
        }
    }

    private func call(_ tool: Tool) async throws -> ToolResult {
        var arguments = try ToolArguments(["article": .string(story)], for: tool)
        try arguments.resolveArticle(in: office.ada.home, lockedArticles: [])
        return try await office.ada.request { _ in
            try await agent.run(tool, arguments, clientName: nil)
        }
    }

    @Test func `an agent may write only the file that it has read or saved`() async throws {
        #expect(try await call(.claim).outcome == "held")
        #expect(try await call(.check).outcome == "current")
        try desk.sh("echo Two. >> story.md")
        #expect(try await call(.check).outcome != "current")
        let saved = try #require(try await call(.saved).revision)
        #expect(try await office.grace.client.revisions(of: story).last?.revision == saved)
        #expect(try await call(.check).outcome == "current")
    }

    @Test func `an agent learns of a take-over at its next call`() async throws {
        _ = try await call(.claim)
        try await office.grace.perform(.take, story)
        let result = try await call(.check)
        #expect(result.outcome == "notHeld" && result.lost == [story])
    }

    @Test func `an agent's release has the outcome left, not notHeld, while its wait call runs`()
        async throws
    {
        try await office.grace.claim(story)
        #expect(try await call(.release).outcome == "notHeld")
        await agent.addWaitingCall(for: story)
        #expect(try await call(.release).outcome == "left")
    }
}

extension AgentSession {
    /// The state of a call to `wait` whose request is not at the daemon.
    fileprivate func addWaitingCall(for article: String) { waits[0] = article }
}
