import Foundation
import TestSupport
import Testing

private let schemathesis = ".build/python/bin/schemathesis"

extension LabSuite {
    /// Schemathesis tests a running daemon against openapi.yaml.
    @Suite(
        .enabled(
            if: FileManager.default.fileExists(atPath: schemathesis),
            "needs PyPI's schemathesis, which scripts/test installs"))
    struct Contract {
        /// For a token that the daemon has not seen, 503 is the documented response. For one that
        /// does not belong to the claim, which no schema can express, it is 400.
        private static let configuration = """
            [[operations]]
            include-path = "/v1/locks/{article}/check"
            checks.not_a_server_error.expected-statuses = ["2xx", "4xx", "503"]
            checks.positive_data_acceptance.expected-statuses = ["200", "400", "409", "503"]
            """

        /// Forwards a loopback port to the daemon's socket, which Schemathesis cannot connect to.
        private static let relay = """
            import asyncio, os
            async def copy(reader, writer):
                while data := await reader.read(65536):
                    writer.write(data)
                writer.close()
            async def serve(reader, writer):
                path = os.environ["BYLINE_HOME"] + "/byline.sock"
                answers, requests = await asyncio.open_unix_connection(path)
                await asyncio.gather(copy(reader, requests), copy(answers, writer))
            async def main():
                await (await asyncio.start_server(serve, "127.0.0.1", 7900)).serve_forever()
            asyncio.run(main())
            """

        /// In two halves, because on a slow machine the whole comes near a test's time limit.
        @Test(
            "the daemon's validation and responses conform to openapi.yaml",
            arguments: [
                ["--include-path-regex", "^/v1/locks"],
                ["--exclude-path-regex", "^/v1/(locks|documents|machine)"],
            ])
        func described(half: [String]) async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let token = try BoardLinks.token(on: lab[1])
                // Excluded: streams never end, a page cannot request links or change peers,
                // networks or the gateway, a recovery code, origin or language cannot be
                // generated, and generated requests must not reach this machine's files.
                let left = [
                    "/v1/seats/alerts", "/v1/board/origins", "/v1/board/codes", "/v1/language",
                    "/v1/events", "/v1/sessions", "/v1/board/links", "/v1/peers", "/v1/networks",
                    "/v1/members/recover", "/v1/seats/enable", "/v1/seats/disable", "/v1/door",
                ]
                try await check(
                    on: lab[1], port: 7948,
                    ["--header", "Authorization: Bearer \(token)"] + half
                        + left.flatMap { ["--exclude-path", $0] })
            }
        }

        @Test("the routes for peer addresses and networks conform to openapi.yaml")
        func peers() async throws {
            try await Lab.withNewsroom(of: ["Ada"]) { lab in
                // The daemon dials the generated addresses, so none may lead out of the lab.
                let routes = try lab[1].run("sh", "-ec", "ip -4 route; ip -6 route")
                try #require(routes.status == 0 && !routes.output.contains(" via "), "\(routes)")
                try #require(!routes.output.contains("default"), "\(routes)")
                let log = lab[1].directory.appendingPathComponent("relay.log")
                let relay = try Command.start(
                    ["scripts/lab", "exec", "1", "python3", "-c", Self.relay], lab: lab.name,
                    output: log, errors: log)
                defer { relay.send(SIGTERM) }
                try await eventually("the relay answers") {
                    try lab[1].run("curl", "-sf", "http://127.0.0.1:7900/v1/peers").status == 0
                }
                try await check(
                    on: lab[1], port: 7900,
                    ["--include-path", "/v1/peers", "--include-path", "/v1/networks"])
            }
        }

        /// Runs Schemathesis on a lab host, against one of that host's loopback ports.
        private func check(on host: Host, port: Int, _ options: [String]) async throws {
            let root = FileManager.default.currentDirectoryPath
            let log = host.directory.appendingPathComponent("schemathesis.log")
            try Self.configuration.write(
                to: host.directory.appendingPathComponent("schemathesis.toml"), atomically: true,
                encoding: .utf8)
            let search = try Command.start(
                [
                    "scripts/lab", "exec", "\(host.number)",
                    // Schemathesis writes its findings to the working directory.
                    "env", "--chdir", host.directory.path, "\(root)/\(schemathesis)", "run",
                    "\(root)/Sources/Daemon/LocalAPI/openapi.yaml", "--url",
                    "http://127.0.0.1:\(port)",
                    "--phases", "examples,coverage,fuzzing", "--max-examples", "40",
                    "--generation-codec", "ascii", "--seed", "1", "--continue-on-failure",
                ] + options,
                lab: host.lab.name, output: log, errors: log)
            try await eventually("Schemathesis is through", within: .seconds(300)) {
                !search.isRunning
            }
            let said = try Command.text(of: log)
            #expect(search.wait() == .exit(0), "\(said)")
        }
    }
}
