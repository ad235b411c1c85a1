internal import ArgumentParser
internal import BylineClient
internal import FoundationEssentials

struct SeatsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "seats",
        abstract: "Let colleagues with a Mac, Windows or a phone take part in a browser.",
        discussion: """
            A guest does not install anything, and uses the board or a CMS in a browser. This \
            machine runs a daemon for each guest account, so use a machine that is always \
            on.

            EXAMPLES
              byline seats enable
              byline seats add Mia
              byline seats link Mia
              byline seats remove Mia
            """,
        subcommands: [
            Enable.self, Add.self, List.self, Link.self, Remove.self, Disable.self,
        ], defaultSubcommand: List.self)

    struct Enable: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "enable",
            abstract: "Start the gateway through which guests reach this machine.",
            discussion: """
                The gateway runs whenever the daemon does. If you give it no certificate, it \
                creates its own, which each guest must accept in the browser. If you pass any \
                option, all the options that you passed earlier are forgotten.
                """)

        @Option(
            help: ArgumentHelp(
                "Where to listen. Default: 0.0.0.0:\(GatewaySettings.defaultPort).",
                valueName: "address:port"))
        var listen: String?

        @Option(help: "The address in the guests' links. Default: this machine's.")
        var url: String?

        @Option(help: ArgumentHelp("The office's certificate chain, as PEM.", valueName: "file"))
        var certificate: String?

        @Option(help: ArgumentHelp("That certificate's private key, as PEM.", valueName: "file"))
        var key: String?

        @Flag(help: "Listen on loopback without TLS, behind a reverse proxy at --url.")
        var plainHttp = false

        @OptionGroup var daemon: DaemonOptions

        func run() async throws {
            let settings = GatewaySettings {
                $0.listen = listen
                $0.url = url
                $0.plainHTTP = plainHttp ? true : nil
                $0.certificate = certificate.map { URL(fileURLWithPath: $0).path }
                $0.key = key.map { URL(fileURLWithPath: $0).path }
            }
            let list = try await daemon.changeSeats(.enableSeats, settings)
            for warning in list.warnings ?? [] { Output.error("byline: warning: \(warning)") }
            if daemon.json { return try Output.json(list) }
            let port = list.listen?.split(separator: ":").last ?? ""
            let firewall = plainHttp ? "" : " If it has a firewall, open TCP port \(port)."
            try Output.lines(
                ["Guests reach this machine at \(list.url ?? "").\(firewall)"]
                    + fingerprintLines(list.fingerprint) + ["Add one with `byline seats add NAME`."]
            )
        }
    }

    struct Add: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "add",
            abstract: "Add a guest to the newsroom, and print a sign-in link.",
            discussion: "You must be an admin, or have an invite code from an admin.")

        @Argument(help: "The guest's name, as colleagues will see it.")
        var name: String

        @Flag(help: "Read an invite code from a prompt, or from standard input.")
        var withCode = false

        @OptionGroup var daemon: DaemonOptions

        func run() async throws {
            let request = AddSeatRequest(
                name: name, code: withCode ? try InviteCodeInput.read() : nil)
            try show(await daemon.changeSeats(.addSeat, request), asJSON: daemon.json)
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the guest accounts that this machine hosts.")

        @OptionGroup var daemon: DaemonOptions

        func run() async throws {
            let list = try await daemon.home.ask { try await $0.seats() }
            for warning in list.warnings ?? [] { Output.error("byline: warning: \(warning)") }
            if daemon.json { return try Output.json(list) }
            let state =
                list.problem?.asSentence ?? list.url.map { "Guests reach this machine at \($0)." }
                ?? "Guest accounts are disabled. `byline seats enable` starts their gateway."
            try Output.lines([state] + fingerprintLines(list.fingerprint))
            guard !list.seats.isEmpty else { return }
            let rows = list.seats.map { seat in
                let link = seat.linkExpires.map { "has a link until \($0.dayAndMinute)" }
                return [
                    Cell(seat.name, .strong), Cell(seat.state.rawValue),
                    Cell(seat.signedIn ? "signed in" : link ?? "signed out"),
                ]
            }
            try Output.table(["GUEST", "STATE", "BROWSER"], rows)
        }
    }

    struct Link: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "link",
            abstract: "Print a new sign-in link, and sign the guest's browsers out.")

        @Argument(help: "The guest's name.")
        var name: String

        @OptionGroup var daemon: DaemonOptions

        func run() async throws {
            try show(
                await daemon.changeSeats(.linkSeat, SeatRequest(name: name)), asJSON: daemon.json)
        }
    }

    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove a guest from the newsroom, and release the guest's locks.")

        @Argument(help: "The guest's name.")
        var name: String

        @OptionGroup var consent: ConsentOption
        @OptionGroup var daemon: DaemonOptions

        func run() async throws {
            if !consent.yes {
                try consent.confirm(
                    "\(name) would be removed from the newsroom, and lose all locks")
            }
            let list = try await daemon.changeSeats(.removeSeat, SeatRequest(name: name))
            try daemon.json ? Output.json(list) : Output.lines(["\(name) has been removed."])
        }
    }

    struct Disable: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "disable",
            abstract: "Stop the gateway. The guests remain members and stay signed in.")

        @OptionGroup var daemon: DaemonOptions

        func run() async throws {
            let list = try await daemon.changeSeats(.disableSeats, NoBody())
            guard !daemon.json else { return try Output.json(list) }
            try Output.lines([
                "Guests can no longer reach this machine.",
                "They stay signed in, so a lost phone works again when you enable the gateway.",
                "To sign a guest out, run `byline seats link NAME`. That works only while the "
                    + "gateway runs.",
            ])
        }
    }

    private static func show(_ link: SeatLink, asJSON: Bool) throws {
        let remedy = "the link is lost; make another with `byline seats link`"
        for warning in link.warnings { Output.error("byline: warning: \(warning)") }
        if asJSON { return try Output.json(link, orElse: remedy) }
        let lines =
            fingerprintLines(link.fingerprint)
            + ["This link signs \(link.name) in, once, until \(link.expires.dayAndMinute):"]
        try Output.lines(lines, orElse: remedy)
        let code = (TerminalQRCode.lines(of: link.url) ?? []) + [link.url]
        try Output.write(code.map { $0 + "\n" }.joined(), orElse: remedy)
    }

    private static func fingerprintLines(_ fingerprint: String?) -> [String] {
        fingerprint.map {
            ["A browser warns of the certificate. Its SHA-256 fingerprint must be:", $0]
        } ?? []
    }
}

extension DaemonOptions {
    fileprivate func changeSeats<Request, Answer: Decodable>(
        _ operation: APIOperation<Request, Answer>, _ request: Request
    ) async throws -> Answer {
        try await home.ask { try await $0.changeSeats(operation, request) }
    }
}
