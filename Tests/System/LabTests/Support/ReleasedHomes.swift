import Foundation
import TestSupport

/// The three homes that a release left behind, and what it showed for each of them.
struct ReleasedHomes {
    /// The parts of one machine's output that a later version must reproduce.
    struct Shown: Decodable {
        let members: [Member]
        let locks: [Lock]
        let history: History
        let notices: [Notice]
        /// Those of Articles/lead.md; nil if the home has no folder.
        let versions: [Version]?
        /// Nil before 0.9.0.
        let conflicts: [Conflict]?

        enum CodingKeys: String, CodingKey {
            case members, locks, history, versions, conflicts
            case notices = "notices --keep"
        }
    }

    struct Version: Decodable, Equatable {
        let revision: String
        let at: String
        let reason: String
        let bytes: Int
    }

    struct Conflict: Decodable, Equatable {
        struct Text: Decodable, Equatable {
            let revision: String?
            let at: String?
            let place: String
            let path: String?
        }

        let article: String
        let texts: [Text]
    }

    struct Member: Decodable, Hashable {
        let member: String
        let editor: String
        let device: String
        let role: String
        let joined: String?
    }

    struct Lock: Decodable, Equatable {
        let article: String
        let holder: Holder
        let token: Int
        let claim: String
        let since: String
        let desk: String?
        let title: String?
        let reason: String?
    }

    struct History: Decodable, Equatable {
        let tenures: [Tenure]
    }

    struct Tenure: Decodable, Equatable {
        struct End: Decodable, Equatable {
            let at: String
            let way: String
            let by: Holder?
            let revision: String?
        }

        let article: String
        let holder: Holder
        let token: Int
        let since: String
        let desk: String?
        let title: String?
        let end: End?
    }

    struct Notice: Decodable, Equatable {
        /// Nil for an alert about a file, which does not outlast a restart.
        let notice: String?
        let event: String
        let article: String
        let at: String
        let reason: String?
        let why: String?
        let by: Holder?
    }

    /// The options of a daemon on such a home: its history may be years old.
    static let daemonOptions = ["--history-days", "3650"]

    /// Locks expire seven days after their daemon last ran, or was last heard, so this sets those
    /// times to now. It exits without closing the database, which leaves the write-ahead log as the
    /// killed daemon did.
    private static let markAlive = """
        import os, sqlite3, sys, time
        database = sqlite3.connect(sys.argv[1], isolation_level=None)
        now = int(time.time() * 1000)
        database.execute("UPDATE meta SET last_alive = ?", [now])
        if database.execute("PRAGMA table_info(last_seen)").fetchall():
            database.execute("UPDATE last_seen SET at = ?", [now])
        os._exit(0)
        """

    /// The release's output, by host number.
    private(set) var shown: [Int: Shown] = [:]

    /// Copies the homes to hosts 1 to 3 of a lab.
    init(_ release: Release, policy: String, in lab: Lab) throws {
        let directory = try release.unpack(policy)
        defer { try? FileManager.default.removeItem(at: directory) }
        let all = try JSONDecoder().decode(
            [String: Shown].self,
            from: Data(contentsOf: directory.appendingPathComponent("shown.json")))
        for host in lab.hosts.prefix(3) {
            shown[host.number] = all["home\(host.number)"]
            try Self.copyHome(from: directory, to: host)
        }
    }

    /// Gives a host the home of its number from an unpacked archive.
    static func copyHome(from directory: URL, to host: Host) throws {
        try Command.run("cp", "-aT", "\(directory.path)/home\(host.number)", host.home.path)
        try Command.run("python3", "-c", markAlive, "\(host.home.path)/byline.sqlite")
    }
}
