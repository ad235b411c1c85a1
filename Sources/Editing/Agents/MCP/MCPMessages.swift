internal import BylineClient
internal import JSONRPC

/// The revisions of the Model Context Protocol that the server speaks.
enum ProtocolVersion {
    /// Every request names this revision in its `_meta`, and there is no handshake.
    static let stateless = "2026-07-28"
    /// The revisions that begin with `initialize`, the newest first.
    static let withHandshake = ["2025-11-25", "2025-06-18", "2025-03-26", "2024-11-05"]
    /// The only revision in which a client may send batches.
    static let withBatches = "2025-03-26"
    static let all = [stateless] + withHandshake

    static func unsupported(_ requested: String) -> RPCError {
        struct Details: Encodable {
            let requested: String
            let supported = ProtocolVersion.all
        }
        return RPCError(
            code: -32_022, "use revision \(stateless), or begin with initialize",
            data: Details(requested: requested))
    }
}

struct Implementation: Codable, Sendable {
    let name: String
    var version: String?

    static let byline = Implementation(name: "byline", version: Version.current)
}

/// The parameters of any request.
struct RequestParameters: Decodable {
    struct Meta: Decodable {
        let version: String?
        let capabilities: Connection.Empty?
        let client: Implementation?

        private enum CodingKeys: String, CodingKey {
            case version = "io.modelcontextprotocol/protocolVersion"
            case capabilities = "io.modelcontextprotocol/clientCapabilities"
            case client = "io.modelcontextprotocol/clientInfo"
        }
    }

    let meta: Meta?

    private enum CodingKeys: String, CodingKey { case meta = "_meta" }
}

struct InitializeParameters: Decodable {
    let protocolVersion: String
    let clientInfo: Implementation?
}

struct ToolCallParameters: Decodable {
    let name: String
    let arguments: [String: JSONValue]?
}

struct CancellationParameters: Decodable {
    let requestId: RequestID
}

/// The result of any request. Each method sets its own fields.
struct MCPResult: Encodable {
    var protocolVersion: String?
    var supportedVersions: [String]?
    var capabilities: [String: Connection.Empty]?
    var serverInfo: Implementation?
    var instructions: String?
    var tools: [Tool]?
    var content: [[String: String]]?
    var structuredContent: ToolResult?
    var isError: Bool?
    private var resultType: String?
    private var ttlMs: Int?
    private var cacheScope: String?
    private var meta: [String: Implementation]?

    private enum CodingKeys: String, CodingKey {
        case protocolVersion, supportedVersions, capabilities, serverInfo, instructions, tools
        case content, structuredContent, isError, resultType, ttlMs, cacheScope
        case meta = "_meta"
    }

    /// Creates a result.
    ///
    /// - Parameter isStateless: whether to add the fields that the stateless revision requires.
    init(isStateless: Bool, fill: (inout MCPResult) -> Void = { _ in }) {
        fill(&self)
        guard isStateless else { return }
        resultType = "complete"
        meta = ["io.modelcontextprotocol/serverInfo": .byline]
        // The tools change only with an upgrade.
        if tools != nil || supportedVersions != nil {
            ttlMs = 3_600_000
            cacheScope = "public"
        }
    }

    mutating func describeServer() {
        capabilities = ["tools": Connection.Empty()]
        instructions = Tool.instructions
    }

    mutating func setText(_ text: String, isError: Bool) {
        content = [["type": "text", "text": text]]
        self.isError = isError
    }
}
