import BylineClient
import Synchronization

@testable import LocalAPI

extension FakeNewsroom {
    /// The routes that the tests use.
    var routes: [Route] {
        [
            Route(.get, "/v1/status") { _ in Self.status },
            Route(.get, "/v1/presence") { try await self.presence(desk: $0.desk()) },
            Route(.get, "/v1/locks") { try await self.locks(desk: $0.desk()) },
            Route(.get, "/v1/locks/{article}") { call in
                guard let lock = try await self.lock(of: call.article) else {
                    throw APIError.free(call.article)
                }
                return lock
            },
            Route(.get, "/v1/history") { try await self.history($0.historyQuery()) },
            Route(.get, "/v1/members") { _ in try await self.members() },
            Route(.promote) { try await self.change(.promote, $0) },
            Route(.remove) { try await self.change(.remove, $0) },
            Route(.rekey) { try await self.change(.rekey, $0) },
            Route(.recover) { try await self.change(.recover, $0) },
            Route(.rename) { try await self.change(.rename, $0) },
            Route(streaming: .get, "/v1/events") { call in
                let query = try call.eventQuery()
                return Feed(
                    try await self.events(query.filter, after: query.after),
                    hasFastHeartbeat: query.wantsHeartbeat)
            },
            Route(.get, "/v1/actions") { call in
                let type = try call.actionType() ?? ""
                return self.emitted.withLock { $0.filter { $0.type.hasPrefix(type) } }
            },
            Route(.post, "/v1/actions") { try await self.emit($0.decode(ActionRequest.self)) },
            Route(.claim, claim), Route(.take, take), Route(.release, release),
            Route(.check, check), Route(.wait, wait, streaming: keepWaiting),
            Route(.unwait) { article, _ in try await self.unwait(article) },
            Route(.give, give), Route(.ask, ask), Route(.answer, answer),
            Route(streaming: .post, "/v1/sessions") { call in
                try await self.openSession(call.decode(SessionRequest.self))
            },
            Route(.post, "/v1/sessions/{session}/activity") { call in
                try await self.report(call.session, call.decode(ActivityRequest.self))
            },
            Route(.delete, "/v1/sessions/{session}") { try await self.endSession($0.session) },
            Route(.get, "/v1/devices") { _ in try await self.devices() },
            Route(.post, "/v1/devices") { try await self.vouch($0.decode(DeviceRequest.self)) },
            Route(.get, "/v1/notices") { _ in try await self.notices() },
            Route(.post, "/v1/notices/seen") { try await self.see($0.decode(SeenRequest.self)) },
            Route(.post, "/v1/invites") { try await self.invite($0.decode(InviteRequest.self)) },
            Route(.get, "/v1/invites") { _ in [Self.openInvite] },
            Route(.post, "/v1/invites/withdraw") { call in
                let request = try call.decode(WithdrawRequest.self)
                return request.invite == Self.openInvite.invite ? [] : [Self.openInvite]
            },
        ]
    }
}
