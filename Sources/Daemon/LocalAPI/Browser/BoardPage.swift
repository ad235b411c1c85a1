internal import BylineClient
internal import Languages
internal import NIOCore
internal import NIOHTTP1
internal import Web

/// The board's page and the module for other pages. The files are embedded in the executable.
enum BoardPage {
    /// Returns whether the page has a file with this name, such as `board.js`.
    static func has(_ name: String) -> Bool {
        !name.hasSuffix(".html") && text(of: name, isSeat: false) != nil
    }

    /// Returns the file that `call` requests.
    static func file(for call: Call, isSeat: Bool) -> Response {
        let name = String(call.request.path.dropFirst())
        guard let text = text(of: name.isEmpty ? call.api.board.page : name, isSeat: isSeat) else {
            return Response(status: .notFound)
        }
        let type = name.isEmpty ? "html" : name.hasSuffix(".css") ? "css" : "javascript"
        var headers = headers
        headers.add(name: "Content-Type", value: "text/\(type); charset=utf-8")
        return Response(headers: headers, body: .bytes(ByteBuffer(string: text)))
    }

    /// Returns a language's catalogue, or the list of languages.
    static func catalogue(for call: Call) throws -> Response {
        let name = call.request.path.dropFirst("/languages/".count)
        if name == "index.json" {
            return try .json(Language.all.map { ["code": $0.code, "name": $0.name] })
        }
        guard let language = Language.all.first(where: { name == "\($0.code).json" }) else {
            throw APIError(.noRoute, "Byline has no such language; see /languages/index.json")
        }
        return Response(
            headers: ["Content-Type": "application/json"],
            body: .bytes(ByteBuffer(string: language.json)))
    }

    private static let files = WebFiles.all

    private static func text(of name: String, isSeat: Bool) -> String? {
        guard name == "version.js" else { return files[name] }
        // The version lets an open page detect that the daemon was upgraded.
        return "export const version = \"\(Version.current)\";\nexport const isSeat = \(isSeat);\n"
            + "export const language = \"\(Language.current.code)\";\n"
    }

    /// Security headers. Even if another member's text is injected into the page, it can use only
    /// its own scripts and styles and connect only to its own daemon. It cannot be framed and sends
    /// no referrer.
    private static let headers: HTTPHeaders = [
        "Content-Security-Policy":
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
            + "img-src 'self' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
        "Referrer-Policy": "no-referrer",
        "Cross-Origin-Opener-Policy": "same-origin",
        "Cross-Origin-Resource-Policy": "same-origin",
        "X-Frame-Options": "DENY",
    ]
}
