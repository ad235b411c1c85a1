import BylineClient
import Synchronization
import TestSupport
import Testing

/// Tests the commands that change members and their roles.
@Suite struct MembershipTests {
    @Test func `an irreversible change requires confirmation`() async throws {
        try await TestServer.run { server async throws in
            let asked = try await Command.run(["remove", "Grace"], home: server.home)
            #expect(asked.status == 1 && asked.output.isEmpty)
            #expect(
                asked.errors.contains(
                    "Grace on host-2 would be removed. Nothing changed; pass --yes"))
            #expect(server.newsroom.changes.withLock { $0.map(\.confirmed) } == [false])
            let removed = try await Command.run(
                ["remove", "Grace", "--yes", "--reason", "stolen"], home: server.home)
            #expect(removed.status == 0 && removed.output == "Grace on host-2 is removed.\n")
            let request = try #require(server.newsroom.changes.withLock { $0.last })
            #expect(request.confirmed == true && request.reason == "stolen")
        }
    }

    @Test func `rekey prints the invite code as the last word`() async throws {
        try await TestServer.run { server async throws in
            let said = try await Command.run(["rekey", "Grace", "--yes"], home: server.home)
            #expect(said.status == 0, "\(said)")
            #expect(said.output.hasPrefix("Grace on host-2 is rekeyd.\nThe code is valid until"))
            #expect(said.output.hasSuffix(":\nabcd-efgh\n"))
        }
    }

    @Test(arguments: [("y\n", 0), ("n\n", 1), ("\n", 1)] as [(String, Int32)])
    func `on a terminal, the confirmation applies to the member that the daemon resolved`(
        reply: String, status: Int32
    ) async throws {
        try await TestServer.run { server async throws in
            let terminal = try PseudoTerminal()
            try terminal.type(reply)
            let said = try await Command(
                ["promote", "Grace", "--json"], home: server.home, input: terminal.user
            ).result()
            #expect(said.status == status, "\(said)")
            #expect(said.errors.hasPrefix("Grace on host-2 would be promoted. Continue? [y/N] "))
            let members = server.newsroom.changes.withLock { $0.map(\.member) }
            #expect(members == (status == 0 ? ["Grace", "bb"] : ["Grace"]))
            guard status == 0 else { return }
            #expect(try said.decoded(MemberAnswer.self).outcome == .done)
        }
    }

    @Test func `the recovery code comes from standard input, and not from the command line`()
        async throws
    {
        try await TestServer.run { server async throws in
            let said = try await Command(
                ["recover", "Grace", "--yes"], home: server.home,
                script: #"echo abcd-efgh | "$0" "$@""#
            ).result()
            #expect(said.status == 0, "\(said)")
            let request = try #require(server.newsroom.changes.withLock { $0.last })
            #expect(request.code == "abcd-efgh" && request.member == "Grace")
        }
    }

    @Test func `rename trims the new name and needs no confirmation`() async throws {
        try await TestServer.run { server async throws in
            let said = try await Command.run(["rename", " Ada L. "], home: server.home)
            #expect(said.status == 0, "\(said)")
            #expect(server.newsroom.changes.withLock { $0.last?.editor } == "Ada L.")
            let nothing = try await Command.run(["rename"], home: server.home)
            #expect(nothing.status == 64 && nothing.errors.contains("--device"))
        }
    }

    @Test func `the daemon resolves member names`() async throws {
        try await TestServer.run { server async throws in
            let unknown = try await Command.run(["promote", "Eve"], home: server.home)
            #expect(unknown.status == 1 && unknown.errors.contains("name Grace"))
        }
    }
}
