import Foundation
import TestSupport
import Testing

extension LabSuite {
    @Suite struct Activity {
        @Test("colleagues see who is viewing an article while the command runs")
        func viewing() async throws {
            try await Lab.withNewsroom(of: ["Ada", "Grace"]) { lab in
                let output = lab[1].directory.appendingPathComponent("view.out")
                let view = try Command.start(
                    ["scripts/lab", "exec", "1", "byline", "view", "story"], lab: lab.name,
                    output: output, errors: output)
                try await eventually("Grace sees it", within: .promptly) {
                    let ada = try lab[2].who().first { $0.editor == "Ada" }
                    return ada?.viewing == ["story"] && ada?.activity == "active"
                }
                #expect(try lab[2].lock("story") == nil, "viewing claims nothing")
                lab[1].crash()
                try await lab[1].start()
                try await eventually("also after a restart", within: .seconds(8)) {
                    try lab[2].who().first { $0.editor == "Ada" }?.viewing == ["story"]
                }
                view.send(SIGINT)
                try await eventually("and then no more", within: .promptly) {
                    try lab[2].who().first { $0.editor == "Ada" }?.viewing == []
                }
                #expect(view.wait() == .exit(0))
            }
        }
    }
}
