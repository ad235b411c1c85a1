internal import ArgumentParser
internal import BylineClient

struct NetworksCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "networks",
        abstract: "List, trust or forget the networks that count as the office.",
        discussion: """
            A known network is one that Byline treats as your office. There, you may save even if \
            your machine can reach no colleague and did not see them leave. The first network on \
            which your daemon meets a colleague is known at once. A later one may be a phone's \
            hotspot, so it is known after 4 hours with colleagues there, or when you trust it. \
            Your own machines, which are linked to this one or have your editor name, do not count \
            as colleagues.

            EXAMPLES
              byline networks
              byline networks trust
              byline networks forget 02:00:5e:10:00:01
            """,
        subcommands: [List.self, Trust.self, Forget.self], defaultSubcommand: List.self)

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List the networks that this machine is on or remembers.",
            discussion: """
                EXAMPLES
                  byline networks list
                  byline networks list --json
                """)

        @OptionGroup var daemon: DaemonOptions

        func run() async throws {
            let list = try await daemon.home.ask { try await $0.networks() }
            guard !daemon.json else { return try Output.json(list) }
            if list.networks.isEmpty {
                try Output.lines(["This machine knows no network, and no router has answered it."])
            } else {
                try Output.table(["ROUTER", "SUBNET", "STATE"], list.networks.map(Self.row))
            }
            if !list.used { try Output.lines(["", NetworkChoice.unusedNote]) }
        }

        private static func row(_ network: NetworkList.Network) -> [Cell] {
            let minutes = ((network.remainingSeconds ?? 0) + 59) / 60
            let wait =
                minutes == 0
                ? "known once a colleague is here"
                : "known after \(minutes) more minutes with colleagues"
            let state = (network.current ? "current, " : "") + (network.known ? "known" : "unknown")
            return [
                Cell(network.router, .strong), Cell(network.subnet),
                network.known
                    ? Cell(state, .good) : Cell("\(state) (\(wait))", .warning),
            ]
        }
    }

    struct Trust: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "trust",
            abstract: "Count a network as the office, for example after its router was replaced.",
            discussion: """
                Trust only a network on which your machine would reach any colleague who is \
                working. At home or on a hotspot, you could then save an article that a colleague \
                is working on.

                EXAMPLES
                  byline networks trust
                """)

        @OptionGroup var choice: NetworkChoice

        func run() async throws { try await choice.set(isKnown: true) }
    }

    struct Forget: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "forget",
            abstract: "Stop counting a network as the office.",
            discussion: """
                The network becomes known again after 4 more hours with colleagues there.

                EXAMPLES
                  byline networks forget
                  byline networks forget 02:00:5e:10:00:01
                """)

        @OptionGroup var choice: NetworkChoice

        func run() async throws { try await choice.set(isKnown: false) }
    }
}

/// The network that `byline networks trust` or `forget` changes.
struct NetworkChoice: ParsableArguments {
    static let unusedNote =
        "Known networks have no effect under the policy quorum, or with the setting alone = false."

    @Argument(
        help: ArgumentHelp(
            "A router or a subnet that `byline networks` lists. Default: the current network.",
            valueName: "network"))
    var name: String?

    @OptionGroup var daemon: DaemonOptions

    func set(isKnown: Bool) async throws {
        var list = try await daemon.home.ask { try await $0.networks() }
        let chosen = try choose(from: list.networks)
        for network in chosen {
            let request = NetworkRequest(
                subnet: network.subnet, router: network.router, known: isKnown)
            list = try await daemon.home.ask { try await $0.setNetwork(request) }
        }
        guard !daemon.json else { return try Output.json(list) }
        let effect =
            isKnown
            ? "counts as the office: you may save there when you hear no colleague"
            : "does not count as the office"
        try Output.lines(
            chosen.map { "The network \($0.subnet) with the router \($0.router) \(effect)." }
                + (list.used ? [] : [Self.unusedNote]))
    }

    /// Returns the entries of one router, which may serve several subnets.
    private func choose(from networks: [NetworkList.Network]) throws -> [NetworkList.Network] {
        let named = networks.filter { network in
            name.map { [network.router, network.subnet].contains($0.lowercased()) }
                ?? network.current
        }
        let routers = Set(named.map(\.router)).sorted()
        guard routers.count != 1 else { return named }
        guard routers.isEmpty else {
            let what = name.map { "several networks have the subnet \($0)" }
            throw Failure(
                .usage,
                "\(what ?? "this machine is on several networks"); name one router: "
                    + routers.joined(separator: ", "))
        }
        throw Failure(
            .usage,
            name.map {
                "no network has the router or subnet \"\($0.prefix(64))\"; see `byline networks`"
            }
                ?? "no router has answered this machine; check the network with `byline doctor`")
    }
}
