import TestSupport
import Testing

extension LabSuite {
    @Suite struct Nearby {
        @Test func `a newcomer joins by six digits through pipes, after two failed tries`()
            async throws
        {
            try await Lab.play("commands", of: "nearby")
        }

        @Test func `a door is found although it answers from another subnet`() async throws {
            try await Lab.play("second_subnet", of: "nearby")
        }

        @Test func `a closed door says nothing, and callers at an open one delay nobody`()
            async throws
        {
            try await Lab.play("callers", of: "nearby")
        }

        @Test(
            .enabled(if: Browser.problem == nil, "needs a browser"),
            arguments: ["browsers", "with_avahi", "morning", "queue"])
        func `a newcomer joins by six digits with two browsers`(scenario: String) async throws {
            try await Lab.play(scenario, of: "nearby")
        }

        @Test(.enabled(if: Browser.problem == nil, "needs a browser"))
        func `a door behind a firewall is reported with its address`() async throws {
            try await Lab.play("firewall", of: "nearby")
        }
    }

    @Suite struct NearbyInvites {
        @Test(arguments: ["restart", "unused"])
        func `a door's unused invite ends at a restart, and after five minutes`(scenario: String)
            async throws
        {
            try await Lab.play(scenario, of: "nearby", seconds: 350)
        }
    }
}
