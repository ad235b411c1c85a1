import BylineClient
import Foundation
import JSONRPC
import LanguageServer
import TestSupport
import Testing

/// The real server with the option `showsStates`, and this test as its editor.
@Suite(.long, .timeLimit(.minutes(2))) struct BufferStateTests {
    private struct State: Decodable {
        struct Bar: Decodable { let code: String }
        struct Action: Decodable { let title: String }

        let mode, summary: String
        let bars: [Bar]
        let actions: [Action]
    }

    private struct Locks: Decodable {
        struct Item: Decodable { let uri, summary: String }
        let locks: [Item]
    }

    private final class Editor {
        private let pipes = (toServer: Pipe(), toEditor: Pipe())
        private let connection: Connection
        private let server: Task<Bool, Never>
        /// The notifications that have arrived and that no test has read, by method.
        private var unread: [String: ArraySlice<Call>] = [:]
        let uri: String

        init(at desk: TestDesk, text: String) {
            func connect(_ input: Pipe, _ output: Pipe) -> Connection {
                Connection(
                    .headers, limit: 1 << 20, input: input.fileHandleForReading.fileDescriptor,
                    output: output.fileHandleForWriting.fileDescriptor)
            }
            uri = "file://\(desk.root)/story.md"
            connection = connect(pipes.toEditor, pipes.toServer)
            let real = LSPServer(
                connection: connect(pipes.toServer, pipes.toEditor), home: desk.machine.home
            ) { false }
            server = Task { [pipes] in
                defer { withExtendedLifetime(pipes) {} }
                return await real.run()
            }
            let options = ["initializationOptions": ["showsStates": true]]
            connection.request("initialize", options, id: .number(1))
            send("didOpen", text: text)
        }

        func send(_ method: String, text: String) {
            let document = JSONValue.object(["uri": .string(uri), "text": .string(text)])
            let changes = JSONValue.array([.object(["text": .string(text)])])
            connection.notify(
                "textDocument/" + method, ["textDocument": document, "contentChanges": changes])
        }

        func next<Value: Decodable>(_ method: String, where isWanted: (Value) -> Bool) async
            -> Value?
        {
            while let call = await notification(method) {
                if let value = try? call.parameters(as: Value.self), isWanted(value) {
                    return value
                }
            }
            return nil
        }

        /// Keeps the notifications of other methods, because a lock may be listed before or after
        /// the file's new state.
        private func notification(_ method: String) async -> Call? {
            while unread[method, default: []].isEmpty, let call = await connection.next() {
                #expect(call.method != "textDocument/publishDiagnostics")
                unread[call.method, default: []].append(call)
            }
            return unread[method]?.popFirst()
        }

        func state(where isWanted: (State) -> Bool) async -> State? {
            await next("byline/state", where: isWanted)
        }

        func quit() async {
            connection.notify("exit", Connection.Empty())
            _ = await server.value
        }
    }

    private let story = "Articles/story.md"
    private let office: TestOffice
    private let desk: TestDesk

    init() async throws {
        office = try await TestOffice("Ada", "Grace", hasRealDate: true)
        desk = try await TestDesk(office.ada)
    }

    @Test func `a colleague's file is listed and read-only, until the daemon stops`() async throws {
        let editor = Editor(at: desk, text: "One.\n")
        #expect(await editor.state { _ in true }?.summary == "Free")
        try await office.grace.hold(story)
        let held = await editor.state { $0.mode == "readOnly" }
        #expect(
            held?.summary == "Grace" && held?.actions.map(\.title) == ["Ask", "Wait", "Take over"])
        let listed: Locks? = await editor.next("byline/locks") { !$0.locks.isEmpty }
        #expect(listed?.locks.map(\.uri) == [editor.uri])
        await office.ada.stop()
        #expect(await editor.state { $0.mode == "editable" }?.bars.map(\.code) == ["unverified"])
        await editor.quit()
    }

    @Test func `a buffer that joins a lock gives it a context only when the user types`()
        async throws
    {
        try await office.grace.hold(story)
        try await office.ada.hold(story, by: .take)
        let editor = Editor(at: desk, text: "One.\n")
        try await eventually("it joins", within: .generous) {
            try await office.ada.lock(of: story)?.lasting == nil
        }
        #expect(try await office.ada.lock(of: story)?.context == nil)
        editor.send("didChange", text: "Unsaved.\n")
        try await eventually("it has a context", within: .generous) {
            try await office.ada.lock(of: story)?.context != nil
        }
        await editor.quit()
    }

    @Test(arguments: [false, true])
    func `the lock of an unsaved buffer outlives the server, until the next one resumes it`(
        isResumed: Bool
    ) async throws {
        let first = Editor(at: desk, text: "One.\n")
        first.send("didChange", text: "Unsaved.\n")
        _ = await first.state { $0.summary == "Yours" }
        let token = try await office.ada.lock(of: story)?.token
        await first.quit()
        await office.advance(by: .seconds(30))
        let lock = try await office.grace.lock(of: story)
        #expect(lock?.token == token && lock?.changes?.state == .unsaved)
        if isResumed {
            let second = Editor(at: desk, text: "Unsaved.\n")
            let isMoved: (Event) -> Bool = { $0.name == .moved && $0.goesOn == .elsewhere }
            let moves = office.ada.events.count(where: isMoved)
            try await eventually("it resumes", within: .generous) {
                office.ada.events.count(where: isMoved) > moves
            }
            second.send("didChange", text: "One.\n")
            second.send("didClose", text: "")
            await second.quit()
        }
        await office.advance(by: .seconds(isResumed ? 2 : 32))
        #expect(try await office.grace.lock(of: story) == nil)
    }
}
