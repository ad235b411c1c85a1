import Foundation
import Newsroom
import Replication
import Testing
import Wire

@testable import Storage

/// A new newsroom in a temporary directory, which is deleted with this value.
final class TestHome {
    let directory: String
    let path: String
    let identity: Identity
    let founded: FoundedNewsroom

    var database: String { path + "/byline.sqlite" }
    var key: String { path + "/identity.key" }
    var daemonLock: String { path + "/daemon.lock" }
    var member: MemberID { identity.member }

    init(called name: String = "home", created: Bool = true) throws {
        directory =
            FileManager.default.temporaryDirectory.path
            + "/byline-storage-\(UUID().uuidString)"
        path = directory + "/" + name
        identity = Identity()
        try makePrivateDirectory(directory)
        founded = Founding.found(
            name: try Text("The Daily", limit: 128), policy: .advisory,
            names: Names(
                editor: try Text("Ada", limit: 128), device: try Text("desk", limit: 128)),
            identity: identity)
        if created { try create() }
    }

    /// Creates an empty directory for a copy of another home.
    init(like other: TestHome) throws {
        directory =
            FileManager.default.temporaryDirectory.path
            + "/byline-storage-\(UUID().uuidString)"
        path = directory + "/home"
        identity = other.identity
        founded = other.founded
        try makePrivateDirectory(directory)
        try makePrivateDirectory(path)
    }

    deinit {
        try? FileManager.default.removeItem(atPath: directory)
    }

    func create() throws {
        try Home.create(
            at: path, identity: identity, newsroom: founded.newsroom,
            records: [.fact(founded.genesis), .newsroomKey(founded.newsroomKey)])
    }

    func repository() throws -> Repository {
        try Home.open(at: path).repository()
    }

    func boot() throws -> Boot {
        try boot(of: try repository())
    }

    func boot(of repository: Repository) throws -> Boot {
        try repository.load(member: member, newsroom: founded.newsroom)
    }

    /// Writes `records`, reopens the home, and returns the loaded state.
    func rebooted(after records: [Record]) throws -> Boot {
        let repository = try repository()
        try repository.write(records)
        try repository.close()
        return try boot()
    }

    func bytes(_ path: String) -> Data? {
        FileManager.default.contents(atPath: path)
    }

    /// Writes a file that only its owner can read, as the daemon does.
    func write(_ bytes: Data, to path: String) throws {
        try bytes.write(to: URL(fileURLWithPath: path))
        try FileManager.default.setAttributes([.posixPermissions: 0o600], ofItemAtPath: path)
    }

    func mode(_ path: String) throws -> Int? {
        try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? Int
    }
}

/// Creates a directory that the daemon accepts under any umask.
func makePrivateDirectory(_ path: String) throws {
    try FileManager.default.createDirectory(
        atPath: path, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
}

/// A claim of any member.
func claim(
    _ article: String, stamp: UInt64, term: UInt64 = 1, by member: MemberID,
    status: Claim.Status = .held
) throws -> Claim {
    Claim(
        article: try ArticleID(article),
        id: StampID(lamport: LamportStamp(clamping: stamp), member: member),
        term: Term(clamping: term),
        supersedes: [StampID(lamport: LamportStamp(clamping: 3), member: member)],
        status: status, metadata: ClaimMetadata(desk: try Text("sports", limit: 64)),
        since: WallTime(millisecondsSinceEpoch: 1_700_000_000_000))
}

func action(_ type: String, stamp: UInt64, of member: MemberID) throws -> ApplicationAction {
    ApplicationAction(
        id: StampID(lamport: LamportStamp(clamping: stamp), member: member),
        type: try Text(type, limit: 128), payload: [0, 0xff, 10],
        emitted: WallTime(millisecondsSinceEpoch: 1_700_000_000_000))
}

/// A notice that `member` lost an article to another member.
func notice(
    _ article: String, stamp: UInt64, of member: MemberID, at milliseconds: Int64
) throws -> Notice {
    Notice(
        claim: StampID(lamport: LamportStamp(clamping: stamp), member: member),
        article: try ArticleID(article),
        winner: try claim(article, stamp: stamp + 1, by: Identity().member), reason: .takenOver,
        at: WallTime(millisecondsSinceEpoch: milliseconds), changes: stamp % 2 == 0 ? .unsaved : nil
    )
}
