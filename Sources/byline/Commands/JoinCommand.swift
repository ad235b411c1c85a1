public import ArgumentParser
internal import BylineClient
internal import Glibc
public import Vocabulary

struct JoinCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "join",
        abstract: "Join a newsroom with a code from `byline invite`.",
        discussion: """
            Asks for the code, makes your key, and has a member of the newsroom let it in: one \
            colleague's daemon must run in the same network. Case, spaces and hyphens in the code \
            do not matter, and you can paste the whole message that contains it. Start your own \
            daemon afterwards.

            A machine on which only a program works, such as a build server, joins with --agent: \
            the others see that nobody sits there, and take articles from it without asking.

            EXAMPLES
              byline join --name Grace
              byline join - --name Grace < code.txt
              byline join --name Grace --peer 10.0.0.5:7947
              byline join --name linter --agent
            """)

    @Argument(
        help: ArgumentHelp(
            "The code; `-` reads it from standard input.",
            discussion: "Better leave it out: all users of a machine see a command's arguments."))
    var code: String?

    @OptionGroup var names: NameOptions
    @Flag(name: .long, help: "A program works on this machine, and no person.")
    var agent = false

    @Option(
        name: .long,
        help: ArgumentHelp("How long to look for a member: 30s, 2m.", valueName: "duration"))
    var timeout = Length.joining

    @Option(
        name: .long, parsing: .singleValue,
        help: ArgumentHelp(
            "A colleague's daemon, where multicast does not pass; repeat it for more.",
            valueName: "host:port"))
    var peer: [Endpoint] = []

    @Option(
        name: .long, parsing: .singleValue,
        help: ArgumentHelp(
            "The network interface to use; repeat it for more. Default: every one that is up.",
            valueName: "name"))
    var interface: [String] = []

    @OptionGroup var daemon: DaemonOptions

    func run() async throws {
        let inherited = InheritedDescriptors()
        let home = try daemon.home.location()
        let names = try names.names(isAgent: agent)
        let code = try wholeCode()
        var command = [
            "join", "--name=\(names.editor)",
            "--device=\(names.device)", "--seconds=\(max(1, Int(timeout.seconds)))",
        ]
        // Don't pass the default home: an explicit `--home` selects a different settings file.
        if let named = home.named { command.append("--home=\(named)") }
        if agent { command.append("--agent") }
        command += peer.map { "--peer=\($0)" } + interface.map { "--interface=\($0)" }
        try DaemonProgram.putOnStandardInput(code + "\n")
        let membership: Membership = try await DaemonProgram.ask(command, with: inherited)
        try membership.tell(
            "Joined the newsroom \(membership.name).",
            next: "then see who is there:     byline who", as: daemon,
            orElse: "you have joined all the same; run `\(home.startCommand)`")
    }

    private func wholeCode() throws(Failure) -> String {
        switch code {
        case "-"?: return try read(PastedText.readAll())
        case let code?:
            Output.error(
                "byline: all users of this machine could see the code among the command's "
                    + "arguments; next time leave it out, and you are asked for it")
            return try read(code)
        case nil:
            guard isatty(STDIN_FILENO) == 1 else {
                throw Failure(
                    .usage, "no code was given; write it to standard input of `byline join -`")
            }
            return try askForCode()
        }
    }

    private func read(_ typed: String) throws(Failure) -> String {
        do throws(CodeError) {
            return CodeText.encode(try CodeText.find(in: typed, as: .join), as: .join)
        } catch {
            throw Failure(.usage, "\(error)")
        }
    }

    /// Prompts until the user enters a valid code.
    private func askForCode() throws(Failure) -> String {
        var previous = ""
        while true {
            guard let typed = PastedText.prompt("The code that `byline invite` printed: ") else {
                throw Failure(.usage, "no code was given")
            }
            defer { previous = typed }
            // The two halves of a wrapped code may be pasted one after the other.
            if let code = try? read(previous + typed) { return code }
            do throws(Failure) {
                return try read(typed)
            } catch {
                Output.error("byline: \(error.message ?? "")")
            }
        }
    }
}

extension Endpoint: ExpressibleByArgument {
    /// Parses `HOST:PORT` or `[IPV6]:PORT`.
    public init?(argument: String) {
        self.init(argument)
    }
}
