import TestSupport
import Testing

extension LabSuite {
    @Suite struct Crash {
        @Test("on SIGTERM, a daemon notifies its peers, and keeps its locks")
        func gracefulStop() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let lock = try #require(try lab[1].claim("story").lock)
                try await lab[1].stores("story")
                try await lab[1].stop()
                try await eventually("Grace knows before the 5 s of silence", within: .seconds(3)) {
                    try lab[2].sees("Ada") == "gone"
                }
                try await lab[1].start()
                try await eventually("Ada holds her lock", within: .seconds(5)) {
                    try lab[1].lock("story")?.token == lock.token
                }
            }
        }
    }
}
