internal import ArgumentParser
internal import BylineClient
internal import Glibc
internal import Vocabulary

struct JoinCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "join",
        abstract: "Join a newsroom, by six digits or with an invite code.",
        discussion: """
            With --nearby, it lists the newsrooms that an admin has opened with `byline invite \
            --nearby` or on the board, and shows six digits for that admin to type.

            Otherwise it prompts for the code from `byline invite`. It then creates your key, and \
            asks a member of the \
            newsroom to admit you. At least one colleague's daemon must be running on the same \
            network. Case, spaces and hyphens in the code do not matter, and you can paste the \
            whole message that contains it. Start your own daemon afterwards.

            Use --agent for a machine that only a program uses, such as a build server. Colleagues \
            see it as an agent, and can take articles from it without confirmation. For a spare \
            machine that stays on, use `byline daemon install` instead.

            EXAMPLES
              byline join --nearby
              byline join --nearby --replace
              byline join
              byline join - --name Grace < code.txt
              byline join --name Grace --peer 10.0.0.5:7947
              byline join --name linter --agent
            """)

    @Argument(
        help: ArgumentHelp(
            "The code; `-` reads it from standard input. "
                + "Omit it to be prompted: other users of this machine can read arguments."))
    var code: String?

    @Flag(name: .long, help: "Find an admin on this network, and compare six digits.")
    var nearby = false

    @OptionGroup var names: NameOptions
    @Flag(name: .long, help: "Join as an agent: a program uses this machine, not a person.")
    var agent = false

    @Option(
        name: .long,
        help: ArgumentHelp(
            "How long to search for a member, such as 30s or 2m.", valueName: "duration"))
    var timeout = DurationArgument.joining

    @Option(
        name: .long, parsing: .singleValue,
        help: ArgumentHelp(
            "A colleague's daemon, for networks that block multicast. Can be repeated.",
            valueName: "address"), transform: PeerAddress.init)
    var peer: [PeerAddress] = []

    @Option(
        name: .long, parsing: .singleValue,
        help: ArgumentHelp(
            "A network interface to use. Can be repeated. Default: every interface that is up.",
            valueName: "name"))
    var interface: [String] = []

    @OptionGroup var leaving: ReplaceOptions
    @OptionGroup var daemon: DaemonOptions

    func validate() throws {
        guard nearby, code != nil || !peer.isEmpty else { return }
        throw ValidationError("--nearby needs no code and no --peer; omit those, or --nearby")
    }

    func run() async throws {
        let inherited = InheritedDescriptors()
        let home = try daemon.home.locationOfNewMember()
        // A given code is checked at once. A prompt waits until it is clear that you can join.
        var code = self.code == nil ? "" : try wholeCode()
        let note =
            leaving.replace
            ? nil : "to stay, and add a second member on this machine, answer no and use --home"
        let former = try await leaving.agreeToLeave(home, noting: note) {
            refusal(of: $0, in: home)
        }
        if self.code == nil, !nearby { code = try wholeCode() }
        let names = try names.names(isAgent: agent, keeping: former?.member)
        var options = [
            "--name=\(names.editor)", "--device=\(names.device)",
            "--seconds=\(max(1, Int(timeout.seconds)))",
        ]
        // Don't pass the default home: an explicit `--home` selects a different settings file.
        if let named = home.named { options.append("--home=\(named)") }
        options += peer.map { "--peer=\($0)" } + interface.map { "--interface=\($0)" }
        if nearby {
            let invite: DeliveredInvite = try await DaemonProgram.ask(
                ["pair"] + options, with: inherited)
            code = invite.code
            options.append("--peer=\(invite.peer)")
        }
        let command = ["join"] + options + (names.isAgent ? ["--agent"] : [])
        try DaemonProgram.putOnStandardInput(code + "\n")
        let (membership, isRunning) = try await leaving.run(
            command, in: home, leaving: former, with: inherited)
        try membership.printSummary(
            "Joined the newsroom \(membership.name).",
            next: "then see who is online:    byline who", isRunning: isRunning, as: daemon,
            orElse: "you have still joined; run `\(home.startCommand)`")
    }

    /// On a terminal, the only member is offered to leave: her newsroom has nobody else to lose.
    private func refusal(of former: StoredMembership, in home: HomeLocation) -> String? {
        let newsroom = former.newsroom.withoutControls
        guard former.isOnlyMember else {
            return "you are already a member of the newsroom \(newsroom), with the data directory "
                + "\(home.state); to leave it for another one, add --replace; to join another "
                + "one too, choose a new data directory with --home"
        }
        guard isatty(STDIN_FILENO) != 1 else { return nil }
        return "\(home.state) already belongs to the newsroom \(newsroom), whose only member you "
            + "are; to leave it, add --replace, or run `byline leave\(home.option)`; to add a "
            + "second member on this machine, choose a new data directory with --home"
    }

    private func wholeCode() throws(Failure) -> String {
        switch code {
        case "-"?: return try InviteCodeInput.find(in: PastedText.readAll())
        case let code?:
            if NameOptions.wordsOfName.dropFirst().last == code {
                throw Failure(.usage, NameOptions.quotingAdvice)
            }
            Output.error(
                """
                byline: other users of this machine could read the code in the command's \
                arguments; next time, omit it and enter it at the prompt
                """)
            return try InviteCodeInput.find(in: code)
        case nil:
            guard isatty(STDIN_FILENO) == 1 else {
                throw Failure(
                    .usage, "no code was given; pass it on standard input to `byline join -`")
            }
            return try InviteCodeInput.prompt()
        }
    }
}
