import TestSupport
import Testing

extension LabSuite {
    @Suite struct NewNewsroom {
        @Test func `three members move to a new newsroom, and the absent fourth is warned`()
            async throws
        {
            try await Lab.play("move", of: "new_newsroom", emptyHosts: 4)
        }
    }
}
