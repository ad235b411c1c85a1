import BylineClient
import Testing

@testable import bylined

/// The setting `peer`, which changes while the daemon runs.
@Suite struct PeerSettingTests {
    @Test(arguments: [
        ("", "peer = [\"new:1\"]\n"),
        ("# peer = []\nport = 1", "# peer = []\nport = 1\npeer = [\"new:1\"]\n"),
        ("port = 1\r\n", "port = 1\r\npeer = [\"new:1\"]\r\n"),
        ("peer = 'a:1' # x\nport = 1\n", "peer = ['a:1', \"new:1\"] # x\nport = 1\n"),
        (" \"peer\"=[\"OLD:1\", \"[::1]:1\"]\n", " \"peer\"=[\"[::1]:1\", \"new:1\"]\n"),
        ("peer = \"\"\"old:1\"\"\"\nport = 007\n", "peer = [\"new:1\"]\nport = 007\n"),
        (
            "peer = [\n  # \"sites\" ]\n  \"a:1\", # Ada\n  \"old:1\" # Bo\n]\nport = 1\n",
            "peer = [\n    # \"sites\" ]\n    \"a:1\",  # Ada\n    \"new:1\",\n]\nport = 1\n"
        ),
        (
            "port = 1\r\npeer = [\r\n  \"a:1\" # Ada\r\n]\r\n",
            "port = 1\r\npeer = [\r\n    \"a:1\",  # Ada\r\n    \"new:1\",\r\n]\r\n"
        ),
    ])
    func `an edit keeps the other settings and the comments`(before: String, after: String) throws {
        var list = try PeerListEditor(before, at: "config.toml")
        try list.change(adding: ["new:1"], removing: ["old:1"])
        #expect(list.text == after)
    }

    @Test func `an edit that would change another setting is refused`() throws {
        let text = "interface = '''\npeer = []\n'''\n"
        var list = try PeerListEditor(text, at: "config.toml")
        #expect(throws: Obstacle.self) { try list.change(adding: ["new:1"], removing: []) }
        #expect(list.text == text)
    }

    /// Returns "value (origin)" of `peer`, and whether a restart would change it.
    private func report(
        started: String, file: String, inUse: [String], typed: [String] = []
    ) throws -> (String, Bool) {
        func settings(_ text: String) throws -> Settings {
            try Settings(beside: typed, file: SettingsFile(text, at: "f"), environment: [:])
        }
        let report = try settings(started)
            .report(file: "f", next: .success(settings(file)), peers: inUse)
        let peer = try #require(report.settings.first { $0.name == "peer" })
        return ("\(peer.value) (\(peer.origin))", report.changed == ["peer"])
    }

    @Test func `the report shows the addresses in use, and whether a restart changes them`() throws
    {
        let file = "peer = ['B:1', 'a:1']"
        #expect(
            try report(started: "", file: file, inUse: ["a:1", "b:1"])
                == ("B:1, a:1 (f, line 1)", false))
        #expect(try report(started: "", file: file, inUse: []) == ("none (default)", true))
        #expect(
            try report(started: file, file: "peer = []", inUse: []) == ("none (f, line 1)", false))
        #expect(
            try report(started: "", file: "", inUse: ["a:1"])
                == ("a:1 (default, changed while running)", true))
        #expect(
            try report(started: "", file: file, inUse: ["a:1"], typed: ["--peer=c:1"])
                == ("a:1 (command line, changed while running)", false))
    }
}
