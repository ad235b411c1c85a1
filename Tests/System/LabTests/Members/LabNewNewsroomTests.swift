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

        @Test func `a home that is a mount point keeps its daemon and the invitation`() async throws
        {
            try await Lab.play("mounted", of: "new_newsroom", emptyHosts: 2)
        }

        @Test func `a host who moves is told of her guest and the guest's article`() async throws {
            try await Lab.play("hosting", of: "new_newsroom", emptyHosts: 1)
        }
    }
}
