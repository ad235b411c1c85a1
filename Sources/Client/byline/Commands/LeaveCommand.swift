internal import ArgumentParser
internal import BylineClient

struct LeaveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "leave",
        abstract: "Leave the newsroom permanently.",
        discussion: """
            Your locks are released, and this machine's key can never rejoin. To join again, move \
            the home directory aside and use a new invite code. An admin cannot leave and must be \
            removed instead.

            To leave the line for an article, use `byline unwait`.
            """)

    @OptionGroup var consent: ConsentOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws { try await daemon.change(.leave, consent) { _ in } }
}
