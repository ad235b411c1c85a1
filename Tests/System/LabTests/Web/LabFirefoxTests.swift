import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// The board in Debian's Firefox, controlled without a separate driver program.
    @Suite struct Firefox {
        private static let port = 9_222
        private static let programs = ["/usr/bin/firefox-esr", "/usr/bin/python3"]

        private func ask(_ host: Host, _ words: String...) throws -> String {
            let program = [
                "/usr/bin/python3", "-B", "Tests/System/LabTests/firefox.py", "\(Self.port)",
            ]
            let outcome = try host.run(program + words)
            guard outcome.status == 0 else { throw NotAsExpected(description: "\(outcome)") }
            return outcome.output.trimmingCharacters(in: .newlines)
        }

        private func text(_ selector: String, on host: Host) throws -> String {
            try ask(host, "run", "(one) => document.querySelector(one)?.innerText ?? ''", selector)
        }

        @Test(
            "the board shows colleagues' claims and makes claims in Firefox",
            .enabled(
                if: programs.allSatisfy(FileManager.default.isExecutableFile),
                "needs Debian's firefox-esr and python3-websockets"))
        func board() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let home = lab[1].directory.appendingPathComponent("firefox", isDirectory: true)
                try FileManager.default.createDirectory(
                    at: home, withIntermediateDirectories: true)
                let log = lab[1].directory.appendingPathComponent("firefox.log")
                let firefox = try Command.start(
                    [
                        "scripts/lab", "exec", "1", "env", "HOME=\(home.path)", "firefox-esr",
                        "--headless", "--no-remote", "--profile", home.path,
                        "--remote-debugging-port=\(Self.port)", "about:blank",
                    ], lab: lab.name, output: log, errors: log)
                defer { firefox.send(SIGTERM) }
                let link = try lab[1].succeed("board", "--print").lastWord
                try await eventually("Firefox goes to the board", within: .seconds(30)) {
                    _ = try ask(lab[1], "open", link)
                    return true
                }
                try await eventually("the board is live", within: .seconds(10)) {
                    try text("#newsroom", on: lab[1]) == "The Daily Example"
                }
                try lab[2].succeed("claim", "front-page")
                try await eventually("a colleague's claim appears") {
                    try text("#rows", on: lab[1]).contains("Grace")
                }
                let find = """
                    () => {
                      document.querySelector("#find").value = "budget";
                      document.querySelector("#find").dispatchEvent(new Event("input"));
                    }
                    """
                _ = try ask(lab[1], "run", find)
                try await eventually("it offers a reservation") {
                    try text("#reserve:not([hidden])", on: lab[1]).contains("budget")
                }
                for button in ["#reserve", "dialog [type=submit]"] {
                    _ = try ask(
                        lab[1], "run", "(one) => document.querySelector(one).click()", button)
                }
                let lock = try await lab.agreeOnLock(of: "budget", within: .seconds(5))
                #expect(lock.holder.editor == "Ada")
            }
        }
    }
}
