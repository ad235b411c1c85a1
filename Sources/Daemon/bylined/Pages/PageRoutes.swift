internal import BylineClient
internal import Languages
internal import LocalAPI
internal import NewsroomAPI

/// The routes that read files or start programs. The helper does their work, and enforces their
/// limits. No page of another origin reaches them, because of their first path segments.
struct PageRoutes {
    let home: HomeLocation

    func all(of newsroom: LocalNewsroom) -> [Route] {
        [
            route(.get, "/v1/documents") { _ in .documents },
            Route(.post, "/v1/documents/{article}/open") { call in
                _ = try call.decode(Body.self)
                try await newsroom.watchOpening(of: call.article) {
                    try await Helper(home: home).perform(.document(article: call.article, .open))
                }
                return EmptyResult()
            },
            document(.get, "versions") { _ in .versions },
            document(.get, "deletion") { _ in .describeDeletion },
            document(.post, "deletion") { _ in .deleteVersions },
            document(.post, "diff") { try .diff(revision: $0.version()) },
            document(.post, "restore") { try .restore(revision: $0.version()) },
            document(.get, "merge") { _ in .proposeMerge },
            document(.post, "merge") { try .merge(text: $0.rival(), revision: $0.version()) },
            document(.post, "compare") { _ in .compare },
            document(.post, "resolve") { try .resolve(text: $0.rival()) },
            doctor,
            route(.get, "/v1/machine/suggestions") { _ in .suggestions },
            route(.post, "/v1/machine/browse") {
                try .browse(path: $0.path == nil ? nil : $0.directory())
            },
            route(.post, "/v1/machine/folders/add") { try .addFolder($0.folder()) },
            route(.post, "/v1/machine/folders/remove") { try .removeFolder(path: $0.directory()) },
            Route(.post, "/v1/machine/start") { _ in
                try await Helper(home: home).ask(.start) as EmptyResult
            },
            route(.post, "/v1/machine/setup") { _ in .setup },
        ]
    }

    var doctor: Route {
        Route(.get, "/v1/machine/doctor") { _ in try await Helper(home: home).examine() }
    }

    private func route(
        _ method: Route.Method, _ path: String,
        _ request: @escaping @Sendable (Body) throws -> HelperRequest
    ) -> Route {
        Route(method, path) {
            try await Helper(home: home).ask(request($0.decode(Body.self))) as JSONValue
        }
    }

    private func document(
        _ method: Route.Method, _ verb: String,
        _ action: @escaping @Sendable (Body) throws -> HelperRequest.Action
    ) -> Route {
        Route(method, "/v1/documents/{article}/" + verb) { call in
            let action = try action(call.decode(Body.self))
            var helper = Helper(home: home)
            switch action {
            case .describeDeletion, .diff, .proposeMerge, .merge:
                // Their reports have words, which a program gets in English.
                helper.language = .accepted(by: call.request.field("accept-language") ?? "")
            case .open, .versions, .deleteVersions, .restore, .compare, .resolve: break
            }
            return try await helper.ask(.document(article: call.article, action)) as JSONValue
        }
    }
}

/// The fields that these routes accept.
private struct Body: Decodable {
    let revision, text, path, name: String?
    let mode: FolderMode?
    let writeIgnores, replace: Bool?

    func directory() throws(APIError) -> String {
        guard let path, !path.isEmpty, !path.contains("\0") else {
            throw .badRequest(
                "the request names no directory; add its path", field: "path")
        }
        return path
    }

    func version() throws(APIError) -> String {
        guard let revision, revision.count >= 8, revision.allSatisfy(\.isHexDigit) else {
            throw .badRequest("the request names no revision; add one", field: "revision")
        }
        return revision
    }

    func rival() throws(APIError) -> String {
        guard let text, !text.isEmpty else {
            throw .badRequest("the request names no text of the conflict; add one", field: "text")
        }
        return text
    }

    func folder() throws(APIError) -> FolderRequest {
        guard [nil, .copy, .share].contains(mode) else {
            throw .badRequest("a folder's mode is copy or share; choose one", field: "mode")
        }
        var request = FolderRequest(
            path: try directory(), name: name, mode: mode, writesIgnores: writeIgnores == true)
        request.replaces = replace
        return request
    }
}
