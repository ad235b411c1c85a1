internal import BylineClient
internal import Foundation
internal import LocalAPI

/// The routes that read files or start programs. `byline page` does their work, and enforces their
/// limits. No page of another origin reaches them, because of their first path segments.
struct PageRoutes {
    private struct Done: Encodable {}

    let home: HomeLocation

    var all: [Route] {
        let document = "/v1/documents/{article}/"
        return [
            asking(.get, "/v1/documents", .documents), doing(document + "open", .open),
            asking(.get, document + "versions", .versions), asking(.post, document + "diff", .diff),
            asking(.post, document + "restore", .restore),
            asking(.get, document + "merge", .proposal), asking(.post, document + "merge", .merge),
            doing(document + "compare", .compare), doing(document + "resolve", .resolve), doctor,
            asking(.get, "/v1/machine/suggestions", .suggestions),
            asking(.post, "/v1/machine/browse", .browse),
            doing("/v1/machine/folders/add", .addFolder),
            doing("/v1/machine/folders/remove", .removeFolder), doing("/v1/machine/start", .start),
            asking(.post, "/v1/machine/setup", .setup),
        ]
    }

    var doctor: Route { asking(.get, "/v1/machine/doctor", .doctor) }

    /// Returns what an action prints.
    func answer<Answer: Decodable>(
        to action: PageRequest.Action, _ request: PageRequest = PageRequest()
    ) async throws -> Answer {
        let argument = try Self.argument(request)
        do {
            return try await EditorsCommand(home: home).answer("page", action.rawValue, argument)
        } catch {
            throw APIError(error)
        }
    }

    func perform(_ action: PageRequest.Action, _ request: PageRequest = PageRequest()) async throws
    {
        let argument = try Self.argument(request)
        do {
            try await EditorsCommand(home: home).run("page", action.rawValue, argument)
        } catch {
            throw APIError(error)
        }
    }

    private func asking(_ method: Route.Method, _ path: String, _ action: PageRequest.Action)
        -> Route
    {
        Route(method, path) { try await answer(to: action, Self.request(of: $0)) as JSONValue }
    }

    private func doing(_ path: String, _ action: PageRequest.Action) -> Route {
        Route(.post, path) { call in
            try await perform(action, Self.request(of: call))
            return Done()
        }
    }

    private static func request(of call: Call) throws(APIError) -> PageRequest {
        var request = try call.decode(PageRequest.self)
        request.article = call.article
        return request
    }

    private static func argument(_ request: PageRequest) throws -> String {
        String(decoding: try APICoding.encode(request), as: UTF8.self)
    }
}

extension APIError {
    init(_ failure: EditorsCommand.Failure) {
        switch failure.status {
        case PageRequest.forbiddenStatus: self.init(.forbidden, failure.description)
        case 64: self.init(.badRequest, failure.description)
        default: self.init(.failed, failure.description)
        }
    }
}
