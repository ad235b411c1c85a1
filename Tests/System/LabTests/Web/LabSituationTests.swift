import Foundation
import TestSupport
import Testing

private let hasRedux = FileManager.default.fileExists(
    atPath: "/usr/share/nodejs/redux/dist/redux.js")

extension LabSuite {
    /// The example CMS and the board, while the holder of an article may be out of reach.
    @Suite(.enabled(if: Browser.problem == nil && hasRedux, "needs a browser and node-redux"))
    struct Situations {
        @Test(arguments: [
            ("all_is_well", 2), ("shut_down", 2), ("crashed", 3), ("first_in", 2),
            ("first_in_on_board", 2), ("cut_off", 2), ("minority", 5), ("removed", 3),
        ])
        func `each button that a page offers works`(scenario: String, hosts: Int) async throws {
            try await Lab.play(scenario, of: "situations", emptyHosts: hosts)
        }
    }
}
