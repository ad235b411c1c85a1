import Foundation
import TestSupport

/// A browser on a host, driven by WebDriver (W3C): Debian's chromium without a window.
final class Browser {
    private let host: Host
    private let driver: Child
    private let session: String

    private static let port = 9515
    private static let options = [
        "--headless=new", "--no-sandbox", "--disable-dev-shm-usage", "--no-first-run",
        "--disable-background-networking", "--window-size=1280,900",
    ]

    /// Why there is none on this machine; nil when there is one.
    static let problem =
        ["/usr/bin/chromium", "/usr/bin/chromedriver"]
            .allSatisfy(FileManager.default.isExecutableFile)
        ? nil : "Debian's chromium and chromium-driver are not installed"

    /// Starts it with a profile of its own, on an empty page.
    init(on host: Host) async throws {
        self.host = host
        let log = host.directory.appendingPathComponent("chromedriver.log")
        driver = try Command.start(
            ["scripts/lab", "exec", "\(host.number)", "chromedriver", "--port=\(Self.port)"],
            lab: host.lab.name, output: log, errors: log)
        try await eventually("chromedriver answers", within: .seconds(10)) {
            try Self.ask(host, "GET", "/status", Nothing(), for: Ready.self).ready
        }
        let profile = host.directory.appendingPathComponent("browser-\(UUID())")
        let wish = NewSession(arguments: Self.options + ["--user-data-dir=\(profile.path)"])
        session = try Self.ask(host, "POST", "/session", wish, for: Started.self).sessionId
    }

    /// Ends it.
    func end() {
        _ = try? ask("DELETE", "", Nothing(), for: Ignored.self)
        driver.send(SIGTERM)
        driver.wait()
    }

    // MARK: What a person does

    /// Goes to an address.
    func open(_ url: String) throws {
        try ask("POST", "/url", ["url": url], for: Ignored.self)
    }

    /// Goes on in a new window; the others stay in sight. A page opens it: one that the browser
    /// opens takes a second of a core.
    func openWindow() async throws {
        let known = try windows()
        _ = try run("window.open('about:blank', '_blank', 'popup, noopener'); return ''")
        try await eventually("the window is open", within: .seconds(5)) {
            guard let new = try windows().first(where: { !known.contains($0) }) else {
                return false
            }
            try show(new)
            return true
        }
    }

    /// Ends the page's process at once, as when a machine runs out of memory.
    func killTab() {
        // The driver, too, hears of it only by its absence.
        _ = try? open("chrome://kill")
    }

    /// Every window.
    func windows() throws -> [String] {
        try ask("GET", "/window/handles", Nothing(), for: [String].self)
    }

    /// Goes on in this window.
    func show(_ window: String) throws {
        try ask("POST", "/window", ["handle": window], for: Ignored.self)
    }

    /// Clicks what a selector finds; fails if it is not there in time, or cannot be clicked. A page
    /// may be about to put it there, or to put another in its place.
    func press(_ selector: String) async throws {
        try await eventually("\(selector) can be pressed", within: .seconds(5)) {
            try ask("POST", "/element/\(find(selector))/click", Nothing(), for: Ignored.self)
            return true
        }
    }

    /// Types into a field, once it is there.
    func type(_ text: String, into selector: String) async throws {
        let body = ["text": text]
        try await eventually("\(selector) takes text", within: .seconds(5)) {
            try ask("POST", "/element/\(find(selector))/value", body, for: Ignored.self)
            return true
        }
    }

    // MARK: What a person sees

    /// What is to be read in the first element that a selector finds; nothing where there is none.
    func text(_ selector: String) throws -> String {
        try run("return document.querySelector(arguments[0])?.innerText ?? ''", selector)
    }

    /// What is to be read in every element that a selector finds.
    func texts(_ selector: String) throws -> [String] {
        let script = """
            return [...document.querySelectorAll(arguments[0])].map((one) => one.innerText)
            """
        let query = Script(script: script, args: [selector])
        return try ask("POST", "/execute/sync", query, for: [String].self)
    }

