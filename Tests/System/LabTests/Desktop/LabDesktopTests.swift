import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct Desktop {
        private static let article = "front-page"

        /// A newsroom of two, each with a desktop; Grace's daemon runs with `options`.
        private func desktops(
            _ options: String..., body: (Lab, SessionBus, SessionBus) async throws -> Void
        ) async throws {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                let ada = try await SessionBus(lab[1])
                let grace = try await SessionBus(lab[2])
                defer { for bus in [ada, grace] { bus.end() } }
                try lab[1].launch()
                try lab[2].launch(options)
                try await lab.meet()
                #expect(try lab[1].claim(Self.article).outcome == "held")
                _ = try await lab.agreeOnLock(of: Self.article, within: .promptly)
                try await body(lab, ada, grace)
            }
        }

        /// - Parameter all: the prefix of each expected notification about the article.
        private func shown(_ bus: SessionBus, _ all: [String]) async throws {
            try await eventually("the desktop shows \(all)", within: .seconds(5)) {
                let isShown =
                    bus.shown.count == all.count
                    && zip(bus.shown, all).allSatisfy { notification, text in
                        notification[0] == Self.article && notification[1].hasPrefix(text)
                    }
                guard isShown else {
                    throw NotAsExpected(description: "it shows \(bus.shown)")
                }
                return true
            }
        }

        @Test("a lost lock is shown on the loser's desktop, unless --no-notify is set")
        func losing() async throws {
            try await desktops("--no-notify") { lab, ada, grace in
                #expect(try lab[2].take(Self.article).outcome == "held")
                try await shown(ada, ["Grace took over at "])
                #expect(try lab[1].take(Self.article).outcome == "held")
                let watch = try await lab[2].watch()
                try await eventually("Grace knows", within: .seconds(5)) {
                    try watch.events("lost", Self.article).count == 1
                }
                watch.end()
                #expect(grace.shown.isEmpty)
            }
        }

        @Test("a request, an answer and a hand-over each show a desktop notification")
        func asking() async throws {
            try await desktops { lab, ada, grace in
                try lab[2].succeed("ask", Self.article, "only a comma", "--within", "10m")
                let question =
                    "Grace would like front-page, \"only a comma\". If you stay idle and don't "
                    + "answer within 10 min, it passes to them."
                try await shown(ada, [question])
                try lab[1].succeed(
                    "answer", Self.article, "--in", "20m", "--message", "after the print run")
                let answer =
                    "Ada will hand over front-page in 20 min, \"after the print run\"."
                try await shown(grace, [answer])
                try await eventually("the answered request is withdrawn") { ada.open.isEmpty }
                try lab[1].succeed("release", Self.article)
                try await shown(grace, [answer, "Ada handed front-page over to you."])
                #expect(ada.shown.count == 1, "what Ada did herself needs no word")
            }
        }

        @Test("a waiting editor is notified on getting a crashed holder's article")
        func turn() async throws {
            try await desktops { lab, _, grace in
                let waiting = try Background(lab[2], "claim", Self.article, "--wait", "60s")
                try await eventually("Grace waits", within: .seconds(5)) {
                    try lab[1].lock(Self.article)?.line.count == 1
                }
                lab[1].crash()
                #expect(try await waiting.end(within: .seconds(25)).status == 0)
                try await shown(
                    grace,
                    [
                        "You waited for front-page, and it is your turn. It is unknown "
                            + "whether Ada had unsaved changes."
                    ])
            }
        }

        @Test("notification buttons give an article away, and take one from a crashed holder")
        func buttons() async throws {
            try await desktops { lab, ada, grace in
                try lab[2].succeed("ask", Self.article)
                try await eventually("Ada is asked") { ada.buttons.contains("Give") }
                ada.press("give")
                try await eventually("Grace has it") {
                    try lab[2].lock(Self.article)?.holder.isSelf == true
                }
                try lab[2].succeed("unsaved", Self.article)
                let waiting = try Background(lab[1], "claim", Self.article, "--wait", "90s")
                try await eventually("Ada waits") {
                    try lab[1].lock(Self.article).map {
                        $0.line.count == 1 && $0.changes?.state == "unsaved"
                    } == true
                }
                lab[2].crash()
                try await eventually("Ada is blocked", within: .seconds(40)) {
                    ada.buttons == ["take", "Take over"]
                }
                ada.press("take")
                #expect(try await waiting.end(within: .seconds(25)).status == 0, "\(ada.shown)")
            }
        }
    }
}
