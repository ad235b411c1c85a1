internal import BylineClient
internal import NIOCore
internal import NIOHTTP1

/// The board's page and the module for other pages. The files are embedded in the executable.
enum BoardPage {
    private struct File {
        var type = "text/javascript; charset=utf-8"
        let bytes: [UInt8]
    }

    /// Returns whether the page has a file with this name, such as `board.js`.
    static func has(_ name: String) -> Bool {
        !name.isEmpty && files[name] != nil
    }

    /// Returns the file that `call` requests.
    static func file(for call: Call) -> Response {
        guard let file = files[String(call.request.path.dropFirst())] else {
            return Response(status: .notFound)
        }
        var headers = headers
        headers.add(name: "Content-Type", value: file.type)
        return Response(headers: headers, body: .bytes(ByteBuffer(bytes: file.bytes)))
    }

    private static let files: [String: File] = [
        "": File(type: "text/html; charset=utf-8", bytes: PackageResources.index_html),
        "board.css": File(type: "text/css; charset=utf-8", bytes: PackageResources.board_css),
        "byline-redux.js": File(bytes: ReduxModule.bytes),
        "articles.js": File(bytes: PackageResources.articles_js),
        "attention.js": File(bytes: PackageResources.attention_js),
        "board.js": File(bytes: PackageResources.board_js),
        "connection.js": File(bytes: PackageResources.connection_js),
        "dialogs.js": File(bytes: PackageResources.dialogs_js),
        "dom.js": File(bytes: PackageResources.dom_js),
        "folders.js": File(bytes: PackageResources.folders_js),
        "free.js": File(bytes: PackageResources.free_js),
        "history.js": File(bytes: PackageResources.history_js),
        "links.js": File(bytes: PackageResources.links_js),
        "news.js": File(bytes: PackageResources.news_js),
        "newsroom.js": File(bytes: PackageResources.newsroom_js),
        "people.js": File(bytes: PackageResources.people_js),
        "words.js": File(bytes: PackageResources.words_js),
        // Lets an open page detect that the daemon was upgraded.
        "version.js": File(bytes: Array("export const version = \"\(Version.current)\";\n".utf8)),
    ]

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
