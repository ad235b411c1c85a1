import Foundation
import TestSupport
import Testing

/// Runs a scenario of `seats.py`. Ada hosts the seats, and the third host has only browsers.
private func playWithGuests(_ scenario: String) async throws {
    try await Lab.with(hosts: 3) { lab in
        lab.setLastHostAside()
        try await lab.found(["Ada", "Grace"])
        let script = "Tests/LabTests/integrations/seats.py"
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
    "/usr/share/nodejs/ws",
]

extension LabSuite {
    /// Guests in real browsers.
    @Suite(
        .enabled(
            if: guestPrograms.allSatisfy(FileManager.default.fileExists(atPath:)),
            "needs Debian's chromium, firefox-esr, node-redux and node-ws"))
    struct SeatBrowsers {
        @Test func `a guest is added on the board, and uses hers by touch`() async throws {
            try await playWithGuests("board")
        }

        @Test func `a guest's text in a CMS survives take-overs and outages`() async throws {
            try await playWithGuests("cms")
        }

        @Test func `the board and the CMS work for a guest in Firefox`() async throws {
            try await playWithGuests("firefox")
        }
    }
}
