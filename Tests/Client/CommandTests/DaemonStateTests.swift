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

    @Test(arguments: [
        ("activating", "auto-restart", 0, "failed"), ("activating", "start", 3, "failed"),
        ("activating", "start", 0, "inactive"), ("active", "running", 3, "active"),
        ("inactive", "dead", 3, "inactive"), ("failed", "failed", 0, "failed"),
    ])
    func `a unit that systemd keeps restarting has failed, until a start succeeds`(
        activity: String, step: String, restarts: Int, state: String
    ) {
        let shown = "NRestarts=\(restarts)\nActiveState=\(activity)\nSubState=\(step)\n"
        #expect(DaemonState.Unit(name: "bylined.service", properties: shown).state == state)
    }
}
