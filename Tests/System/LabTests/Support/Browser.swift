import Foundation
import TestSupport

/// Debian's headless Chromium on a host, driven by W3C WebDriver.
final class Browser {
    private let host: Host
    private let driver: Child
    private let session: String

    private static let port = 9515
    private static let options = [
        "--headless=new", "--no-sandbox", "--disable-dev-shm-usage", "--no-first-run",
        "--disable-background-networking", "--window-size=1280,900",
    ]

    /// The reason that no browser is available, or nil if one is.
    static let problem =
        ["/usr/bin/chromium", "/usr/bin/chromedriver"]
            .allSatisfy(FileManager.default.isExecutableFile)
        ? nil : "Debian's chromium and chromium-driver are not installed"

    /// Starts the browser with a new profile, on an empty page.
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
        let request = NewSession(arguments: Self.options + ["--user-data-dir=\(profile.path)"])
        session = try Self.ask(host, "POST", "/session", request, for: Started.self).sessionId
    }

    /// Quits the browser and its driver.
    func end() {
        _ = try? ask("DELETE", "", Nothing(), for: Ignored.self)
        driver.send(SIGTERM)
        driver.wait()
    }

    // MARK: User input

    /// Navigates to a URL.
    func open(_ url: String) throws {
        try ask("POST", "/url", ["url": url], for: Ignored.self)
    }

    /// Switches to a new window, and leaves the others visible. The page opens the window, because
    /// opening it through the browser takes a second of CPU time.
    func openWindow() async throws {
        let known = try windows()
        _ = try run("window.open('about:blank', '_blank', 'popup, noopener'); return ''")
        try await eventually("the window is open") {
            guard let new = try windows().first(where: { !known.contains($0) }) else {
                return false
            }
            try show(new)
            return true
        }
    }

    /// Hides the window, and with it the page.
    func minimize() throws { try ask("POST", "/window/minimize", Nothing(), for: Ignored.self) }

    /// Shows a hidden window again.
    func maximize() throws { try ask("POST", "/window/maximize", Nothing(), for: Ignored.self) }

    /// Kills the page's process, as when a machine runs out of memory.
    func killTab() {
        // The request fails, because the driver loses the page.
        _ = try? open("chrome://kill")
    }

    /// Returns the handles of all windows.
    func windows() throws -> [String] {
        try ask("GET", "/window/handles", Nothing(), for: [String].self)
    }

    /// Switches to a window.
    func show(_ window: String) throws {
        try ask("POST", "/window", ["handle": window], for: Ignored.self)
    }

    /// Clicks the element that matches a selector. Retries until the timeout, because the page may
    /// still be adding or replacing the element.
    func press(_ selector: String) async throws {
        try await eventually("\(selector) can be pressed") {
            try ask("POST", "/element/\(find(selector))/click", Nothing(), for: Ignored.self)
            return true
        }
    }

    /// Types into a field, once it exists.
    func type(_ text: String, into selector: String) async throws {
        let body = ["text": text]
        try await eventually("\(selector) takes text") {
            try ask("POST", "/element/\(find(selector))/value", body, for: Ignored.self)
            return true
        }
    }

    // MARK: Page content

    /// Returns the text of the first matching element, or an empty string if there is none.
    func text(_ selector: String) throws -> String {
        try run("return document.querySelector(arguments[0])?.innerText ?? ''", selector)
    }

    /// Returns the text of every matching element.
    func texts(_ selector: String) throws -> [String] {
        let script = """
            return [...document.querySelectorAll(arguments[0])].map((one) => one.innerText)
            """
        let query = Script(script: script, args: [selector])
        return try ask("POST", "/execute/sync", query, for: [String].self)
    }

    /// Returns the number of matching elements.
    func count(_ selector: String) throws -> Int {
        let count = try run(
            "return String(document.querySelectorAll(arguments[0]).length)", selector)
        return Int(count) ?? -1
    }

    /// Whether the board has heard from its daemon, and can be used.
    var showsLiveBoard: Bool {
        get throws { try count("#board:not([hidden]) #work:enabled") == 1 }
    }

    /// The tab's title.
    var title: String {
        get throws { try run("return document.title") }
    }

    /// The tab's address.
    var address: String {
        get throws { try run("return location.href") }
    }

    /// Returns the console's messages: errors, and violations of the Content-Security-Policy.
    func console() throws -> [String] {
        try ask("POST", "/se/log", ["type": "browser"], for: [Entry].self).map(\.message)
    }

    /// Returns the URLs that the page has requested since the last call.
    func requests() throws -> [String] {
        let script = """
            const asked = performance.getEntriesByType("resource").map((one) => one.name);
            performance.clearResourceTimings();
            return asked;
            """
        return try ask(
            "POST", "/execute/sync", Script(script: script, args: []), for: [String].self)
    }

    /// Runs an asynchronous script, and returns the value that it passes to its callback.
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
        // A script may exceed the size limit of a command-line argument.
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
