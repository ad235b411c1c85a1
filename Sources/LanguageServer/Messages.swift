// The parts of the Language Server Protocol 3.17 that the server uses.

/// A place in a document. `character` counts UTF-16 code units.
struct Position: Codable, Hashable, Comparable, Sendable {
    let line: Int
    let character: Int

    static func < (left: Self, right: Self) -> Bool {
        (left.line, left.character) < (right.line, right.character)
    }
}

struct TextRange: Codable, Hashable, Sendable {
    let start: Position
    let end: Position
}

struct ContentChange: Decodable, Sendable {
    /// The replaced range; nil for the whole document.
    let range: TextRange?
    let text: String
}

/// The parameters of every message about one document.
struct DocumentParameters: Decodable, Sendable {
    struct Item: Decodable {
        let uri: String
        let version: Int?
        let text: String?
    }

    let textDocument: Item
    /// The saved text, in didSave.
    let text: String?
}

struct ChangeParameters: Decodable {
    let contentChanges: [ContentChange]
}

struct InitializeParameters: Decodable {
    struct Client: Decodable { let name: String? }

    let processId: Int32?
    let clientInfo: Client?
}

struct InitializeResult: Encodable {
    struct Capabilities: Encodable {
        struct Synchronization: Encodable {
            let openClose = true
            /// Incremental changes.
            let change = 2
            let save = ["includeText": true]
        }

        let textDocumentSync = Synchronization()
        let codeActionProvider = true
        let executeCommandProvider = ["commands": LockAction.allCases.map(\.rawValue)]
    }

    let capabilities = Capabilities()
    let serverInfo: [String: String]
}

/// The severity of a diagnostic or a message.
enum Severity: Int, Encodable, Sendable {
    case error = 1
    case warning, information
}

struct Diagnostic: Encodable, Hashable, Sendable {
    /// A stable name for the kind of problem.
    enum Code: String, Encodable {
        case held, lost, unverified, pending, stale, asked, unprotected, note
    }

    let code: Code
    let severity: Severity
    let message: String
    let source = "byline"
    /// The first line.
    let range = TextRange(
        start: Position(line: 0, character: 0), end: Position(line: 0, character: 1))

    init(_ code: Code, _ severity: Severity, _ message: String) {
        (self.code, self.severity, self.message) = (code, severity, message)
    }
}

struct PublishedDiagnostics: Encodable {
    let uri: String
    let diagnostics: [Diagnostic]
}

struct UserMessage: Encodable {
    let type: Severity
    let message: String
}

/// A code action, and the parameters with which the client runs it.
struct ActionCommand: Codable, Hashable, Sendable {
    var title: String?
    let command: String
    /// The document's URI and, for some actions, a member's id.
    let arguments: [String]
}

/// What the editor can do about a lock.
enum LockAction: String, CaseIterable, Sendable {
    case ask = "byline.ask"
    case wait = "byline.wait"
    case unwait = "byline.unwait"
    case take = "byline.take"
    case release = "byline.release"
    case give = "byline.give"
    case decline = "byline.decline"
    case later = "byline.later"
}
