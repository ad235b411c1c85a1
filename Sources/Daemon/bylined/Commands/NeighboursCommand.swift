internal import ArgumentParser
internal import BylineClient
internal import Doctor

/// `bylined neighbours`: prints the addresses of the daemons that answer on this network.
struct NeighboursCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "neighbours", abstract: "List the daemons on this network.",
        shouldDisplay: false)

    @ParentCommand var daemon: Bylined

    func run() async throws {
        try await answer {
            await NetworkSettings(of: try HomeLocation(home: daemon.home)).neighbours()
        }
    }
}
