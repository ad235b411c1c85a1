internal import ArgumentParser
internal import BylineClient

struct PromoteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "Make a member an admin.",
        discussion: """
            For admins only. An admin can invite and remove members, and appoint other admins. A \
            second admin helps while the first is absent, but cannot remove a more senior admin's \
            machine. If the founder's machine is lost, you need `byline recover` with the recovery \
            code, or a new newsroom: `byline init --replace`. The only way to undo a promotion is \
            `byline remove`.

            EXAMPLES
              byline promote Grace
            """)

    @OptionGroup var target: MemberArgument
    @OptionGroup var consent: ConsentOption
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        try await daemon.change(.promote, consent) { isConfirmed, key in
            PromoteRequest(member: key ?? target.member, confirmed: isConfirmed)
        }
    }
}
