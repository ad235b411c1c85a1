internal import BylineClient
internal import Doctor
internal import LocalAPI
internal import Newsroom
internal import Pairing

/// The set-up page's steps for joining by six digits. Each answers with a `failure`, or its result.
actor NearbyRoutes {
    private struct Request: Decodable { let name, address: String }

    private struct Step: Encodable {
        var digits: String?
        var door: NearbyDoor?
        var failure: PairingFailure?
    }

    private let finder: DoorFinder
    private var current: (visit: DoorVisit, name: String)?

    init(home: HomeLocation) { finder = DoorFinder(NetworkSettings(of: home)) }

    nonisolated func all(of setup: Setup) -> [Route] {
        [
            Route(.get, "/v1/setup/doors") { _ in await self.finder.search() },
            Route(.get, "/v1/setup/unreached") { _ in await self.finder.unreachedHosts },
            step("begin") { try await self.begin($0.decode(Request.self)) },
            step("wait") { _ in
                try await self.ongoing().visit.awaitAcceptance()
                return Step()
            },
            step("confirm") { _ in
                let (visit, name) = try await self.ongoing()
                try await setup.join(with: visit.confirm(), as: name)
                return Step()
            },
            step("leave") { _ in
                await self.leave()
                return Step()
            },
        ]
    }

    private nonisolated func step(
        _ name: String, _ body: @escaping @Sendable (Call) async throws -> Step
    ) -> Route {
        Route(.post, "/v1/setup/visit/" + name) { call in
            do {
                return try await body(call)
            } catch let failure as PairingFailure {
                return Step(failure: failure)
            }
        }
    }

    private func begin(_ request: Request) async throws -> Step {
        let names = try Setup.names(of: request.name)
        guard await finder.has(request.address) else { throw PairingFailure.closed }
        leave()
        let visit = try await DoorVisit(
            to: request.address, as: Party(editor: names.editor, device: names.device))
        let (digits, door) = try await visit.begin()
        current = (visit, request.name)
        return Step(digits: digits.description, door: door)
    }

    private func ongoing() throws(PairingFailure) -> (visit: DoorVisit, name: String) {
        guard let current else { throw .abandoned }
        return current
    }

    private func leave() { current.take()?.visit.leave() }
}
