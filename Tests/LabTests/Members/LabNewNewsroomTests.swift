import TestSupport
import Testing

extension LabSuite {
    @Suite struct NewNewsroom {
        @Test func `three members move to a new newsroom, and the absent fourth is warned`()
            async throws
        {
            try await Lab.play("move", of: "new_newsroom", emptyHosts: 4)
        }

        @Test
        func `an interrupted move keeps the recovery code and the history, and leaves no lock`()
            async throws
        {
            try await Lab.play("interrupted", of: "new_newsroom", emptyHosts: 3)
        }

        @Test func `a founder who starts afresh twice still warns her first newsroom`() async throws
        {
            try await Lab.play("renamed", of: "new_newsroom", emptyHosts: 2)
        }
    }
}
