import BylineClient
import Foundation
import Testing

@Suite struct HomeLocationTests {
    @Test func `the option overrides the variable, which overrides the default`() throws {
        let environment = ["BYLINE_HOME": "/b", "XDG_STATE_HOME": "/s"]
        let named = try HomeLocation(home: "/a/", environment: environment)
        #expect(named.state == "/a")
        #expect(named.socket == "/a/byline.sock")
        #expect(named.startCommand == "bylined --home /a")
        #expect(try HomeLocation(home: nil, environment: environment).state == "/b")
    }

    @Test(arguments: [
        (["XDG_STATE_HOME": "/s", "HOME": "/h"], "/s/byline"),
        (["HOME": "/h"], "/h/.local/state/byline"),
        (["HOME": "/h", "XDG_STATE_HOME": "s"], "/h/.local/state/byline"),
        (["HOME": "/h", "BYLINE_HOME": ""], "/h/.local/state/byline"),
    ])
    func `the default follows the XDG directories`(
        environment: [String: String], state: String
    ) throws {
        let home = try HomeLocation(home: nil, environment: environment)
        #expect(home.state == state)
        #expect(home.startCommand == "bylined")
    }

    @Test func `systemd starts only the default home's daemon, and only if the unit is installed`()
        throws
    {
        let user = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID())")
        defer { try? FileManager.default.removeItem(at: user) }
        for file in ["run/systemd/private", ".local/share/systemd/user/bylined.service"] {
            let url = user.appendingPathComponent(file)
            try FileManager.default.createDirectory(
                at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data().write(to: url)
        }
        let own = ["HOME": user.path, "XDG_RUNTIME_DIR": "\(user.path)/run"]
        #expect(try HomeLocation(home: nil, environment: own).startCommand == "byline daemon start")
        for name in ["BYLINE_HOME", "XDG_STATE_HOME", "XDG_RUNTIME_DIR"] {
            let other = own.merging([name: "/elsewhere"]) { $1 }
            let command = try HomeLocation(home: nil, environment: other).startCommand
            #expect(command.hasPrefix("bylined"), "\(name)")
        }
    }

    @Test func `each home has its own socket, regardless of the runtime directory`() throws {
        for runtime in [[:], ["XDG_RUNTIME_DIR": "/r"]] {
            for state in ["/one", "/two"] {
                let environment = runtime.merging(["XDG_STATE_HOME": state]) { $1 }
                let home = try HomeLocation(home: nil, environment: environment)
                #expect(home.socket == "\(state)/byline/byline.sock")
            }
        }
    }

    @Test func `a socket path may have 107 bytes, and 108 give an error with a remedy`() throws {
        let longest = "/" + String(repeating: "a", count: 107 - 1 - "/byline.sock".utf8.count)
        #expect(try HomeLocation(home: longest, environment: [:]).socket.utf8.count == 107)
        let error = try #require(throws: Obstacle.self) {
            try HomeLocation(home: longest + "a", environment: [:])
        }
        #expect(error.description.contains("107"))
        #expect(error.description.contains("--home"))
    }

    @Test func `an empty name is an error`() {
        #expect(throws: Obstacle.self) { try HomeLocation(home: "", environment: [:]) }
    }
}
