import BylineClient
import Foundation
import JSONRPC
import LanguageServer
import TestSupport
import Testing

@testable import DocumentIO

/// The real server, with this test as its editor. Each step waits for a message or an event.
@Suite(.long, .timeLimit(.minutes(2))) final class LanguageServerSessionTests {
    private struct Published: Decodable {
        struct Diagnostic: Decodable { let message: String }
        let diagnostics: [Diagnostic]
    }

    private let story = "Articles/story.md"
    private let office: TestOffice
    private let desk: TestDesk
    private let pipes = (toServer: Pipe(), toEditor: Pipe())
    private let editor: Connection
    private let server: Task<Bool, Never>

    init() async throws {
        office = try await TestOffice("Ada", "Grace", hasRealDate: true)
        desk = try await TestDesk(office.ada)
        func connect(_ input: Pipe, _ output: Pipe) -> Connection {
            Connection(
                .headers, limit: 1 << 20, input: input.fileHandleForReading.fileDescriptor,
                output: output.fileHandleForWriting.fileDescriptor)
        }
        editor = connect(pipes.toEditor, pipes.toServer)
        let real = LSPServer(
            connection: connect(pipes.toServer, pipes.toEditor), home: office.ada.home
        ) { false }
        server = Task { [pipes] in
            defer { withExtendedLifetime(pipes) {} }
            return await real.run()
        }
        editor.request("initialize", Connection.Empty(), id: .number(1))
        send("didOpen", text: "One.\n")
    }

    private func send(_ method: String, text: String) {
        let document: [String: JSONValue] = [
            "uri": .string("file://\(desk.root)/story.md"), "version": .integer(1),
            "text": .string(text),
        ]
        editor.notify(
            "textDocument/" + method,
            [
                "textDocument": JSONValue.object(document),
                "contentChanges": .array([.object(["text": .string(text)])]),
            ])
    }

    /// Returns once Grace's daemon shows a lock that meets a condition.
    private func lock(where isWanted: (Lock) -> Bool) async throws {
        for try await event in try await office.grace.client.events()
        where ((event.locks ?? []) + [event.lock].compactMap(\.self)).contains(where: isWanted) {
            return
        }
        Issue.record("the events ended before the lock appeared")
    }

    private func killEditor() async {
        editor.notify("exit", Connection.Empty())
        _ = await server.value
        await office.settle()
    }

    @Test func `a change claims the file, and its text is kept when the editor dies`() async throws
    {
        send("didChange", text: "Unsaved.\n")
        try await lock { $0.holder.editor == "Ada" && $0.changes?.state == .unsaved }
        await killEditor()
        let kept = VersionStore(in: office.ada.home.state).versions(of: story)
        #expect(kept.contains { Files.text(of: $0.path) == "Unsaved.\n" })
        #expect(Files.text(of: desk.root + "/story.md") == "One.\n")
    }

    @Test func `reading claims nothing, and a colleague's claim appears as a diagnostic`()
        async throws
    {
        #expect(try await office.grace.claim(story).outcome == .held)
        while true {
            let call = try #require(await editor.next(), "the server closed before the diagnostic")
            let published = try? call.parameters(as: Published.self)
            if published?.diagnostics.contains(where: { $0.message.contains("Grace") }) == true {
                break
            }
        }
        await killEditor()
        #expect(try await office.ada.holder(of: story) == "Grace")
    }
}
