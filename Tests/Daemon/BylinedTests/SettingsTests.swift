import ArgumentParser
import BylineClient
import Foundation
import Testing

@testable import bylined

/// Where the daemon's settings come from.
@Suite struct SettingsTests {
    private func settings(
        _ text: String, typed: [String] = [], environment: [String: String] = [:]
    ) throws -> Settings {
        try Settings(
            beside: typed, file: SettingsFile(text, at: "config.toml"), environment: environment)
    }

    private func setting(_ name: String, of settings: Settings) -> Setting? {
        settings.all.first { $0.name == name }
    }

    @Test func `a file over 64 KiB is refused unread`() throws {
        let file = URL.temporaryDirectory.appending(path: UUID().uuidString)
        try Data(repeating: 0x0a, count: 65_537).write(to: file)
        defer { try? FileManager.default.removeItem(at: file) }
        let link = file.appendingPathExtension("link")
        try FileManager.default.createSymbolicLink(at: link, withDestinationURL: file)
        defer { try? FileManager.default.removeItem(at: link) }
        for path in [file.path, link.path] {
            let error = #expect(throws: Obstacle.self) { try SettingsFile.text(at: path) }
            #expect(error?.description.contains("over 64 KiB") == true)
        }
    }

    @Test func `the command line overrides the environment, the file and the default`() throws {
        let file = """
            # The office's network.
            port = 7950            # as the firewall has it
            interface = ["eth0", 'wlan 0',]
            no-notify = true
            no-board = false

            """
        let plain = try settings(file)
        #expect(
            plain.arguments
                == ["--interface=eth0", "--interface=wlan 0", "--port=7950", "--no-notify"])
        #expect(
            setting("port", of: plain) == Setting("port", "7950", from: "config.toml, line 2"))
        #expect(setting("discovery", of: plain) == Setting("discovery", "auto", from: "default"))
        let other = try settings(
            file, typed: ["--no-notify", "--interface", "lo"], environment: ["BYLINE_PORT": "1"])
        #expect(other.arguments == ["--port=1"])
        #expect(setting("port", of: other)?.origin == "$BYLINE_PORT")
        #expect(setting("interface", of: other) == Setting("interface", "lo", from: "command line"))
        #expect(setting("no-notify", of: other)?.value == "true")
    }

    @Test func `an option takes its last value, and a repeatable option takes all`() throws {
        let typed = ["--port", "1", "--peer=a:1", "--port=2", "--peer", "b:2"]
        let all = try settings("", typed: typed)
        #expect(setting("port", of: all)?.value == "2")
        #expect(setting("peer", of: all)?.value == "a:1, b:2")
    }

    @Test func `the file may use all of TOML's notation`() throws {
        let file = #"""
            interface = [
                "eth0",  # the cable
                "wl\u0061n0",
            ]
            "port" = 7_950
            log-level = """debug"""
            """#
        let all = try settings(file)
        #expect(
            all.arguments
                == ["--interface=eth0", "--interface=wlan0", "--port=7950", "--log-level=debug"])
        #expect(setting("port", of: all)?.origin == "config.toml, line 5")
    }

    @Test(arguments: [
        ("port = 007950", ["--port=007950"]),
        (
            "interface = [007, 99999999999999999999]",
            ["--interface=007", "--interface=99999999999999999999"]
        ),
        ("port = 1\rno-notify = true\u{2028}", ["--port=1", "--no-notify"]),
        ("port = 1\r\nno-notify = 'true'\r\n", ["--port=1", "--no-notify"]),
        ("# \u{1b}[1m\0\nport = 1", ["--port=1"]),
        ("interface = ['a#\u{7f}\\', \"1\"] # '", ["--interface=a#\u{7f}\\", "--interface=1"]),
        ("interface = []", []),
    ])
    func `a file that Byline 0.2 accepted is still valid`(text: String, arguments: [String]) throws
    {
        #expect(try settings(text).arguments == arguments)
    }

    @Test func `the setting alone is true unless the file, a flag or a variable turns it off`()
        throws
    {
        #expect(setting("alone", of: try settings("")) == Setting("alone", "true", from: "default"))
        for off in [
            try settings("alone = false"), try settings("", typed: ["--alone", "false"]),
            try settings("alone = true", environment: ["BYLINE_ALONE": "false"]),
        ] {
            #expect(setting("alone", of: off)?.value == "false")
        }
    }

    @Test func `a host without a board can allow an origin for its guests`() throws {
        let file = try settings("no-board = true\nallow-origin = ['https://cms.example']")
        let options = try Bylined.parse(file.arguments)
        #expect(options.allowedOrigins.map { "\($0)" } == ["https://cms.example"])
        #expect(throws: (any Error).self) {
            try Bylined.parse(file.arguments + ["--board-port=1"])
        }
    }

    @Test(arguments: [
        ("prot = 1", "line 1: there is no setting prot; did you mean port?"),
        ("port = 1\nport = 2", "line 2: this is not valid TOML"),
        ("port = 70000", "line 1: The value '70000' is invalid for '--port"),
        ("port = \"1", "line 1: this is not valid TOML"),
        ("\nport", "line 2: this is not valid TOML"),
        ("port = 1\n[daemon]", "line 2: daemon is a table"),
        ("port = 1 2", "line 1: this is not valid TOML"),
        ("port = [1, 2]", "line 1: port takes one value, not 2"),
        ("interface = [\"a\"", "line 1: this is not valid TOML"),
        ("port = 1.5", "line 1: port has a value of type floating-point number"),
        ("no-board = 1", "line 1: no-board must be true or false"),
        ("log-level = debug", "write settings as in `port = 7947` or `log-level = \"debug\"`"),
    ])
    func `an error names the invalid line and the remedy`(text: String, words: String) throws {
        let error = #expect(throws: Obstacle.self) { try settings(text) }
        #expect(error?.description.contains(words) == true, "\(error?.description ?? "")")
    }
}
