import BylineClient
import TestSupport
import Testing

/// `byline guard --stdin` as the hooks of a coding agent's conversations.
@Suite(.long, .timeLimit(.minutes(2))) struct GuardHookTests {
    private let office: TestOffice
    private let desk: TestDesk

    init() async throws {
        office = try await TestOffice("Ada", "Grace", hasRealDate: true)
        desk = try await TestDesk(office.ada, .copy, files: ["a.md", "b.md", "c.md"])
    }

    private func hook(_ fields: String, in conversation: String, exits status: Int32 = 0)
        async throws
    {
        try await office.ada.byline(
            #"guard --stdin <<< '{"session_id": "\#(conversation)", \#(fields)}'"#, exits: status)
    }

    private func edit(_ file: String) -> String {
        #""tool_input": {"file_path": "\#(desk.root)/\#(file)"}"#
    }

    @Test func `a conversation's end releases its claims and its sub-agents', and no others`()
        async throws
    {
        let end = #""hook_event_name": "SessionEnd", "reason": "clear""#
        try await hook(edit("a.md"), in: "first")
        try await hook(edit("b.md") + #", "agent_id": "helper""#, in: "first")
        try await hook(edit("c.md"), in: "parallel")
        try await hook(edit("a.md"), in: "next", exits: 2)
        try await hook(end, in: "first")
        #expect(try await office.ada.client.locks().map(\.article) == ["Articles/c.md"])
        try await hook(edit("a.md"), in: "next")
        try await hook(edit("c.md"), in: "next", exits: 2)
        await office.ada.stop()
        try await hook(end, in: "next")
    }
}
