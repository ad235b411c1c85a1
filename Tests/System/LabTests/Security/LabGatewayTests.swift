import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// What a guest, and a stranger, can do to the gateway.
    @Suite struct Gateway {
        private static let forwarded =
            [
                "events", "presence", "members", "history", "notices", "actions", "locks",
                "locks/{article}", "locks/{article}/why", "locks/{article}/revisions", "folders",
                "documents", "language",
            ].map { "GET /v1/" + $0 }
            + [
                "claim", "release", "take", "wait", "unwait", "give", "ask", "answer", "check",
                "saved", "changes",
            ].map { "POST /v1/locks/{article}/" + $0 }
            + [
                "batch/claim", "batch/release", "presence/away", "notices/seen", "actions",
                "sessions", "sessions/{session}/activity", "language",
            ].map { "POST /v1/" + $0 } + ["DELETE /v1/sessions/{session}"]

        @Test func `a token reaches only the listed routes of its own seat`() async throws {
            try await Lab.withGuestMachine { lab, machine in
                let ada = lab[1]
                try await ada.stop()
                // An always-on host has no board of its own.
                try await ada.start("--no-board", "--allow-origin", "https://cms.example")
                try await lab.meet()
                try ada.succeed("seats", "enable")
                let mia = try ada.addGuest("Mia", on: machine)
                let noor = try ada.addGuest("Noor", on: machine)
                #expect(try ada.claim("a").outcome == "held" && noor.claim("b").status == 200)

                var stranger = mia
                stranger.token = ""
                var reached: [String] = []
                for route in try Routes.table(of: ada) {
                    let words = route.split(separator: " ").map(String.init)
                    let path = words[1].replacing("{article}", with: "c").replacing(
                        "{session}", with: "x")
                    // These two would be streams.
                    let bad = route.hasSuffix("events") ? "?sessions=x" : ""
                    let answer = try mia.send(words[0], path + bad, #"{"session":"x"}"#)
                    if !answer.body.contains("noRoute"), answer.status != 405 {
                        reached.append(route)
                        #expect(try stranger.send(words[0], path).status == 401, "\(route)")
                    }
                }
                #expect(reached.sorted() == Self.forwarded.sorted())
                for route in ["name", "sign-out", "alerts/seen"] {
                    let body = #"{"code":"wrong","article":"a"}"#
                    #expect(try stranger.send("POST", "/v1/seat/" + route, body).status == 401)
                }
                for article in ["a", "b"] {
                    _ = try mia.send("POST", "/v1/locks/\(article)/release")
                    #expect(try lab[2].lock(article) != nil)
                }

                func status(_ path: String, from origin: String) throws -> Int {
                    try mia.send("GET", path, headers: ["Origin: " + origin]).status
                }
                #expect(try status("/v1/locks", from: "https://cms.example") == 200)
                #expect(try status("/v1/history", from: "https://cms.example") == 403)
                #expect(try status("/v1/locks", from: "https://other.example") == 403)
                let foreign = #"{"origin":"https://other.example"}"#
                #expect(try mia.send("POST", "/v1/seat/links", foreign).status == 403)
            }
        }

        @Test func `a client that exceeds the gateway's limits is refused without blocking others`()
            async throws
        {
            try await Lab.withGuestMachine { lab, machine in
                try lab[1].succeed("seats", "enable")
                let link: Guest.Link = try lab[1].succeed("seats", "add", "Mia", "--json").decoded()
                // The script uses a second address for the guest.
                #expect(
                    try machine.run("ip", "address", "add", "10.77.0.99/24", "dev", "eth0").status
                        == 0)
                let outcome = try machine.run(
                    [
                        "python3", "-B", "Tests/System/LabTests/integrations/gateway_limits.py",
                        lab[1].address, link.code, link.fingerprint ?? "",
                    ], seconds: 120)
                #expect(outcome.status == 0, "\(outcome)")
            }
        }
    }

    @Suite(.enabled(if: access("/usr/sbin/nginx", X_OK) == 0, "needs nginx"))
    struct GatewayBehindProxy {
        private let url = "https://desk.example"

        /// Makes the office's certificate, and returns the paths without their extensions.
        private func certificate(on host: Host) throws -> String {
            let stem = host.directory.path + "/desk"
            let made = try host.run(
                "openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=Desk",
                "-addext", "subjectAltName=DNS:desk.example", "-out", stem + ".pem", "-keyout",
                stem + ".key")
            try #require(made.status == 0, "\(made)")
            return stem
        }

        private func work(on lab: Lab, from machine: Host, trusting stem: String) async throws {
            let trust = [
                "--cacert", stem + ".pem", "--resolve", "desk.example:443:\(lab[1].address)",
            ]
            let mia = try Guest(
                lab[1].succeed("seats", "add", "Mia", "--json"), on: machine, trust: trust)
            #expect(mia.url == url)
            let stream = try await mia.watch()
            #expect(
                try mia.send("POST", "/v1/locks/a%2Fb/claim", headers: ["Origin: " + url]).status
                    == 200)
            try await eventually("her claim arrives, and so does its event") {
                try lab[2].lock("a/b") != nil && Command.text(of: stream.output).contains("a/b")
            }
            try lab[1].succeed("seats", "remove", "Mia", "--yes")
            try await eventually("her stream ends") { !stream.process.isRunning }
        }

        @Test func `a guest works with the office's certificate, and through the manual's nginx`()
            async throws
        {
            try await Lab.withGuestMachine { lab, machine in
                let ada = lab[1]
                let stem = try certificate(on: lab[1])
                try ada.succeed(
                    "seats", "enable", "--listen", "0.0.0.0:443", "--certificate", stem + ".pem",
                    "--key", stem + ".key")
                try await work(on: lab, from: machine, trusting: stem)

                try ada.succeed("seats", "enable", "--plain-http", "--url", url)
                let page = Command.root.appendingPathComponent(
                    "Sources/Documentation/administrator/Seats.md")
                let server = try Command.text(of: page).components(separatedBy: "```nginx\n")[1]
                    .components(separatedBy: "```")[0].replacing("/etc/ssl/desk", with: stem)
                let settings =
                    "daemon off; pid \(stem).pid; events {} http { access_log off; \(server) }"
                try settings.write(toFile: stem + ".conf", atomically: true, encoding: .utf8)
                let nginx = try Command.start(
                    [
                        "scripts/lab", "exec", "1", "/usr/sbin/nginx", "-e", "stderr", "-c",
                        stem + ".conf",
                    ],
                    lab: lab.name, output: ada.log, errors: ada.log)
                defer { nginx.send(SIGTERM) }
                try await eventually("nginx answers") {
                    try machine.run("curl", "-skf", "https://\(ada.address)/").status == 0
                }
                try await work(on: lab, from: machine, trusting: stem)
            }
        }
    }
}
