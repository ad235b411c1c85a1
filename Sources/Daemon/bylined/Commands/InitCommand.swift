public import ArgumentParser
internal import BylineClient
public import Newsroom

/// `bylined init`: the part of `byline init` that creates the home.
struct InitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "init", abstract: "Create a newsroom, as `byline init` does.",
        shouldDisplay: false)

    @ParentCommand var daemon: Bylined
    @Argument var newsroom: String
    @Option var name: String
    @Option var device: String
    @Option var policy: LockPolicy
    @Flag var replace = false

    func run() async throws {
        try await answer {
            try await Membership.found(
                Text(newsroom, limit: VocabularyLimits.nameBytes), policy: policy,
                by: Names(
                    editor: Text(name, limit: VocabularyLimits.nameBytes),
                    device: Text(device, limit: VocabularyLimits.nameBytes), isAgent: false),
                in: HomeLocation(home: daemon.home), replacing: replace)
        }
    }
}

extension LockPolicy: ExpressibleByArgument {}
