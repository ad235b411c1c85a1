public import ArgumentParser
internal import BylineClient
public import Vocabulary

struct InviteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "invite",
        abstract: "Let a colleague join, by six digits or with a code.",
        discussion: """
            With --nearby, a colleague on this network runs `byline join --nearby`, or opens \
            Byline from the application menu, and you type the six digits on that screen. The \
            command waits for five minutes, and admits one editor.

            Without --nearby, the command creates an invite code. The code works once, unless you \
            pass --uses. Anyone who has it can join, so share it privately: read it aloud, or let \
            the newcomer scan the QR code with a phone. The code is the last word of the output, \
            and is shown only once.

            EXAMPLES
              byline invite --nearby
              byline invite
              byline invite --expires 2h
              byline invite --uses 12
              byline invite --role admin
            """)

    @Option(
        name: .long,
        help: ArgumentHelp(
            "The new member's role. An admin can also invite and remove members.",
            valueName: "editor|admin"))
    var role = Role.editor

    @Option(
        name: .long,
        help: ArgumentHelp("How many members can join with the code.", valueName: "count"))
    var uses = 1

    @Option(
        name: .long,
        help: ArgumentHelp(
            "How long the code is valid, such as 30s, 10m, 2h or 7d.", valueName: "duration"))
    var expires = DurationArgument.invite

    @Flag(name: .long, help: "Wait for a colleague on this network, and compare six digits.")
    var nearby = false

    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        let isOrdinary =
            role == .editor && uses == 1 && expires.seconds == DurationArgument.invite.seconds
        guard nearby, !isOrdinary else { return }
        throw ValidationError("--nearby admits one editor; omit --role, --uses and --expires")
    }

    func run() async throws {
        if nearby { return try await NearbyInvite(daemon: daemon).run() }
        let request = InviteRequest(
            expiresSeconds: UInt64(expires.seconds), uses: uses, role: role.rawValue)
        let invitation = try await daemon.home.ask { try await $0.invite(request) }
        if expires.lacksUnit, expires.seconds <= 365 {
            let number = Int(expires.seconds)
            Output.error(
                "byline: warning: the code expires in \(number) seconds; for days, write "
                    + "--expires \(number)d")
        }
        let remedy =
            """
            the code is lost and cannot be used; revoke it with `byline uninvite`, and create \
            another with `byline invite`
            """
        if daemon.json { return try Output.json(invitation, orElse: remedy) }
        let guests = role == .admin ? "admin" : "editor"
        let who = uses == 1 ? "one \(guests)" : "\(uses) \(guests)s"
        let qrLines = TerminalQRCode.lines(of: invitation.code.filter { $0 != "-" }) ?? []
        try Output.write(
            (["This code lets \(who) join until \(invitation.expires.dayAndMinute):"] + qrLines
                + [invitation.code]).map { $0 + "\n" }.joined(), orElse: remedy)
        Output.error(
            "Your colleague runs `byline join` and pastes the code, or chooses Byline in the "
                + "application menu.")
    }
}

extension Role: ExpressibleByArgument {}
