import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// The example CMS, with the real Redux, in browsers on separate hosts.
    @Suite(.enabled(if: Browser.problem == nil, "needs a browser")) struct Redux {
        private static let port = 9_000
        private static let editing = "#page[data-state=editing]"
        private static let lost = "#page[data-state=lost]"
        private static let bar = "document.querySelector('#bar')"
        private static let library = "/usr/share/nodejs/redux/dist/redux.js"
        private static let react = [
            "/usr/share/nodejs/react/umd/react.development.js",
            "/usr/share/nodejs/react-dom/umd/react-dom.development.js",
        ]

        @Test(
            "a CMS marks what colleagues edit, and shares what its pages emit",
            .enabled(
                if: FileManager.default.fileExists(atPath: library), "needs Debian's node-redux"))
        func cms() async throws {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                for host in lab.hosts {
                    try host.launch(["--allow-origin", "http://127.0.0.1:\(Self.port)"])
                }
                try await lab.meet()
                let servers = try lab.hosts.map(serve)
                defer { for server in servers { server.send(SIGTERM) } }
                let grace = try await Browser(on: lab[2])
                defer { grace.end() }
                try await open(grace, on: lab[2])
                try await workTogether(lab, with: grace)
                let third = try await Browser(on: lab[1])
                defer { third.end() }
                try await open(third, on: lab[1])
                try await eventually("whoever comes later is told") {
                    try third.text("#mayor .flag") == "Flagged by Grace"
                        && third.text("#budget .flag") == "Flagged by Ada"
                }
            }
        }

        @Test(
            "a React component shows what a colleague is editing",
            .enabled(
                if: react.allSatisfy(FileManager.default.fileExists(atPath:)),
                "needs Debian's node-react and node-react-dom"))
        func component() async throws {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                try lab[1].launch(["--allow-origin", "http://127.0.0.1:\(Self.port)"])
                try lab[2].launch([])
                try await lab.meet()
                let server = try serveReact(on: lab[1])
                defer { server.send(SIGTERM) }
                let ada = try await Browser(on: lab[1])
                defer { ada.end() }
                try ada.open(try await address(of: "react.html", on: lab[1]))
                try await eventually("it can be edited", within: .seconds(8)) {
                    try ada.count("#opinion:enabled") == 1
                }
                #expect(try lab[2].claim("opinion").outcome == "held")
                try await eventually("Grace has it") {
                    try ada.count("#opinion:disabled") == 1
                }
                #expect(try lab[2].release("opinion").outcome == "released")
                try await eventually("it is free") {
                    try ada.count("#opinion:enabled") == 1
                }
            }
        }

        @Test(
            "after a take-over in mid-sentence, the new holder loads that sentence",
            .enabled(
                if: FileManager.default.fileExists(atPath: library), "needs Debian's node-redux"))
        func takeOver() async throws {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"])
                for host in lab.hosts {
                    try host.launch(["--allow-origin", "http://127.0.0.1:\(Self.port)"])
                }
                try await lab.meet()
                let servers = try lab.hosts.map(serve)
                defer { for server in servers { server.send(SIGTERM) } }
                let ada = try await Browser(on: lab[1])
                defer { ada.end() }
                let grace = try await Browser(on: lab[2])
                defer { grace.end() }
                try await open(ada, on: lab[1])
                try await open(grace, on: lab[2])
                try await ada.press("#budget .edit")
                try await write("The council voted to", in: ada)
                try await eventually("Grace sees the changes") {
                    try grace.text("#budget [state]") == "Ada is editing, with unsaved changes"
                }
                try await grace.press("#budget .edit")
                try await press("take", in: grace)
                try await press("takeNow", in: grace)
                try await eventually("Grace edits, and Ada reads", within: .seconds(8)) {
                    try grace.count(Self.editing) == 1 && ada.count(Self.lost) == 1
                }
                let message = try grace.finish(
                    "arguments[0]([\(Self.bar).querySelector('p').textContent])")
                #expect(message == ["Ada saved it."])
                for browser in [ada, grace] {
                    let text = try browser.finish(
                        "arguments[0]([document.querySelector('textarea').value])")
                    #expect(text == ["The council voted to"])
                }
            }
        }

        private func workTogether(_ lab: Lab, with grace: Browser) async throws {
            let ada = try await Browser(on: lab[1])
            defer { ada.end() }
            try await open(ada, on: lab[1])
            try await ada.press("#budget .edit")
            try await eventually("Grace sees the lock") {
                try grace.text("#budget [state]") == "Ada is editing"
            }
            try await eventually("Ada edits") {
                try ada.count(Self.editing) == 1
            }
            try await ada.press("#budget .flag")
            try await grace.press("#mayor .flag")
            for browser in [ada, grace] {
                try await eventually("both see both flags") {
                    try browser.text("#budget .flag") == "Flagged by Ada"
                        && browser.text("#mayor .flag") == "Flagged by Grace"
                }
            }
            try await losing(ada, on: lab[1], to: lab[2])
            try await ada.press("#close")
            try await ada.press("#weather .edit")
            try await eventually("Grace sees it") {
                try grace.count("#weather [state=locked]") == 1
            }
            let killed = ContinuousClock.now
            ada.killTab()
            try await eventually("the article is free after ten seconds", within: .seconds(15)) {
                try grace.count("#weather [state=locked]") == 0
            }
            #expect(ContinuousClock.now - killed > .seconds(8), "a page may be reloaded")
        }

        /// Presses a button of the bar, once it is offered.
        private func press(_ verb: String, in browser: Browser) async throws {
            let script = """
                const button = \(Self.bar).querySelector('[data-verb=\(verb)]');
                button?.click();
                arguments[0](button ? ['pressed'] : []);
                """
            try await eventually("\(verb) is offered") { try browser.finish(script) == ["pressed"] }
        }

        /// Verifies that the editor becomes read-only after a take-over.
        private func losing(_ browser: Browser, on host: Host, to other: Host) async throws {
            try await write("my text", in: browser)
            #expect(try other.take("budget").outcome == "held")
            try await eventually("Ada reads on") {
                try browser.count(Self.lost) == 1
                    && browser.count("textarea:read-only") == 1
            }
        }

        /// The field is read-only until the page has seen its claim, and would drop the keys.
        private func write(_ text: String, in browser: Browser) async throws {
            try await eventually("she may edit") { try browser.count(Self.editing) == 1 }
            try await browser.type(text, into: "textarea")
            let typed = try browser.finish(
                "arguments[0]([document.querySelector('textarea').value])")
            try #require(typed == [text])
        }

        /// Opens the CMS with a new code, and waits until it is live.
        private func open(_ browser: Browser, on host: Host) async throws {
            try browser.open(try await address(of: "", on: host))
            try await eventually("the CMS on \(host) is live", within: .seconds(8)) {
                try browser.text("#status") == "live"
            }
        }

        /// Returns the URL of a CMS page, with a sign-in code for the daemon.
        private func address(of page: String, on host: Host) async throws -> String {
            let site = "http://127.0.0.1:\(Self.port)/"
            try await eventually("\(site) is served") {
                try host.run("curl", "-sf", "-m", "2", "-o", "/dev/null", site).status == 0
            }
            let link = try host.succeed("board", "--print").lastWord
            return "\(site)\(page)#byline=\(link.components(separatedBy: "=")[1])"
        }

        /// Starts the example CMS. All hosts share one store.
        private func serve(on host: Host) throws -> Child {
            let store = host.lab[1].directory.path
            return try start(
                ["node", "Sources/Web/example/server.mjs", store, "\(Self.port)"], on: host)
        }

        private func serveReact(on host: Host) throws -> Child {
            let files = FileManager.default
            let site = host.directory.appendingPathComponent("site", isDirectory: true)
            let source = Command.root.appendingPathComponent("Tests/System/LabTests/cms")
            try files.copyItem(at: source, to: site)
            for library in Self.react {
                let file = URL(fileURLWithPath: library)
                try files.copyItem(
                    at: file, to: site.appendingPathComponent(file.lastPathComponent))
            }
            let options = ["-b", "127.0.0.1", "-d", site.path, "\(Self.port)"]
            return try start(["/usr/bin/python3", "-m", "http.server"] + options, on: host)
        }

        private func start(_ server: [String], on host: Host) throws -> Child {
            let log = host.directory.appendingPathComponent("site.log")
            return try Command.start(
                ["scripts/lab", "exec", "\(host.number)"] + server,
                lab: host.lab.name, output: log, errors: log)
        }
    }
}
