internal import ArgumentParser
internal import BylineClient
internal import Foundation
internal import Newsroom
internal import Replication
internal import Storage

/// `bylined standing`: prints this machine's place in its newsroom, while a daemon may be running.
struct StandingCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "standing", abstract: "Tell whether this is the only member.",
        shouldDisplay: false)

    @ParentCommand var daemon: Bylined

    func run() async throws {
        try await answer { StoredMembership(of: try HomeLocation(home: daemon.home)) }
    }
}

/// `bylined set-aside`: moves the key and the newsroom's state into a new home beside this one, and
/// prints its path. Folders, kept versions, hooks and settings stay.
struct SetAsideCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set-aside", abstract: "Make room for another newsroom.", shouldDisplay: false)

    /// The key comes first, so that no new newsroom can get it.
    private static let moved = [
        "identity.key", "backup-before-", "board.json", "journal.sqlite", "byline.sqlite", "seats",
    ]

    @ParentCommand var daemon: Bylined

    func run() async throws {
        try await answer {
            let location = try HomeLocation(home: daemon.home)
            let lock = try await lock(Home.open(at: location.state))
            guard StoredMembership(of: location)?.maySetAside == true else {
                throw Obstacle("a colleague has joined meanwhile, so nothing was moved")
            }
            let aside = try move(from: location.state)
            lock.release()
            return aside
        }
    }

    /// Waits for the daemon, which has been asked to stop.
    private func lock(_ home: Home) async throws -> HomeLock {
        let end = ContinuousClock.now + DaemonLimits.shutdownTimeout
        while .now < end {
            if let lock = try? home.lock() { return lock }
            try await Task.sleep(for: .milliseconds(100))
        }
        return try home.lock()
    }

    private func move(from home: String) throws -> String {
        let names = try FileManager.default.contentsOfDirectory(atPath: home).sorted()
        let paths = (1...).lazy.map { "\(home).left" + ($0 > 1 ? "-\($0)" : "") }
        let aside = paths.first { access($0, F_OK) != 0 } ?? home
        guard mkdir(aside, 0o700) == 0 else { throw Self.failure("create \(aside)") }
        for name in Self.moved.flatMap({ prefix in names.filter { $0.hasPrefix(prefix) } })
        where rename("\(home)/\(name)", "\(aside)/\(name)") != 0 {
            throw Self.failure("move \(home)/\(name) to \(aside)")
        }
        return aside
    }

    private static func failure(_ action: String) -> Obstacle {
        Obstacle("cannot \(action): \(String(cString: strerror(errno))); move the home yourself")
    }
}

extension StoredMembership {
    /// Nil if the home has no newsroom that can be read.
    init?(of home: HomeLocation) {
        guard let boot = try? HomeSurvey.boot(at: home.state) else { return nil }
        let facts = Dictionary(boot.facts.map { ($0.id, $0) }) { first, _ in first }
        let roster = Roster(newsroom: boot.newsroom, facts: facts)
        let member = roster.members[boot.member].map {
            Holder(
                member: "\($0.id)", editor: "\($0.names.editor)", device: "\($0.names.device)",
                isSelf: true)
        }
        self.init(
            newsroom: roster.genesis?.name.description ?? "", member: member,
            colleagues: roster.orderedIDs.count { $0 != boot.member })
    }
}
