internal import ArgumentParser
internal import BylineClient

struct LeaveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "leave",
        abstract: "Leave the newsroom permanently.",
        discussion: """
            Your locks are released, and this machine's key can never rejoin. To join again, use \
            `byline join` with a new invite code. If you are an admin and have colleagues, you \
            cannot leave. Ask a more senior admin to remove you.

            If you are the only member, the daemon stops, and the key and the newsroom's history \
            move into a new directory beside the data directory. Your folders and kept versions \
            stay.

            To leave an article's queue, use `byline unwait`.
            """)

    @OptionGroup var consent: ConsentOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let home = try daemon.home.location()
        guard let stored = await home.storedMembership(), stored.isOnlyMember,
            let member = stored.member
        else {
            return try await daemon.change(.leave, consent) { isConfirmed, _ in
                LeaveRequest(confirmed: isConfirmed)
            }
        }
        if !consent.yes { try consent.confirm(stored.consequences.joined(separator: "; ")) }
        let aside = try await home.setAside()
        let text =
            "you left \(stored.newsroom.withoutControls), which is now in \(aside); to join "
            + "another newsroom, run `byline join\(home.option)`"
        if daemon.json { return try Output.json(MemberAnswer(.done, text, member: member)) }
        try Output.lines([text.asSentence])
    }
}
