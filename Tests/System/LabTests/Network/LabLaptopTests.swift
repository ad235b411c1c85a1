import TestSupport
import Testing

extension LabSuite {
    @Suite struct Laptops {
        @Test(arguments: ["docking", "late_network"])
        func `docking and a late network raise no alarm`(scenario: String) async throws {
            try await Lab.play(scenario, of: "laptops")
        }
    }
}
