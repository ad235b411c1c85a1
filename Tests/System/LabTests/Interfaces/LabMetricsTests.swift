import Foundation
import TestSupport
import Testing

extension LabSuite {
    /// The metrics port, with the real Prometheus.
    @Suite(
        .enabled(
            if: (try? Command.run("promtool", "--version")) != nil, "needs the package prometheus"))
    struct Metrics {
        private static let nobody = [
            "setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups", "env", "--chdir=/",
        ]
        private static let url = "http://127.0.0.1:7949/metrics"

        private func manual() throws -> String {
            try Command.text(
                of: Command.root.appendingPathComponent(
                    "Sources/Documentation/reference/Metrics.md"))
        }

        /// Makes a request as another user of the host.
        private func curl(_ host: Host, _ arguments: String...) throws -> Outcome {
            try host.run(Self.nobody + ["curl", "-sS", "--max-time", "20"] + arguments)
        }

        private func scrape(_ host: Host, from url: String = Self.url) async throws -> String {
            try await eventually("\(url) answers", within: .seconds(20)) { () -> String? in
                let outcome = try curl(host, "--fail", url)
                return outcome.status == 0 ? outcome.output : nil
            }
        }

        private func lint(_ metrics: String, on host: Host) throws {
            let outcome = try host.run(
                "sh", "-c", #"printf %s "$1" | promtool check metrics"#, "-", metrics)
            #expect(outcome.status == 0 && outcome.output + outcome.errors == "", "\(outcome)")
        }

        @Test("the metrics pass promtool, match the manual, keep their old names and name nobody")
        func content() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"], policy: "quorum") { lab in
                let ada = lab[1]
                #expect(try curl(ada, Self.url).status == 7, "the port is closed by default")
                try await ada.stop()
                try await ada.start("--metrics", "7949")
                #expect(try lab[2].claim("secret-story", "--wait", "20s").outcome == "held")
                let expected = [
                    "byline_locks 1", "byline_members 2", "byline_members_here 2",
                    "byline_cut_off 0", "byline_event_streams 0", "byline_warnings 0",
                    #"byline_connectivity{state="connected"} 1"#, "byline_voters_here 2",
                    #"byline_connectivity{state="cutOff"} 0"#,
                    "byline_members_other_version 0", "# TYPE byline_links gauge",
                ]
                var text = ""
                try await eventually("the values are current", within: .seconds(20)) {
                    text = try await scrape(ada)
                    let missing = expected.filter { !text.contains("\n\($0)\n") }
                    guard missing.isEmpty else { throw NotAsExpected(description: "\(missing)") }
                    return true
                }
                try lint(text, on: ada)
                try lint(try ada.metrics(), on: ada)
                #expect(text.contains(/byline_received_bytes_total\{path="tcp"\} [1-9]/))
                let ids = try ada.who().map { String($0.member.prefix(8)) }
                for word in ["Ada", "Grace", "host-", "secret", "Daily", "clock.advance"] + ids {
                    #expect(!text.contains(word), "\(word)")
                }
                let served = text.matches(of: /# TYPE (\w+) (\w+)/).map { "\($0.1) \($0.2)" }
                let documented = try manual().matches(of: /\| `(byline_\w+)[^`]*` \| (\w+)/)
                #expect(served.sorted() == documented.map { "\($0.1) \($0.2)" }.sorted())
            }
        }

        @Test("the metrics port serves only metrics, and only locally unless given an address")
        func exposure() async throws {
            try await Lab.with(hosts: 2) { lab in
                try await lab.found(["Ada"])
                let remote = "http://\(lab[1].address):7949/metrics"
                try await lab[1].start("--metrics", "7949")
                _ = try await scrape(lab[1])
                #expect(try curl(lab[2], remote).status == 7)
                for (method, path, status) in [
                    ("GET", "/v1/status", "404"), ("GET", "/", "404"), ("POST", "/metrics", "405"),
                    ("POST", "/v1/locks/a/claim", "404"), ("POST", "/v1/board/links", "404"),
                ] {
                    let answer = try curl(
                        lab[1], "-X", method, "-o", "/dev/null", "-w", "%{http_code}",
                        "http://127.0.0.1:7949\(path)")
                    #expect(answer.output == status, "\(method) \(path)")
                }
                try await lab[1].stop()
                try await lab[1].start("--metrics", "\(lab[1].address):7949")
                #expect(try await scrape(lab[2], from: remote).contains("\nbyline_members 1\n"))
            }
        }

        @Test("stalled connections are limited in number and time")
        func stalled() async throws {
            let script = """
                import os, socket, sys, time
                def open_files(): return len(os.listdir(f"/proc/{sys.argv[1]}/fd"))
                before = open_files()
                held = [socket.create_connection(("127.0.0.1", 7949), 20) for _ in range(30)]
                for one in held: one.sendall(b"GET /met")
                held[0].setblocking(False)
                most, end = 0, time.monotonic() + 20
                while time.monotonic() < end:
                    most = max(most, open_files() - before)
                    try:
                        held[0].recv(1)
                        sys.exit(print(most))
                    except BlockingIOError:
                        time.sleep(0.05)
                sys.exit("the connection was not closed")
                """
            try await Lab.with(hosts: 1) { lab in
                try await lab.found(["Ada"])
                try await lab[1].start("--metrics", "7949")
                _ = try await scrape(lab[1])
                let outcome = try lab[1].run("python3", "-c", script, "\(lab[1].status().pid)")
                // The daemon's other files come and go.
                #expect((12...20).contains(Int(outcome.lastWord) ?? 0), "\(outcome)")
                _ = try await scrape(lab[1])
            }
        }

        @Test("a busy port is a warning until it is free, and the daemon works meanwhile")
        func busyPort() async throws {
            try await Lab.with(hosts: 1) { lab in
                let ada = lab[1]
                try await lab.found(["Ada"])
                let other = try await ada.occupy(ports: [7949])
                try await ada.start("--metrics", "7949")
                try await eventually("status warns") {
                    try !ada.warnings(containing: "127.0.0.1:7949: Address already in use").isEmpty
                }
                #expect(try ada.metrics().contains("\nbyline_warnings 1\n"))
                #expect(try ada.claim("story").outcome == "held")
                try await ada.stop()

                try await ada.start("--metrics", "7949")
                other.send(SIGTERM)
                other.wait()
                #expect(try await scrape(ada).contains("\nbyline_warnings 0\n"))
            }
        }

        @Test("a Prometheus of another user scrapes and alerts with the manual's configuration")
        func prometheus() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let ada = lab[1]
                try await ada.stop()
                // An interface that does not exist causes a warning.
                try await ada.start("--metrics=7949", "--interface=eth0", "--interface=missing0")
                try ada.succeed("claim", "story")
                try startPrometheus(on: ada)
                try await expect("byline_locks == 1", on: ada)
                try await expect(#"ALERTS{alertname="BylineWarning"}"#, on: ada)
                try await ada.stop()
                try await expect(#"ALERTS{alertname="BylineDown"}"#, on: ada)
            }
        }

        /// Starts Prometheus, which ends with the lab.
        private func startPrometheus(on host: Host) throws {
            let files = try manual().matches(of: /```yaml\n((?s:.*?))```/).map { String($0.1) }
            try #require(files.count == 2)
            let setUp = """
                install -d -o nobody /run/prometheus && cd /run/prometheus && umask 022
                echo 'global: {scrape_interval: 2s, evaluation_interval: 1s}' >config.yml
                printf %s "$1" >>config.yml
                printf %s "$2" >byline.rules.yml
                promtool check config config.yml
                """
            let checked = try host.run(["sh", "-ec", setUp, "-"] + files)
            try #require(checked.status == 0 && checked.output.contains("2 rules"), "\(checked)")
            let log = host.directory.appendingPathComponent("prometheus.log")
            _ = try Command.start(
                ["scripts/lab", "exec", "\(host.number)"] + Self.nobody + [
                    "prometheus", "--config.file=/run/prometheus/config.yml",
                    "--storage.tsdb.path=/run/prometheus/data",
                    "--web.listen-address=127.0.0.1:9090",
                ], lab: host.lab.name, output: log, errors: log)
        }

        /// Waits until a query has a result.
        private func expect(_ query: String, on host: Host) async throws {
            try await eventually("Prometheus has \(query)", within: .seconds(40)) {
                try curl(
                    host, "--data-urlencode", "query=\(query)", "http://127.0.0.1:9090/api/v1/query"
                ).output.contains(#""job":"byline""#)
            }
        }
    }
}
