import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct BoardLinks {
        /// Redeems the code of a link that `byline board` printed, as the page does.
        private static func redeem(_ url: String, on host: Host) throws -> (
            status: String, body: String
        ) {
            let parts = url.components(separatedBy: "#code=")
            try #require(parts.count == 2, "no link: \(url)")
            return try ask(
                "\(parts[0])v1/board/token", on: host, body: "{\"code\":\"\(parts[1])\"}")
        }

        /// A token for the board of this host's daemon.
        static func token(on host: Host) throws -> String {
            let redeemed = try redeem(host.succeed("board", "--print").lastWord, on: host)
            try #require(redeemed.status == "200", "\(redeemed)")
            return try JSONDecoder().decode(Token.self, from: Data(redeemed.body.utf8)).token
        }

        private static func ask(
            _ url: String, on host: Host, token: String = "", body: String? = nil
        ) throws -> (status: String, body: String) {
            let credential = token.isEmpty ? [] : ["-H", "Authorization: Bearer \(token)"]
            let sent = body.map { ["-H", "Content-Type: application/json", "-d", $0] } ?? []
            let said = try host.run(
                ["curl", "-s", "-m", "5", "-w", "\n%{http_code}"] + credential + sent + [url]
            ).output.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
            return (said.last ?? "", said.dropLast().joined(separator: "\n"))
        }

        private struct Token: Decodable {
            let token: String
        }

        @Test("a link works once, and its token can claim and survives a restart")
        func link() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let url = try lab[1].succeed("board", "--print").lastWord
                let redeemed = try Self.redeem(url, on: lab[1])
                try #require(redeemed.status == "200", "\(redeemed)")
                let token = try JSONDecoder().decode(Token.self, from: Data(redeemed.body.utf8))
                    .token
                let again = try Self.redeem(url, on: lab[1])
                #expect(again.status == "401" && again.body.contains("byline board"))

                let board = url.components(separatedBy: "#")[0]
                #expect(try lab[1].succeed("status").output.contains("http://127.0.0.1:7948/"))
                let page = try Self.ask(board, on: lab[1])
                #expect(page.status == "200" && page.body.contains("board.js"))
                let claim = "\(board)v1/locks/story/claim"
                #expect(try Self.ask(claim, on: lab[1], body: "{}").status == "401")
                let claimed = try Self.ask(claim, on: lab[1], token: token, body: "{}")
                #expect(claimed.status == "200" && claimed.body.contains("\"outcome\":\"held\""))
                let lock = try await lab.agreeOnLock(of: "story", within: .promptly)
                #expect(lock.holder.editor == "Ada")
                let metrics = try Self.ask("\(board)metrics", on: lab[1], token: token)
                #expect(metrics.body.contains("\nbyline_locks 1\n"), "\(metrics)")
                #expect(try Self.ask("\(board)metrics", on: lab[1]).status == "401")

                try await lab[1].stop()
                try await lab[1].start()
                #expect(try Self.ask("\(board)v1/locks", on: lab[1], token: token).status == "200")
                #expect(try Self.ask("\(board)v1/locks", on: lab[1]).status == "401")
            }
        }

        @Test("another user of the machine gets nothing, even with a link and a token")
        func otherUser() async throws {
            try await Lab.withNewsroom(of: ["Ada"]) { lab in
                let url = try lab[1].succeed("board", "--print").lastWord
                let parts = url.components(separatedBy: "#code=")
                try #require(parts.count == 2)
                let nobody = ["setpriv", "--reuid", "65534", "--regid", "65534", "--clear-groups"]
                for path in ["", "v1/locks", "v1/board/token"] {
                    let said = try lab[1].run(
                        nobody + [
                            "curl", "-s", "-m", "5", "-H", "Content-Type: application/json",
                            parts[0] + path,
                        ] + (path.hasSuffix("token") ? ["-d", "{\"code\":\"\(parts[1])\"}"] : [])
                    ).output
                    #expect(said.isEmpty, "\(path): \(said)")
                }
                #expect(try Self.redeem(url, on: lab[1]).status == "200", "the link is unharmed")
            }
        }

        @Test("if the board's port is in use, the daemon warns and runs without the board")
        func taken() async throws {
            try await Lab.with(hosts: 1) { lab in
                try await lab.found(["Ada"])
                let host = lab[1]
                let log = host.directory.appendingPathComponent("other.log")
                let other = try Command.start(
                    [
                        "scripts/lab", "exec", "1", "python3", "-m", "http.server", "--bind",
                        "127.0.0.1", "7999",
                    ], lab: lab.name, output: log, errors: log)
                defer { other.send(SIGTERM) }
                try await eventually("the port is taken") {
                    try Self.ask("http://127.0.0.1:7999/", on: host).status == "200"
                }
                try await host.start("--board-port", "7999")
                let status = try host.succeed("status").output
                #expect(
                    status.contains("warning") && status.contains("127.0.0.1:7999"), "\(status)")
                let link = try host.byline("board", "--print")
                #expect(link.status == 1 && link.errors.contains("--board-port"), "\(link)")
                #expect(try host.claim("story").outcome == "held")
                #expect(try Command.text(of: host.log).contains("the board cannot listen"))
                try await host.stop()
                try await host.start()
                #expect(try host.succeed("status").output.contains("http://127.0.0.1:7948/"))
            }
        }

        @Test("the board listens only on the configured loopback port, or not at all")
        func ports() async throws {
            try await Lab.with(hosts: 1) { lab in
                try await lab.found(["Ada"])
                let host = lab[1]
                try await host.start("--board-port", "7999")
                #expect(try host.succeed("status").output.contains("http://127.0.0.1:7999/"))
                let outside = try Self.ask("http://\(host.address):7999/", on: host)
                #expect(outside.status == "000", "no other machine reaches it")
                try await host.stop()
                try await host.start(
                    "--board-port", "22000", "--allow-origin", "https://cms.example")
                #expect(try Self.ask("http://127.0.0.1:22000/", on: host).status == "200")
                try await host.stop()
                try await host.start("--no-board")
                #expect(try host.byline("board", "--print").errors.contains("--no-board"))
                #expect(try host.byline("board").status == 1)
                #expect(try Self.ask("http://127.0.0.1:7948/", on: host).status == "000")
                try await host.stop()
                for wrong in [
                    ["--allow-origin", "https://cms.example/"],
                    ["--board-port", "1", "--no-board"],
                    ["--board-port", "65536"],
                ] {
                    let outcome = try await host.startInVain(wrong)
                    #expect(outcome.status == 64 && outcome.errors.contains(wrong[0]), "\(outcome)")
                }
            }
        }
    }
}
