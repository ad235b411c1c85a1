import BylineClient
import Foundation
import LocalAPI
import Synchronization
import TestSupport
import Testing

/// Notices stay until they are seen, and no longer.
@Suite struct NoticesTests {
    @Test func `only notices that are marked as seen are removed`() async throws {
        try await TestServer.run { server async throws in
            #expect(try await server.client.notices().map(\.article) == ["essay", "poem"])
            #expect(try await server.client.see(["n2", "n9"]) == ["n2"])
            #expect(try await server.client.see(["n2"]).isEmpty)
            #expect(try await server.client.notices().map(\.notice) == ["n1"])
        }
    }

    @Test func `byline notices shows each once, and again with --keep`() async throws {
        try await TestServer.run { server async throws in
            for _ in 1...2 {
                let kept = try await Command.run(["notices", "--keep"], home: server.home)
                #expect(kept.status == 0)
                #expect(kept.output.contains("you lost essay: takenOver"))
                #expect(kept.output.contains("you lost poem: expired"))
            }
            let shown = try await Command.run(["notices", "--json"], home: server.home)
            #expect(try shown.decoded([Event].self).map(\.notice) == ["n1", "n2"])
            let again = try await Command.run(["notices"], home: server.home)
            #expect(again.output == "You have seen all your notices.\n")
        }
    }

    @Test func `an answer is a notice like a loss`() async throws {
        try await TestServer.run { server async throws in
            server.newsroom.unseen.withLock { $0.append(FakeNewsroom.answered(.decline, "q1")) }
            let shown = try await Command.run(["notices"], home: server.home)
            #expect(shown.output.contains("Grace on host-2 says decline"), "\(shown)")
            #expect(try await server.newsroom.notices().isEmpty)
        }
    }

    @Test(arguments: [true, false])
    func `a line that watch prints marks nothing as seen`(isTerminal: Bool) async throws {
        try await TestServer.run { server async throws in
            let terminal = try PseudoTerminal()
            let command = Command(
                ["watch", "--plain"], home: server.home, output: isTerminal ? terminal.user : nil)
            async let watched = command.result()
            for await _ in server.newsroom.subscriptions { break }
            let notices = try await server.newsroom.notices()
            server.newsroom.hub.publish(notices[0])
            await server.watchersAreBack()
            command.interrupt()
            let text = try await watched.output + terminal.read()
            #expect(text.contains("you lost essay"))
            #expect(try await server.newsroom.notices().map(\.notice) == ["n1", "n2"])
        }
    }

    @Test func `the live view keeps notices on top until Enter is pressed`() async throws {
        try await TestServer.run { server async throws in
            let terminal = try PseudoTerminal()
            try terminal.resize(lines: 24, columns: 80)
            let command = Command(
                ["watch"], home: server.home, input: terminal.user, output: terminal.user)
            async let watched = command.result()
            for await _ in server.newsroom.subscriptions { break }
            server.newsroom.hub.publish(try await server.newsroom.notices()[0])
            for number in 1...30 { server.newsroom.hub.publish(Event(.line, "event \(number)")) }
            var text = ""
            // A read can end in the middle of a screen.
            try await eventually("one screen has the last event and the notice", within: .generous)
            {
                text += terminal.read()
                return text.split(separator: "\u{1B}[H").contains { screen in
                    ["event 30", "You lost essay", "Press Enter"].allSatisfy(screen.contains)
                }
            }
            #expect(try await server.newsroom.notices().count == 2)
            try await eventually("Enter marks them as seen", within: .generous) {
                _ = terminal.read()
                try terminal.type("\n")
                return try await server.newsroom.notices().isEmpty
            }
            command.interrupt()
            #expect(try await watched.status == 0)
        }
    }
}
