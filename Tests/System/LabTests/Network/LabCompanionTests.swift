import Testing

extension LabSuite {
    @Suite struct Companions {
        @Test func `a second user on her machine does not hide a pulled cable`() async throws {
            try await Lab.play("second_user", of: "companions", emptyHosts: 3)
        }

        @Test(
            .enabled(if: Lab.hasWireGuard, "needs wireguard-go and wireguard-tools"),
            arguments: ["laptop", "hub"])
        func `she is cut off while the way to the office is down`(scenario: String) async throws {
            try await Lab.play(scenario, of: "companions", emptyHosts: 4)
        }
    }
}
