import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// The board's port on ::1, where Chromium looks first for `*.localhost`.
    @Suite struct BoardLoopback {
        private func httpStatus(of url: String, on host: Host) throws -> String {
            try host.run("curl", "-sg", "-m", "5", "-o", "/dev/null", "-w", "%{http_code}", url)
                .output
        }

        @Test(
            "a link opens the board in Chromium although another program has [::1]:7948",
            .enabled(if: Browser.problem == nil, "needs a browser"))
        func squatter() async throws {
            try await Lab.with(hosts: 1) { lab in
                try await lab.found(["Ada"])
                let host = lab[1]
                let log = host.directory.appendingPathComponent("squatter.log")
                let squatter = try Command.start(
                    [
                        "scripts/lab", "exec", "1", "python3", "-m", "http.server", "--bind", "::1",
                        "7948",
                    ], lab: lab.name, output: log, errors: log)
                defer { squatter.send(SIGTERM) }
                try await eventually("the port is taken", within: .seconds(10)) {
                    try httpStatus(of: "http://[::1]:7948/", on: host) == "200"
                }
                try await host.start()

                let browser = try await Browser(on: host)
                defer { browser.end() }
                try browser.open("http://any.localhost:7948/")
                #expect(try browser.title.contains("Directory listing"), "Chromium tries ::1")
                let link = try host.succeed("board", "--print").lastWord
                #expect(!link.contains(":7948/"))
                try browser.open(link)
                try await eventually("the board is live", within: .seconds(10)) {
                    try browser.showsLiveBoard
                }
            }
        }

        @Test("the board works without IPv6, and listens on [::1] once IPv6 is enabled")
        func withoutIPv6() async throws {
            try await Lab.with(hosts: 1) { lab in
                let host = lab[1]
                try lab.run("exec", "1", "sysctl", "net.ipv6.conf.all.disable_ipv6=1")
                try await lab.found(["Ada"])
                try await host.start()
                #expect(try host.succeed("board", "--print").lastWord.contains(":7948/"))
                #expect(try httpStatus(of: "http://127.0.0.1:7948/", on: host) == "200")
                #expect(try httpStatus(of: "http://[::1]:7948/", on: host) == "000")

                try lab.run("exec", "1", "sysctl", "net.ipv6.conf.all.disable_ipv6=0")
                try await eventually("the board answers on ::1") {
                    try httpStatus(of: "http://[::1]:7948/", on: host) != "000"
                }
                #expect(
                    try host.run("ss", "-Hltnp6", "sport", "=", "7948").output.contains("bylined"))
            }
        }
    }
}
