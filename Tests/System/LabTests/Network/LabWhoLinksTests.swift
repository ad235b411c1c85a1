import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// `byline who --links` and the board's Network section, with real faults.
    @Suite struct WhoLinks {
        private static let editors = ["Ada", "Grace", "Linus"]

        /// Waits until Ada's table has these rows, which change at different times, and returns it.
        private func shown(
            in lab: Lab, ada: String = "- multicast multicast", grace: String, linus: String
        ) async throws -> String {
            try await eventually("the rows are \(ada); \(grace); \(linus)", within: .seconds(30)) {
                let output = try lab[1].succeed("who", "--links").output
                let rows = output.split(separator: "\n")[1...3].map { row in
                    row.replacing(" (you)", with: "").replacing(/, \d+% lost/, with: "").replacing(
                        "lossy", with: "multicast"
                    )
                    .split(separator: " ").dropFirst(3).joined(separator: " ")
                }
                guard rows == [ada, grace, linus] else { throw NotAsExpected(description: output) }
                return output
            }
        }

        @Test("who --links shows multicast, one-way hearing, relays, TCP and a gone member")
        func commandLine() async throws {
            try await Lab.withNewsroom(of: Self.editors) { lab in
                _ = try await shown(
                    in: lab, grace: "multicast - multicast", linus: "multicast multicast -")
                let members: [MemberLinks] = try lab[1].succeed("who", "--links", "--json")
                    .decoded()
                #expect(members.map { $0.hears?.map(\.via).count } == [2, 2, 2])

                try lab.run("block", "2", "3")
                let oneWay = try await shown(
                    in: lab, grace: "multicast - multicast", linus: "multicast relayed -")
                #expect(oneWay.contains("One-way hearing: nothing arrives directly from Grace to"))
                #expect(!oneWay.contains("TCP connections fail"), "one fault, one sentence")
                #expect(oneWay.hasSuffix("Run `byline doctor` to find the cause.\n"))

                try lab.cut(2, 3)
                try lab.run("multicast", "off")
                let hub = try await shown(
                    in: lab, ada: "- TCP TCP", grace: "TCP - relayed", linus: "TCP relayed -")
                #expect(hub.contains("That is normal over a VPN. On one network, run"), "\(hub)")

                try await lab[3].stop()
                let gone = try await shown(
                    in: lab, ada: "- TCP gone", grace: "TCP - gone", linus: "unknown unknown -")
                #expect(gone.contains("Linus: gone"))
            }
        }

        @Test(
            "the board shows the paths, and asks for them only while they can be seen",
            .enabled(if: Browser.problem == nil, "needs a browser: \(Browser.problem ?? "")"))
        func board() async throws {
            try await Lab.withNewsroom(of: Self.editors) { lab in
                let browser = try await Browser(on: lab[1])
                defer { browser.end() }
                try browser.open(lab[1].succeed("board", "--print").lastWord)
                try await eventually("the board is live") {
                    try browser.showsLiveBoard
                }
                try await browser.press("#details > summary")
                #expect(try !asksForLinks(browser))
                try await browser.press("#links summary")
                try await eventually("all paths are multicast", within: .seconds(30)) {
                    try browser.count("#links td:is([data-path=multicast], [data-path=lossy])") == 6
                }

                try lab.run("block", "2", "3")
                try await eventually("the fault appears by itself", within: .seconds(30)) {
                    try browser.text("#link-findings").contains("directly from Grace to Linus")
                        && browser.text("#links tr:nth-child(3) td:nth-child(3)") == "relayed"
                }
                #expect(try !browser.text("#link-findings").contains("byline doctor"))
                #expect(try browser.text("#link-legend").contains("only through other members"))
                #expect(try Accessibility.complaints(of: browser) == [])

                try browser.minimize()
                try await expectSilence(of: browser, "while the tab is hidden")
                try browser.maximize()
                try await eventually("the visible tab asks again") { try asksForLinks(browser) }
                #expect(try browser.console() == [])

                try await lab[1].stop()
                try await eventually("old paths are not shown", within: .seconds(15)) {
                    try browser.text("#link-findings").contains("does not answer")
                        && browser.count("#links table") == 0
                }
                try await lab[1].start()
                try await eventually("the paths return", within: .seconds(15)) {
                    try browser.count("#links table") == 1
                }
                try await browser.press("#links summary")
                try await expectSilence(of: browser, "while the section is closed")
            }
        }

        private func asksForLinks(_ browser: Browser) throws -> Bool {
            try browser.requests().contains { $0.hasSuffix("/v1/links/report") }
        }

        /// Expects no request for more than two periods, except for one that was under way.
        private func expectSilence(of browser: Browser, _ when: String) async throws {
            _ = try browser.requests()
            var count = 0
            try await steadily("the page does not ask \(when)", for: .seconds(5)) {
                count += try browser.requests().count { $0.hasSuffix("/v1/links/report") }
                return count <= 1
            }
        }
    }
}
