internal import BylineClient
internal import Languages
internal import Logging
internal import NIOCore
internal import NIOHTTP1

/// Finds a request's route and produces the response. Every failure becomes an ``APIError``.
struct Responder: Sendable {
    /// A route that matches the request's path, and the path's article or session segment, if any.
    typealias Match = (route: Route, segment: String)

    let api: ServedAPI
    let gate: any Gate

    /// Calls `write` once, on the API's event loop. The call is synchronous if the route responds
    /// synchronously.
    func respond(to request: Request, _ write: @escaping (Response) -> Void) {
        let segments = Route.segments(of: request.path)
        let matches = (api.routesByLength[segments.count] ?? []).compactMap { route -> Match? in
            guard let segment = route.match(segments), gate.serves(route) else { return nil }
            return (route, segment)
        }
        let promise = api.eventLoop.makePromise(of: Response.self)
        promise.futureResult.assumeIsolated().whenComplete { result in
            var response = response(for: result, matches)
            gate.finish(&response, to: request)
            write(response)
        }
        do {
            try Language.$ofRequest.withValue(gate.language(of: request)) {
                try answer(request, matches, promise)
            }
        } catch {
            promise.fail(error)
        }
    }

    private func response(for result: Result<Response, any Error>, _ matches: [Match]) -> Response {
        do {
            return try result.get()
        } catch let error as APIError {
            var response = Response.refusal(error)
            if error.error == .wrongMethod {
                // RFC 9110, section 10.2.1.
                let methods = Self.methods(of: matches).joined(separator: ", ")
                response.headers.add(name: "Allow", value: methods)
            }
            return response
        } catch {
            api.logger.error("local API failed", metadata: ["error": "\(error)"])
            return .refusal(
                .internal("the daemon failed to answer; its log has the cause, please report it"))
        }
    }

    private func answer(
        _ request: Request, _ matches: [Match], _ promise: EventLoopPromise<Response>
    ) throws {
        if let answer = try gate.admit(request) { return promise.succeed(answer) }
        let method = request.method.rawValue
        let match = matches.first { $0.route.acceptedMethods.contains(method) }
        try gate.authorize(request, for: match?.route)
        guard let (route, segment) = match else {
            guard matches.isEmpty else {
                let known = Self.methods(of: matches).joined(separator: " or ")
                throw APIError(
                    .wrongMethod, "this route does not support \(method); use \(known)")
            }
            throw unknownRoute(request.path)
        }
        let article = route.path.contains("{article}") ? try article(segment) : ""
        if let failure = request.bodyFailure { throw failure }
        let session = route.path.contains("{session}") ? segment : ""
        let call = Call(request: request, api: api, article: article, session: session)
        try route.answer(call, promise)
    }

    private func unknownRoute(_ path: Substring) -> APIError {
        let served = api.routes.filter(gate.serves)
        let segments = Route.segments(of: path)
        let advice =
            served.contains { $0.continuesAfterArticle(segments) }
            ? "write each \"/\" of an article's id as %2F, and check the word after the id"
            : "the routes are \(Route.listing(of: served))"
        let shown = path.count > 100 ? "\(path.prefix(100))..." : path
        return APIError(.noRoute, "there is no route \(shown); \(advice)")
    }

    private static func methods(of matches: [Match]) -> [String] {
        matches.flatMap(\.route.acceptedMethods)
    }

    private func article(_ segment: String) throws(APIError) -> String {
        guard let text = PathSegment.decode(segment[...]) else {
            throw APIError(
                .badArticle,
                "the article id in the path is not percent-encoded UTF-8; correct its encoding")
        }
        return try ArticleName.read(text)
    }
}
