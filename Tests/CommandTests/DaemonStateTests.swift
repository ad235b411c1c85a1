import Testing

@testable import byline

@Suite struct DaemonStateTests {
    @Test(arguments: [
        ("loaded", "default.target", "starts"), ("loaded", "", "does not start"),
        ("masked", "default.target", "does not start"),
    ])
    func `a unit that a target wants starts at login, even if systemd calls it disabled`(
        load: String, target: String, outcome: String
    ) {
        let shown =
            "WantedBy=\(target)\nLoadState=\(load)\nActiveState=active\nUnitFileState=disabled\n"
        let unit = DaemonState.Unit(name: "bylined.service", properties: shown)
        #expect(unit.summary == "bylined.service: active, \(outcome) at login")
    }
}