    /// How many elements a selector finds.
    func count(_ selector: String) throws -> Int {
        let count = try run(
            "return String(document.querySelectorAll(arguments[0]).length)", selector)
        return Int(count) ?? -1
    }

    /// The tab's title.
    var title: String {
        get throws { try run("return document.title") }
    }

    /// The tab's address.
    var address: String {
        get throws { try run("return location.href") }
    }

    /// What the console says: errors, and violations of the Content-Security-Policy.
    func console() throws -> [String] {
        try ask("POST", "/se/log", ["type": "browser"], for: [Entry].self).map(\.message)
    }

    /// What the page asked for since this was asked last.
    func requests() throws -> [String] {
        let script = """
            const asked = performance.getEntriesByType("resource").map((one) => one.name);
            performance.clearResourceTimings();
            return asked;
            """
        return try ask(
            "POST", "/execute/sync", Script(script: script, args: []), for: [String].self)
    }

    /// What a script gives to the function that is its argument.
    func finish(_ script: String) throws -> [String] {
        try ask("POST", "/execute/async", Script(script: script, args: []), for: [String].self)
    }

    private func run(_ script: String, _ arguments: String...) throws -> String {
        try ask("POST", "/execute/sync", Script(script: script, args: arguments), for: String.self)
    }

    // MARK: WebDriver

    private func find(_ selector: String) throws -> String {
        let query = ["using": "css selector", "value": selector]
        let found = try ask("POST", "/element", query, for: [String: String].self)
        return found.values.first ?? ""
    }

    @discardableResult
    private func ask<Value: Decodable>(
        _ method: String, _ path: String, _ body: some Encodable, for type: Value.Type
    ) throws -> Value {
        try Self.ask(host, method, "/session/\(session)\(path)", body, for: type)
    }

    private static func ask<Value: Decodable>(
        _ host: Host, _ method: String, _ path: String, _ body: some Encodable,
        for type: Value.Type
    ) throws -> Value {
        // A script may be longer than an argument.
        let file = host.directory.appendingPathComponent("asked-\(UUID()).json")
        try JSONEncoder().encode(body).write(to: file)
        defer { try? FileManager.default.removeItem(at: file) }
        let sent = method == "POST" ? ["--data-binary", "@\(file.path)"] : []
        let outcome = try host.run(
            ["curl", "--silent", "--request", method, "http://127.0.0.1:\(port)\(path)"] + sent)
        if let failed = try? outcome.decoded(as: Reply<Failed>.self).value {
            throw NotAsExpected(
                description: "\(method) \(path): \(failed.error), \(failed.message)")
        }
        return try outcome.decoded(as: Reply<Value>.self).value
    }

    private struct Reply<Value: Decodable>: Decodable { let value: Value }
    private struct Failed: Decodable { let error, message: String }
    private struct Ready: Decodable { let ready: Bool }
    private struct Started: Decodable { let sessionId: String }
    private struct Entry: Decodable { let message: String }
    private struct Ignored: Decodable { init(from decoder: any Decoder) {} }
    private struct Nothing: Encodable {}
    private struct Script: Encodable { let script: String, args: [String] }

    private struct NewSession: Encodable {
        let capabilities: [String: Wishes]

        init(arguments: [String]) {
            let chrome = Chrome(args: arguments, binary: "/usr/bin/chromium")
            capabilities = ["alwaysMatch": Wishes(chrome: chrome, logs: ["browser": "ALL"])]
        }

        struct Wishes: Encodable {
            let chrome: Chrome
            let logs: [String: String]

            enum CodingKeys: String, CodingKey {
                case chrome = "goog:chromeOptions"
                case logs = "goog:loggingPrefs"
            }
        }

        struct Chrome: Encodable { let args: [String], binary: String }
    }
}
