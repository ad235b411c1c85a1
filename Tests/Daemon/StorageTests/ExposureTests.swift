import Foundation
import Newsroom
import Replication
import TestSupport
import Testing
import Wire

@testable import Storage

/// Files that another user could have read, changed or created are rejected, and the error includes
/// the command that fixes the problem.
@Suite struct ExposureTests {
    private let home: TestHome

    init() throws { home = try TestHome() }

    /// Expects that the home is rejected because of `path`, and accepted after the error's command
    /// has run.
    private func expectRefusal(
        of path: String, saying words: String, location: SourceLocation = #_sourceLocation
    ) throws {
        let error = #expect(throws: StorageError.self, sourceLocation: location) {
            _ = try Home.open(at: home.path).lock()
        }
        let text = error?.description ?? ""
        #expect(text.contains(path) && text.contains(words), sourceLocation: location)
        let parts = text.split(separator: "`", omittingEmptySubsequences: false)
        try #require(parts.count > 2, "no command: \(text)", sourceLocation: location)
        let command = parts[1].hasPrefix("sudo ") ? parts[1].dropFirst("sudo ".count) : parts[1]
        try Command.run("sh", "-c", String(command))
        #expect(throws: Never.self, sourceLocation: location) {
            _ = try Home.open(at: home.path).lock()
        }
    }

    private func setMode(_ mode: Int, of path: String) throws {
        try FileManager.default.setAttributes([.posixPermissions: mode], ofItemAtPath: path)
    }

    @Test(arguments: [0o777, 0o770, 0o702, 0o1777])
    func `a home that other users can write to is rejected`(_ mode: Int) throws {
        try setMode(mode, of: home.path)
        try expectRefusal(of: home.path, saying: "others may write")
    }

    @Test func `a home whose parent directory other users can write to is rejected`() throws {
        try setMode(0o777, of: home.directory)
        try expectRefusal(of: home.directory, saying: "replace its contents")
        let other = home.directory + "/other"
        try setMode(0o777, of: home.directory)
        #expect(throws: StorageError.self) {
            try Home.create(
                at: other, identity: home.identity, newsroom: home.founded.newsroom, records: [])
        }
        #expect(try FileManager.default.contentsOfDirectory(atPath: other) == [])
    }

    @Test(
        arguments: ["identity.key", "byline.sqlite", "byline.sqlite-wal"], [0o640, 0o604, 0o666])
    func `a key or database that other users can read is rejected`(_ name: String, _ mode: Int)
        throws
    {
        let repository = try home.repository()
        try repository.write([.ceiling(LamportStamp(clamping: 1))])
        try setMode(mode, of: "\(home.path)/\(name)")
        try expectRefusal(of: "\(home.path)/\(name)", saying: "others may read")
        try repository.close()
    }

    @Test func `a lock file that is a symbolic link is rejected, and its target is unchanged`()
        throws
    {
        let novel = home.directory + "/novel.txt"
        try Data("Chapter 1".utf8).write(to: URL(fileURLWithPath: novel))
        try FileManager.default.removeItem(atPath: home.daemonLock)
        try FileManager.default.createSymbolicLink(
            atPath: home.daemonLock, withDestinationPath: novel)
        try expectRefusal(of: home.daemonLock, saying: "symbolic link")
        #expect(home.bytes(novel) == Data("Chapter 1".utf8))
    }

    @Test func `a key or database that is a symbolic link is rejected`() throws {
        for path in [home.key, home.database] {
            let elsewhere = home.directory + "/elsewhere"
            try FileManager.default.moveItem(atPath: path, toPath: elsewhere)
            try FileManager.default.createSymbolicLink(
                atPath: path, withDestinationPath: elsewhere)
            let error = #expect(throws: StorageError.self) { try Home.open(at: home.path) }
            #expect(error?.description.contains("\(path) is a symbolic link") == true)
            try FileManager.default.removeItem(atPath: path)
            try FileManager.default.moveItem(atPath: elsewhere, toPath: path)
        }
        #expect(throws: Never.self) { try Home.open(at: home.path) }
    }

    @Test(.needsOtherUser)
    func `a home is rejected if another user owns one of its files`() throws {
        for path in [home.key, home.database, home.daemonLock] {
            try #require(chown(path, 4_711, 0) == 0)
            try expectRefusal(of: path, saying: "belongs to user 4711")
        }
    }

    @Test(.needsOtherUser)
    func `in another user's home, root is told to run as her, and not to take it`() throws {
        for path in [home.path, home.directory] {
            try #require(chown(path, 4_711, 0) == 0)
            let error = #expect(throws: StorageError.self) { try Home.open(at: home.path) }
            let text = error?.description ?? ""
            #expect(text.contains("\(path) belongs to user 4711"))
            #expect(text.contains("run this command as that user") && !text.contains("chown"))
            try #require(chown(path, 0, 0) == 0)
        }
    }

    @Test func `a journal that is a symbolic link is rejected, and the home still opens`() throws {
        let journal = home.path + "/journal.sqlite"
        try FileManager.default.createSymbolicLink(
            atPath: journal, withDestinationPath: home.directory + "/new")
        let opened = try Home.open(at: home.path)
        let error = #expect(throws: StorageError.self) {
            _ = try opened.journal(keeping: 1) { _ in }
        }
        #expect(error?.description.contains("symbolic link") == true)
        #expect(!FileManager.default.fileExists(atPath: home.directory + "/new"))
    }
}
