internal import BylineClient
internal import Foundation
internal import Newsroom
internal import Replication
internal import Storage

/// A key and its newsroom's state that have been moved out of a home, to make room for another.
struct FormerNewsroom {
    /// The key comes first, so that no new newsroom can get it.
    private static let moved = [
        "identity.key", "backup-before-", "board.json", "journal.sqlite", "byline.sqlite", "seats",
    ]

    /// The key of a failed join. A member may have admitted it, so the next attempt uses it again.
    private static let spareKey = "/joining.key"

    let path: String
    private let home: String

    /// The daemon must have been asked to stop.
    static func setAside(from home: HomeLocation) async throws -> FormerNewsroom {
        let lock = try await lock(Home.open(at: home.state))
        guard StoredMembership(of: home)?.maySetAside == true else {
            throw Obstacle("a colleague has joined meanwhile, so nothing was moved")
        }
        let paths = (1...).lazy.map { "\(home.state).left" + ($0 > 1 ? "-\($0)" : "") }
        let path = paths.first { access($0, F_OK) != 0 } ?? home.state
        guard mkdir(path, 0o700) == 0 else { throw failure("create \(path)") }
        try move(from: home.state, to: path)
        rename(home.state + spareKey, home.state + "/identity.key")
        lock.release()
        return FormerNewsroom(path: path, home: home.state)
    }

    /// Moves it back, unless the home has joined another newsroom.
    func restore() throws {
        guard access(home + "/byline.sqlite", F_OK) != 0 else { return }
        rename(home + "/identity.key", home + Self.spareKey)
        try Self.move(from: path, to: home)
        rmdir(path)
    }

    /// Waits for the daemon, which has been asked to stop.
    private static func lock(_ home: Home) async throws -> HomeLock {
        let end = ContinuousClock.now + DaemonLimits.shutdownTimeout
        while .now < end {
            if let lock = try? home.lock() { return lock }
            try await Task.sleep(for: .milliseconds(100))
        }
        return try home.lock()
    }

    private static func move(from source: String, to target: String) throws {
        let names = try FileManager.default.contentsOfDirectory(atPath: source).sorted()
        for name in moved.flatMap({ prefix in names.filter { $0.hasPrefix(prefix) } })
        where rename("\(source)/\(name)", "\(target)/\(name)") != 0 {
            throw failure("move \(source)/\(name) to \(target)")
        }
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
