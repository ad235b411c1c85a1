public import ArgumentParser
internal import BylineClient
internal import TypedNames
public import Vocabulary

struct InitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "init",
        abstract: "Create a newsroom.",
        discussion: """
            Creates your key and a newsroom with you as its first admin. This needs no daemon; \
            start the daemon afterwards.

            The policy cannot be changed later. Under `advisory`, a claim never waits, even on a \
            machine that is offline. If two editors then hold the same article, one of them loses \
            it when their machines reconnect. Under `quorum`, a claim waits until a majority of \
            all members has acknowledged it, so a minority cannot claim anything. An article then \
            has one holder, unless a member's key was copied, its disk was restored or it is \
            dishonest, or `byline recover` replaced machines that still run. A holder whose \
            connection fails during a take-over can still save for a few seconds.

            With --replace, you leave your present newsroom and create a new one. Use it if the \
            founder has left, or if you need the other policy. Each colleague then runs `byline \
            join --replace`.

            EXAMPLES
              byline init Gazette --name Ada
              byline init Gazette --name Ada --policy quorum
              byline init "New Gazette" --replace
            """)

    @Argument(help: "The newsroom's name.")
    var newsroom: String

    @OptionGroup var names: NameOptions

    @Option(
        name: .long,
        help: ArgumentHelp(
            "How claims are decided: advisory or quorum.", valueName: "advisory|quorum"))
    var policy = LockPolicy.advisory

    @OptionGroup var leaving: ReplaceOptions
    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let title = try TypedName.checked(newsroom, "the newsroom's name")
        let home = try daemon.home.locationOfNewMember()
        let former = try await leaving.agreeToLeave(
            home, noting: "the new newsroom gets the policy \(policy.rawValue)"
        ) {
            "\(home.state) already belongs to the newsroom \($0.newsroom.withoutControls): "
                + "leave it with --replace, or choose another data directory with --home"
        }
        let names = try names.names(keeping: former?.member)
        let options = [
            "--name=\(names.editor)", "--device=\(names.device)", "--policy=\(policy.rawValue)",
        ]
        let named = home.named.map { ["--home=" + $0] } ?? []
        let (membership, isRunning) = try await leaving.run(
            ["init"] + named + options + ["--", "\(title)"], in: home, leaving: former)
        try membership.printSummary(
            "Created the newsroom \(membership.name), policy \(policy.rawValue).",
            [
                "Write down this recovery code; it is shown only once. If this machine is lost,",
                "`byline recover` needs it to appoint a new admin:",
                "    \(membership.recovery ?? "")",
                "",
            ], next: "then invite colleagues:    byline invite", isRunning: isRunning, as: daemon,
            orElse: """
                the newsroom was created, but the only copy of its recovery code is lost; \
                before anyone joins, run `byline init` again, with --replace
                """)
        if !daemon.json, former == nil { await warnOfNeighbours(home) }
    }

    private func warnOfNeighbours(_ home: HomeLocation) async {
        let options = home.named.map { ["--home=" + $0] } ?? []
        guard let hosts: [String] = try? await DaemonProgram.ask(["neighbours"] + options),
            let host = hosts.first
        else { return }
        Output.error(
            "byline: warning: another newsroom is on this network, at \(host); if your colleagues "
                + "are there, ask one for an invite code, and run `byline join\(home.option)`")
    }
}

extension LockPolicy: ExpressibleByArgument {}
