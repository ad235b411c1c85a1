import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct Origins {
        private static let chromium = "/usr/bin/chromium"

        /// A CMS page that redeems the code in its URL, claims an article through the board's API,
        /// and displays the result.
        private static let page = """
            <!doctype html><p id="said"></p><script>
            const board = "http://127.0.0.1:7948/v1/";
            const post = (path, body, more) => fetch(board + path, { method: "POST",
              body: JSON.stringify(body),
              headers: { "Content-Type": "application/json", ...more } });
            (async () => {
              const redeemed = await post("board/token", { code: location.hash.slice(1) });
              const { token } = await redeemed.json();
              const credential = { Authorization: `Bearer ${token}` };
              const claimed = await post("locks/story/claim", {}, credential);
              const stranger = await fetch(board + "locks");
              return `${claimed.status} ${(await claimed.json()).outcome}, ${stranger.status}`;
            })().then((text) => text, (error) => `${error}`)
              .then((text) => document.getElementById("said").textContent = text);
            </script>
            """

        @Test(
            "a page of an allowed origin uses the API from a real browser, and no other page can",
            .enabled(
                if: FileManager.default.isExecutableFile(atPath: chromium), "needs chromium"))
        func pages() async throws {
            try await Lab.with(hosts: 1) { lab in
                try await lab.found(["Ada"])
                let host = lab[1]
                try await host.start("--allow-origin", "http://127.0.0.1:9000")
                let servers = try serve(Self.page, at: [9_000, 9_001], on: host)
                defer { for server in servers { server.send(SIGTERM) } }
                let refused = try await visit(9_001, on: host)
                #expect(refused.contains("Failed to fetch"), "\(refused)")
                #expect(try host.lock("story") == nil)
                let said = try await visit(9_000, on: host)
                #expect(said.contains("200 held, 401"), "\(said)")
                #expect(try host.lock("story")?.holder.isSelf == true)
            }
        }

        /// A CMS page for many tabs. Each tab opens a session stream, claims an article, and checks
        /// whether it may save.
        private static let tab = """
            <!doctype html><p id="said"></p><script>
            const name = `tab-${crypto.randomUUID().slice(0, 8)}`;
            const post = (path, body, token) => fetch(`http://${name}.localhost:7948/v1/${path}`, {
              method: "POST", body: JSON.stringify(body),
              headers: { "Content-Type": "application/json", Authorization: `Bearer ${token}` } });
            (async () => {
              const redeemed = await post("board/token", { code: location.hash.slice(1) });
              const { token } = await redeemed.json();
              const stream = (await post("sessions", {}, token)).body
                .pipeThrough(new TextDecoderStream()).getReader();
              const [, data] = /data: (.*)/.exec((await stream.read()).value);
              const { session } = JSON.parse(data);
              await post(`locks/${name}/claim`, { session }, token);
              const checked = await (await post(`locks/${name}/check`, {}, token)).json();
              window.stream = stream;
              return checked.outcome;
            })().then((text) => text, (error) => `${error}`)
              .then((text) => document.getElementById("said").textContent = text);
            </script>
            """

        @Test(
            "tabs with distinct localhost names do not exhaust the browser's connections",
            .enabled(if: Browser.problem == nil, "needs a browser"))
        func tabs() async throws {
            try await Lab.with(hosts: 1) { lab in
                try await lab.found(["Ada"])
                let host = lab[1]
                try await host.start("--allow-origin", "http://127.0.0.1:9000")
                let servers = try serve(Self.tab, at: [9_000], on: host)
                defer { for server in servers { server.send(SIGTERM) } }
                try await isServed(9_000, on: host)
                let browser = try await Browser(on: host)
                defer { browser.end() }
                for number in 1...8 {
                    if number > 1 { try await browser.openWindow() }
                    try browser.open("http://127.0.0.1:9000/#\(try code(on: host))")
                    try await eventually("tab \(number) may save", within: .seconds(8)) {
                        try browser.text("#said") == "current"
                    }
                }
            }
        }

        /// Serves a third-party page on these ports.
        private func serve(_ page: String, at ports: [Int], on host: Host) throws -> [Child] {
            let site = host.directory.appendingPathComponent("site", isDirectory: true)
            try FileManager.default.createDirectory(at: site, withIntermediateDirectories: true)
            try Data(page.utf8).write(to: site.appendingPathComponent("index.html"))
            return try ports.map { port in
                let log = site.appendingPathComponent("\(port).log")
                return try Command.start(
                    [
                        "scripts/lab", "exec", "\(host.number)", "python3", "-m", "http.server",
                        "--directory", site.path, "--bind", "127.0.0.1", "\(port)",
                    ], lab: host.lab.name, output: log, errors: log)
            }
        }

        private func isServed(_ port: Int, on host: Host) async throws {
            let site = "http://127.0.0.1:\(port)/"
            try await eventually("\(site) is served", within: .seconds(5)) {
                try host.run("curl", "-sf", "-m", "2", "-o", "/dev/null", site).status == 0
            }
        }

        /// The code of a fresh link.
        private func code(on host: Host) throws -> String {
            try host.succeed("board", "--print").lastWord.components(separatedBy: "=")[1]
        }

        /// Opens the page in Chromium with a new code, and returns the resulting DOM.
        private func visit(_ port: Int, on host: Host) async throws -> String {
            try await isServed(port, on: host)
            let code = try code(on: host)
            let profile = host.directory.appendingPathComponent("profile-\(port)").path
            return try host.run([
                Self.chromium, "--headless=new", "--no-sandbox", "--disable-gpu",
                "--disable-dev-shm-usage", "--user-data-dir=\(profile)",
                "--virtual-time-budget=5000", "--dump-dom", "http://127.0.0.1:\(port)/#\(code)",
            ]).output
        }
    }
}
