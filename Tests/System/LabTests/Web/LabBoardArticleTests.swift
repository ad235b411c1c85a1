import Foundation
import TestSupport
import Testing

extension LabSuite.BoardPage {
    @Test("a search finds a free article, and its history shows the saved revision")
    func finding() async throws {
        try await withBoard { lab, browser, _ in
            #expect(try lab[1].claim("budget").outcome == "held")
            try await choose("leaveNote", "budget", in: browser)
            try await browser.type("r42", into: "dialog [name=revision]")
            try await browser.press("dialog [type=submit]")
            try await eventually("it is released") { try lab[1].lock("budget") == nil }
            try await browser.type("budg", into: "#find")
            try await choose("history", "budget", in: browser)
            try await eventually("its day is drawn and told") {
                try browser.text("dialog .past").contains("The saved revision was r42.")
                    && browser.count("dialog .day .own") == 1
            }
            #expect(try Accessibility.complaints(of: browser) == [])
            try await browser.press("dialog [data-cancel]")
            try await browser.press("\(row("budget")) [data-verb=claim]")
            let lock = try await lab.agreeOnLock(of: "budget", within: .seconds(5))
            #expect(lock.holder.editor == "Ada" && lock.lastRevision?.revision == "r42")
            let complaints = try browser.console()
            #expect(complaints == [])
        }
    }

    @Test("on the board, an admin makes a colleague an admin after confirming a dialog")
    func promoting() async throws {
        try await withBoard { lab, browser, _ in
            try await browser.press("[data-editor=Grace]")
            try await browser.press("dialog [data-verb=promote]")
            try await eventually("it explains") {
                try browser.text("dialog").contains("Grace would become an admin")
            }
            try await browser.press("dialog [type=submit]")
            try await eventually("she can invite") { try lab[2].byline("invite").status == 0 }
        }
    }

    @Test("the board shows events without sending any request")
    func silence() async throws {
        try await withBoard { lab, browser, _ in
            var atStart: [String] = []
            try await eventually("the page has loaded all that it needs at its start") {
                atStart += try browser.requests()
                return ["/v1/history?since=", "/v1/machine/uninvited"].allSatisfy { path in
                    atStart.contains { $0.contains(path) }
                }
            }
            for article in ["budget", "front-page", "weather"] {
                try lab[2].succeed("claim", article)
            }
            try lab[2].succeed("release", "weather")
            try await eventually("all is shown") {
                try browser.count("[data-group=used]") == 2
                    && events(in: browser).contains { $0.contains("weather was released") }
            }
            let requests = try browser.requests()
            #expect(requests == [])
        }
    }
}

/// Accessibility checks with axe-core.
enum Accessibility {
    private static let library: URL? = {
        let packages = URL(fileURLWithPath: ".build/python/lib")
        let files = FileManager.default.enumerator(at: packages, includingPropertiesForKeys: nil)
        return files?.lazy.compactMap { $0 as? URL }
            .first { $0.lastPathComponent == "axe.min.js" }
    }()

    /// Returns the serious and critical violations, or none if axe-core-python is not installed.
    static func complaints(of browser: Browser) throws -> [String] {
        guard let library else { return [] }
        return try browser.finish(
            """
            \(try String(contentsOf: library, encoding: .utf8));
            const [done] = arguments;
            axe.run().then(({ violations }) => done(violations
              .filter(({ impact }) => ["serious", "critical"].includes(impact))
              .map(({ id, nodes }) => `${id}: ${nodes[0].html}`)));
            """)
    }
}
