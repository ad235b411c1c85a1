import Testing

@testable import NewsroomAPI
@testable import Simulator

@Suite struct EditorTextTests {
    @Test(arguments: [
        ("Editor 1 on host-1 asks you for News/a.md", "Editor 1 would like a.md."),
        ("you hold News/a.md (token 8208, unverified); the last revision is 1f", "You hold a.md."),
        ("News/a.md is unverified; wait. Run `byline doctor`", "a.md is not confirmed. Wait."),
        (
            #"Editor 1 on host-1 declines, "the daemon; `ls`"; ask again"#,
            #"Editor 1 declines, "the daemon; `ls`". Ask again."#
        ),
        ("run `byline doctor`", "Byline has a problem. Open the board to find out why."),
    ])
    func `a message for editors omits commands and machine names, and keeps quoted text`(
        message: String, expected: String
    ) throws {
        let simulation = Simulation(Options(seed: 1, faults: .none))
        simulation.found(members: 2)
        simulation.run(.seconds(5))
        let views = Views(state: try #require(simulation.hosts[0].process?.state))
        #expect(views.editorText(message, about: "News/a.md") == expected)
    }
}
