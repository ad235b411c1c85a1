internal import ArgumentParser

struct PeersCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "peers",
        abstract: "Add, remove or list the addresses of distant daemons.",
        discussion: """
            Daemons on one network find each other. A daemon in a home office or at a second site, \
            or on a network that blocks multicast, needs the address of one colleague's machine. \
            A change applies to the running daemon at once, and is stored in the setting `peer`.

            EXAMPLES
              byline peers
              byline peers add 10.8.0.1
              byline peers remove 10.8.0.1
            """,
        subcommands: [PeersAddCommand.self, PeersRemoveCommand.self, PeersListCommand.self],
        defaultSubcommand: PeersListCommand.self)
}
