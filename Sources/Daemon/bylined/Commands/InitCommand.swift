public import ArgumentParser
internal import BylineClient
public import Newsroom
internal import Storage
internal import Wire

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

    func run() async throws {
        try await answer {
            let home = try HomeLocation(home: daemon.home).state
            let identity = try Home.prepareIdentity(at: home)
            let founded = Founding.found(
                name: try Text(newsroom, limit: VocabularyLimits.nameBytes), policy: policy,
                names: Names(
                    editor: try Text(name, limit: VocabularyLimits.nameBytes),
                    device: try Text(device, limit: VocabularyLimits.nameBytes), isAgent: false),
                identity: identity)
            try Home.create(
                at: home, identity: identity, newsroom: founded.newsroom,
                records: [.fact(founded.genesis), .newsroomKey(founded.newsroomKey)])
            return try Membership(of: home, recovery: founded.recovery)
        }
    }
}

extension LockPolicy: ExpressibleByArgument {}
