import BylineClient
import TestSupport
import Testing

/// Tests `byline devices`.
@Suite struct DevicesTests {
    @Test func `a machine is linked by name, listed and unlinked`() async throws {
        try await TestServer.run { server async throws in
            let none = try await Command.run(["devices"], home: server.home)
            #expect(none.output == "You have no linked machines; see `byline help devices`.\n")
            let added = try await Command.run(["devices", "--add", "host-2"], home: server.home)
            #expect(added.status == 0)
            #expect(added.output.contains("yours once you also run `byline devices --add` there"))
            let listed = try await Command.run(["devices", "--json"], home: server.home)
            #expect(
                try listed.decoded([Device].self)
                    == [Device(holder: FakeNewsroom.grace, state: .waiting)])
            let removed = try await Command.run(
                ["devices", "--remove", "host-2", "--json"], home: server.home)
            #expect(try removed.decoded([Device].self).isEmpty)
        }
    }

    @Test func `the daemon resolves device names`() async throws {
        try await TestServer.run { server async throws in
            let added = try await Command.run(["devices", "--add", "host-9"], home: server.home)
            #expect(added.status == 1)
            #expect(added.errors.contains("nobody here is called \"host-9\""))
        }
    }
}
