import Foundation
import TestSupport
import Testing

/// Runs a scenario of a script. Ada hosts the seats, and the third host has only browsers.
private func playWithGuests(_ scenario: String, in name: String = "seats") async throws {
    try await Lab.with(hosts: 3) { lab in
        lab.setLastHostAside()
        try await lab.found(["Ada", "Grace"])
        let script = "Tests/System/LabTests/integrations/\(name).py"
        let run = try await Command(
            ["timeout", "300", "/usr/bin/python3", "-B", script, scenario]
                + lab.hosts.map(\.home.path),
            in: Command.root, environment: Command.environment(lab: lab.name)
        ).result()
        #expect(run.status == 0, "\(run.output)\(run.errors)")
    }
}

private let guestPrograms = [
    "/usr/bin/chromium", "/usr/bin/firefox-esr", "/usr/bin/node", "/usr/share/nodejs/redux",
    "/usr/share/nodejs/ws", "/usr/bin/vim", "/usr/bin/bindfs",
]

extension LabSuite {
    /// Guests in real browsers.
    @Suite(
        .enabled(
            if: guestPrograms.allSatisfy(FileManager.default.fileExists(atPath:)),
            "needs Debian's chromium, firefox-esr, node-redux, node-ws, vim and bindfs"))
    struct SeatBrowsers {
        @Test func `a guest is added on the host's board, and can use her own board by touch`()
            async throws
        {
            try await playWithGuests("board")
        }

        @Test func `a tap acts on the tapped article, although the rows change`() async throws {
            try await playWithGuests("finger", in: "presses")
        }

        @Test func `a guest's text in a CMS survives take-overs and outages`() async throws {
            try await playWithGuests("cms")
        }

        @Test func `the board and the CMS work for a guest in Firefox`() async throws {
            try await playWithGuests("firefox")
        }

        @Test(
            .enabled(if: access("/usr/bin/WebKitWebDriver", X_OK) == 0, "needs webkit2gtk-driver"))
        func `a guest works for a day in WebKit`() async throws {
            try await playWithGuests("webkit", in: "guest_day")
        }

        @Test(arguments: ["share", "mounted_share", "copy"])
        func `the host's watcher protects a guest's saves`(mode: String) async throws {
            try await playWithGuests(mode, in: "guest_files")
        }

        @Test func `a guest's manual claims and requests outlast her closed page`() async throws {
            try await playWithGuests("sleep", in: "guest_files")
        }

        @Test func `Word's owner files warn the holder, and claim nothing`() async throws {
            try await playWithGuests("word", in: "guest_files")
        }

        @Test
        func `a sign-in link works only once the guest presses its button, and she can sign out`()
            async throws
        {
            try await playWithGuests("links", in: "guest_access")
        }

        @Test func `a guest's board works despite a wrong clock and errors in third-party scripts`()
            async throws
        {
            try await playWithGuests("odd_browser", in: "guest_access")
        }

        @Test func `a sign-in link with a wrong address is redirected, or reported to the host`()
            async throws
        {
            try await playWithGuests("address", in: "guest_access")
        }

        @Test func `a page whose browser denies access to the local network names that cause`()
            async throws
        {
            try await playWithGuests("permission")
        }
    }
}
