internal import ArgumentParser
internal import BylineClient

/// `bylined standing`: prints this machine's place in its newsroom, while a daemon may be running.
struct MembershipCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "standing", abstract: "Tell whether this is the only member.",
        shouldDisplay: false)

    @ParentCommand var daemon: Bylined

    func run() async throws {
        try await answer {
            let home = try HomeLocation(home: daemon.home)
            try await NewsroomChange.resume(at: home)
            return StoredMembership(of: home)
        }
    }
}

/// `bylined set-aside`: moves the key and the newsroom's state into a new home beside this one, and
/// prints its path. Folders, kept versions, hooks and settings stay.
struct SetAsideCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set-aside", abstract: "Make room for another newsroom.", shouldDisplay: false)

    @ParentCommand var daemon: Bylined

    func run() async throws {
        try await answer {
            try await NewsroomChange(of: HomeLocation(home: daemon.home), isConfirmed: false)?
                .leave()
        }
    }
}
