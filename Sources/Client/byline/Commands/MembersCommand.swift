internal import ArgumentParser
internal import BylineClient

struct MembersCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "members",
        abstract: "List all members, online or not.",
        discussion: """
            A provisional member has joined with an invite code, and works like any other member. \
            It becomes permanent as soon as an admin's machine learns of it.

            Under the policy `quorum`, a new member becomes a voter once a majority of the current \
            voters has agreed. It can already claim articles before that.

            A member's version is unknown until your daemon has heard from that member's daemon.
            """)

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let members = try await daemon.home.ask { try await $0.members() }
        if daemon.json { return try Output.json(members) }
        let areVoting = members.contains { $0.votes != nil }
        let rows = members.map { member in
            [
                Cell(Phrases.editor(member.editor, isSelf: member.isSelf, member.kind), .strong),
                Cell(member.device),
                Cell(member.role + (member.provisional ? ", provisional" : "")),
                Cell(member.joined.map(\.dayAndMinute) ?? "founder"),
                Cell(String(member.member.prefix(12)), .faint, fit: .whole),
            ] + (areVoting ? [Cell(member.votes == true ? "yes" : "not yet")] : [])
                + [Cell(Phrases.version(member.version, isTooOld: member.tooOld == true))]
        }
        try Output.table(
            ["EDITOR", "DEVICE", "ROLE", "JOINED", "MEMBER"] + (areVoting ? ["VOTES"] : []) + [
                "VERSION"
            ], rows)
    }
}
