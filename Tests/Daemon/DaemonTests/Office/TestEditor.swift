import BylineClient
import Foundation
import JSONRPC
import LanguageServer
import Testing

/// A code editor with one open file, and the real language server. The office needs `hasRealDate`.
final class TestEditor {
    let uri: String
    private let pipes = (toServer: Pipe(), toEditor: Pipe())
    private let connection: Connection
    private let server: Task<Bool, Never>

    /// - Parameter showsStates: whether it gets bars, as VS Code does, instead of diagnostics.
    init(opening file: String, at desk: TestDesk, showsStates: Bool = false) {
        func connect(_ input: Pipe, _ output: Pipe) -> Connection {
            Connection(
                .headers, limit: 1 << 20, input: input.fileHandleForReading.fileDescriptor,
                output: output.fileHandleForWriting.fileDescriptor)
        }
        uri = "file://\(desk.root)/\(file)"
        connection = connect(pipes.toEditor, pipes.toServer)
        let real = LSPServer(
            connection: connect(pipes.toServer, pipes.toEditor), home: desk.machine.home
        ) { false }
        server = Task { [pipes] in
            defer { withExtendedLifetime(pipes) {} }
            return await real.run()
        }
        let options = ["initializationOptions": ["showsStates": showsStates]]
        connection.request("initialize", options, id: .number(1))
        send("didOpen", text: "One.\n")
    }

    func send(_ method: String, text: String) {
        let document: [String: JSONValue] = [
            "uri": .string(uri), "version": .integer(1), "text": .string(text),
        ]
        connection.notify(
            "textDocument/" + method,
            [
                "textDocument": JSONValue.object(document),
                "contentChanges": .array([.object(["text": .string(text)])]),
            ])
    }

    func execute(_ command: some Encodable) {
        connection.request("workspace/executeCommand", command, id: .number(2))
    }

    /// Skips the server's messages until one has parameters that meet a condition.
    @discardableResult
    func receive<Parameters: Decodable>(
        _ type: Parameters.Type, where isWanted: (Parameters) -> Bool = { _ in true }
    ) async throws -> Parameters {
        while true {
            let call = try #require(await connection.next(), "the server closed before \(type)")
            if let found = try? call.parameters(as: type), isWanted(found) { return found }
        }
    }

    func kill() async {
        connection.notify("exit", Connection.Empty())
        _ = await server.value
    }
}
