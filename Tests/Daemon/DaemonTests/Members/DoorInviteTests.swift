import ArgumentParser
import BylineClient
import LocalAPI
import Newsroom
import Node
import ServiceLifecycle
import TestSupport
import Testing
import Wire

@testable import NewsroomAPI
@testable import bylined

@Suite(.long, .timeLimit(.minutes(3))) struct DoorInviteTests {
    @Test func `after a crash, a daemon knows its door's unused invite from all others`()
        async throws
    {
        let office = try await TestOffice("Ada")
        var newsroom = try #require(office.ada.run).newsroom
        let used = try await newsroom.signDoorInvite()
        let noor = try await office.join("Noor", code: used)
        await office.advance(by: .seconds(6))
        let unused = try await newsroom.signDoorInvite()
        _ = try await office.ada.client.invite(InviteRequest(expiresSeconds: 86_400))
        await office.ada.crash()
        try await office.ada.start()
        newsroom = try #require(office.ada.run).newsroom
        #expect(await newsroom.unusedDoorInvites() == [unused])
        for code in [used, unused] { try await newsroom.withdrawDoorInvite(code) }
        #expect(await newsroom.unusedDoorInvites() == [])
        #expect(try await office.ada.client.invites().count == 1)
        #expect(try await office.ada.client.members().count == 2)
        let refusal = await #expect(throws: APIError.self) {
            _ = try await noor.run?.newsroom.doorGreeting()
        }
        #expect(refusal?.error == .forbidden)
    }

    @Test func `a daemon that stops withdraws its door's unused invite`() async throws {
        let office = try await TestOffice("Ada")
        let newsroom = try #require(office.ada.run).newsroom
        _ = try await newsroom.signDoorInvite()
        let group = ServiceGroup(services: [try await door(of: newsroom)], logger: DaemonRun.logger)
        async let running: Void = group.run()
        // It has started once the invite of an earlier run is gone.
        try await eventually("the door starts", within: .generous) {
            await office.advance(by: .seconds(1))
            return await newsroom.unusedDoorInvites().isEmpty
        }
        await office.advance(by: .seconds(6))
        let code = try await newsroom.signDoorInvite()
        #expect(await newsroom.unusedDoorInvites() == [code])
        await group.triggerGracefulShutdown()
        try await running
        #expect(try await office.ada.client.invites().isEmpty)
    }

    @Test func `no site and no guest can reach the door`() async throws {
        let office = try await TestOffice("Ada")
        let door = try await door(of: #require(office.ada.run).newsroom)
        #expect(door.routes.map(\.callers) == [.editor, .editor])
    }

    private func door(of newsroom: LocalNewsroom) async throws -> DoorService {
        let node = newsroom.node
        let identity = newsroom.identity
        return try await DoorService(
            node: node, newsroom: newsroom,
            transport: node.makeTransport(
                port: 0, identity: identity, interfaces: [], linksOn: node.eventLoop),
            discovery: DiscoveryService(
                node: node, newsroom: node.read { $0.membership.newsroom }, member: identity.member,
                port: 1,
                options: NetworkOptions.parse([]), logger: DaemonRun.logger))
    }
}
