import BylineClient
import Documents
import Testing

@Suite struct AgentClaimsTests {
    private let agent = AgentClaims(process: "7-1", name: nil)

    private func lock(_ context: JSONValue, of holder: Holder = .me) -> Lock {
        var lock = Lock(
            article: "a.md", state: .held, holder: holder, term: 1, token: 1, claim: "1-bb",
            since: Timestamp(milliseconds: 1), established: true)
        lock.context = context
        return lock
    }

    @Test func `byline guard and byline mcp reuse each other's claims for the same agent`() {
        let served = agent.context(.mcp, session: "m")
        let guarded = agent.context(.guard, session: "g")
        #expect(agent.guardStep(at: lock(served), session: "g", mainSession: nil) == .share)
        #expect(agent.serverStep(at: lock(guarded)) == .replace(session: "g"))
        #expect(agent.serverStep(at: lock(guarded, of: .ada)) == .claim)
        #expect(AgentClaims(process: "8-1", name: nil).serverStep(at: lock(guarded)) == .claim)
    }

    @Test func `a sub-agent's claim passes to its parent agent, but not to another sub-agent`() {
        let held = lock(agent.context(.guard, session: "one", mainSession: "main"))
        #expect(
            agent.guardStep(at: held, session: "main", mainSession: nil) == .replace(session: "one")
        )
        #expect(agent.guardStep(at: held, session: "two", mainSession: "main") == .claim)
    }
}
