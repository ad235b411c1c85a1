import Foundation
import TestSupport
import Testing

extension LabSuite.BoardPage {
    @Test("a search finds a free article, and its history shows the saved revision")
    func finding() async throws {
        try await withBoard { lab, browser, _ in
            #expect(try lab[1].claim("budget").outcome == "held")
            try await browser.type("r42", into: "\(row("budget")) .revision")
            try await press("release", "budget", in: browser)
            try await browser.type("budg", into: "#find")
            try await browser.press("#free-articles [data-verb=history]")
            try await eventually("its day is drawn and told", within: .seconds(5)) {
                try browser.text("#free-articles .past").contains("released, revision r42")
                    && browser.count("#free-articles .day .own") == 1
            }
            #expect(try Accessibility.complaints(of: browser) == [])
            try await browser.press("#free-articles [data-verb=claim]")
            let lock = try await lab.agreeOnLock(of: "budget", within: .seconds(5))
            #expect(lock.holder.editor == "Ada" && lock.lastRevision?.revision == "r42")
            try await eventually("it is free no more", within: .seconds(5)) {
                try browser.count("#free[hidden]") == 1 && browser.count(row("budget")) == 1
            }
            #expect(try Accessibility.complaints(of: browser) == [])
            let complaints = try browser.console()
            #expect(complaints == [])
        }
    }

    @Test("a folder's files are listed, found and claimed")
    func folders() async throws {
        try await withBoard { lab, browser, _ in
            let root = lab[1].directory.path + "/Articles"
            try Command.run("sh", "-c", "mkdir \(root); cd \(root); touch '<b>.md' budget.odt")
            try lab[1].succeed("folder", "add", root, "--share")
            let watcher = try Background(lab[1], "folder", "watch")
            defer { watcher.send(SIGTERM) }
            try await eventually("they are listed", within: .seconds(15)) {
                try browser.texts(".files [dir=auto]").sorted() == ["<b>.md", "budget.odt"]
            }
            #expect(try Accessibility.complaints(of: browser) == [])
            try await browser.type("budg", into: "#find")
            try await browser.press(".files [data-verb=claim]")
            _ = try await lab.agreeOnLock(of: "Articles/budget.odt", within: .seconds(5))
            try await eventually("its row says so") {
                try browser.text(".files").contains("Held by you")
            }
            #expect(try browser.console() == [])
        }
    }

    @Test("the board shows events without sending any request")
    func silence() async throws {
        try await withBoard { lab, browser, _ in
            _ = try browser.requests()
            for article in ["budget", "front-page", "weather"] {
                try lab[2].succeed("claim", article)
            }
            try lab[2].succeed("release", "weather")
            try await eventually("all is shown", within: .seconds(5)) {
                try browser.text("#count") == "2 held"
                    && browser.text("#events").contains("weather was released")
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
