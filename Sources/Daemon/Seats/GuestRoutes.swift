internal import BylineClient
internal import Foundation
internal import Languages
internal import LocalAPI
internal import NIOCore
internal import NIOHTTP1

/// Everything that a guest's browser can reach.
///
/// A token belongs to one seat, and gets status 401 once it or the seat has ended. It reaches:
///
/// - From that seat: the routes in the sections of Routes.md from "Locks" to "Events and actions",
///   `GET /v1/members`, and `/v1/language`.
/// - From the host: `GET /v1/folders` and `GET /v1/documents`, without paths, conflicts or others'
///   alerts.
/// - The routes under `/v1/seat`, for the guest's own links, alerts and signing out.
///
/// The board's files, `POST /v1/board/token` and `POST /v1/seat/name` need no token.
struct GuestRoutes: PageGate {
    let table: SeatTable
    let clients: ClientLimits
    /// The gateway's own origin.
    let url: String
    /// The other origins whose pages may use a seat.
    let origins: Set<String>
    let isBehindProxy: Bool

    var all: [Route] {
        let forwarding = APIOperation.all.filter { $0.callers.contains(.guest) }.map { operation in
            Route(raw: operation.opaque) { try await forward($0) }
        }
        return forwarding + Route.page(isSeat: true) + [
            Route(.boardToken) { call, request in
                try BoardToken(
                    token: attempt(request.code, call) { code in
                        try table.store.change { $0.redeem(code, at: Date()) }
                    })
            },
            Route(.seatName) { call, request in
                try [
                    "name": attempt(request.code, call) {
                        table.store.registry.name(for: $0, at: Date())
                    }
                ]
            },
            Route(.signOut) { call, _ in
                try await table.signOut(call.request.token)
                return EmptyResult()
            },
            Route(.markGuestAlertsSeen) { call, request in
                let seat = try table.store.seat(of: call.request.token)
                try table.store.change { $0.removeAlerts(about: request.article, for: seat.member) }
                return EmptyResult()
            },
            Route(.furtherLink) { call, request in try await furtherLink(for: request.origin, call)
            },
            Route(.folders) { call, _ in
                let (seat, _) = try await table.admit(call.request.token)
                var list = try await table.host.folders()
                list.openAlerts = seat.alerts ?? []
                return list
            },
            Route(.documents.decoded(as: HostWatch.Documents.self)) { call, _ in
                _ = try await table.admit(call.request.token)
                return try await table.host.documents()
            },
        ]
    }

    // MARK: The gate

    /// A token is never sent by a browser on its own, so a foreign page or a rebound name gets
    /// nothing. Other origins are still refused, so that a token cannot be put to use there.
    func admit(_ request: Request) throws(APIError) -> Response? {
        guard let origin = request.field("origin") else { return nil }
        if allows(origin) { return request.method == .OPTIONS ? Self.preflight(request) : nil }
        guard origin == url || origin == "https://\(request.field("host") ?? "")" else {
            throw Self.notAllowed(origin)
        }
        return nil
    }

    func allows(_ origin: String) -> Bool { origin != url && origins.contains(origin) }

    func language(of request: Request) -> Language? {
        .accepted(by: request.field("accept-language") ?? "")
    }

    func authorize(token: String?) throws(APIError) { _ = try table.store.seat(of: token) }

    private static func notAllowed(_ origin: String) -> APIError {
        .forbidden(
            "pages of \"\(origin.prefix(64))\" may not use a guest account; to allow them, add the "
                + "origin to the setting `allow-origin` on the machine that hosts it")
    }

    // MARK: Signing in

    /// Passes a link's code to `use`, which returns nil for a wrong one. Wrong codes are limited.
    private func attempt(_ code: String, _ call: Call, _ use: (String) throws -> String?) throws
        -> String
    {
        // A proxy appends the address that it has seen to whatever the client has sent.
        let forwarded = call.request.field("x-forwarded-for")?.split(separator: ",").last
        let client = isBehindProxy ? forwarded.map { String($0.suffix(64)) } : nil
        let result = try clients.signIn(from: client ?? call.request.client?.ipAddress ?? "") {
            try use(code)
        }
        guard let result else {
            throw APIError(.unauthorized) {
                $0.t("This link has been used, or has expired. Ask your colleague for a new one.")
            }
        }
        return result
    }

    private func furtherLink(for origin: String?, _ call: Call) async throws -> SeatLink {
        if let origin, !origins.contains(origin) {
            throw Self.notAllowed(origin)
        }
        let (seat, _) = try await table.admit(call.request.token)
        return try table.store.link(
            to: seat, at: url, for: SeatLimits.furtherLinkLifetime, ifValid: call.request.token,
            isForSameBrowser: origin != nil)
    }

    // MARK: Forwarding

    /// Only the host sees the markers of a share, so the gateway adds their warning to a claim.
    private func forward(_ call: Call) async throws -> Response {
        guard !call.article.isEmpty, call.request.path.hasSuffix("/claim"),
            let outside = try? await table.host.folders().folders.flatMap(\.openOutside).first(
                where: { $0.article == call.article })
        else { return try await forward(call.request) }
        return try await forward(call.request) { body in
            guard
                var answer = try? APICoding.decode(
                    LockAnswer.self, from: Data(body.readableBytesView)), answer.outcome == .held
            else { return body }
            let words = Wording.editor
            answer.warning = Wording.terminal.join([answer.warning, outside.warning])
            answer.editorText = words.join([
                answer.editorText,
                words.t("It may already be open in {program}.", ["program": outside.opener]),
                outside.ambiguity(in: words),
                words.t("If that is not you, ask who has it open before you save it."),
            ])
            return ByteBuffer(bytes: try APICoding.encode(answer))
        }
    }

    private func forward(
        _ request: Request, amending amend: (ByteBuffer) throws -> ByteBuffer = { $0 }
    ) async throws -> Response {
        let (daemon, client) = try await table.begin(request.token)
        let end = { @Sendable in _ = Task { await daemon.end() } }
        let headers = request.head.headers.filter {
            ["accept", "last-event-id"].contains($0.name.lowercased())
        }
        do {
            let answer = try await client.send(
                request.method == .HEAD ? .GET : request.method, request.head.uri,
                headers: HTTPHeaders(headers), content: request.method == .POST ? request.body : nil
            )
            let type = answer.head.headers.first(name: "content-type") ?? "application/json"
            if type == "text/event-stream" {
                let relay: Feed.Relay = { send in
                    for try await part in answer.body { try await send(part) }
                }
                return .events(Feed(relaying: relay, onClose: end))
            }
            let body = try await amend(answer.collect())
            end()
            return Response(
                status: answer.head.status, headers: ["Content-Type": type], body: .bytes(body))
        } catch {
            end()
            _ = try await table.admit(request.token)
            throw APIError(.unavailable) {
                $0.t("Your guest account was stopped during the request. Try again.")
            }
        }
    }
}
