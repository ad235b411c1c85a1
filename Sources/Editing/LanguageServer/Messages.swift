internal import BylineClient
internal import Documents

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
    /// Not part of LSP: the editor has loaded the new text from the file.
    let reloaded: Bool?
}

struct WorkspaceParameters: Decodable {
    struct Item: Decodable { let uri: String }
    struct Change: Decodable { let added, removed: [Item] }

    let event: Change
}

struct InitializeParameters: Decodable {
    struct Client: Decodable { let name: String? }
    struct Options: Decodable {
        let reportsWindows: Bool
        let showsStates: Bool

        /// Other clients pass values of any type.
        init(from decoder: any Decoder) {
            let options = try? [String: JSONValue](from: decoder)
            reportsWindows = options?["reportsWindows"] == .bool(true)
            showsStates = options?["showsStates"] == .bool(true)
        }
    }

    let processId: Int32?
    let clientInfo: Client?
    let initializationOptions: Options?
    let workspaceFolders: JSONValue?

    var workspaceURIs: [String] {
        guard case .array(let folders)? = workspaceFolders else { return [] }
        return folders.compactMap { folder in
            guard case .object(let fields) = folder, case .string(let uri)? = fields["uri"] else {
                return nil
            }
            return uri
        }
    }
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
typealias Severity = LockView.Severity

struct Diagnostic: Encodable, Hashable, Sendable {
    let code: LockView.Code
    let severity: Severity
    let message: String
    let source = "byline"
    /// The first line.
    let range = TextRange(
        start: Position(line: 0, character: 0), end: Position(line: 0, character: 1))

    init(_ shown: LockView.Message) {
        code = shown.code
        severity = shown.severity
        message = shown.text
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
    /// The document's URI, for some actions a member's id, and for *Take over anyway* a third one.
    let arguments: [String]
}

extension ActionCommand {
    private static let anyway = "anyway"

    var member: String? { arguments.dropFirst().first }
    var isAnyway: Bool { arguments.dropFirst(2).first == Self.anyway }

    init(_ offer: LockView.Offer, on uri: String) {
        self.init(
            title: offer.title.withoutControls, command: offer.action.rawValue,
            arguments: [uri, offer.member, offer.isAnyway ? Self.anyway : nil].compactMap(\.self))
    }
}
