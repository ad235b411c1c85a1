import Foundation
import Newsroom
import Testing

@testable import Storage

@Suite struct HomeLockTests {
    @Test func `locking a home that is in use fails, and names the process that has it`() throws {
        let home = try TestHome()
        let opened = try Home.open(at: home.path)
        let lock = try opened.lock()
        let error = StorageError.locked(home: home.path, pid: getpid())
        #expect(throws: error) { _ = try opened.lock() }
        #expect(error.description.contains("process \(getpid())"))
        #expect(throws: error) { try home.create() }
        lock.release()
        _ = try opened.lock()
    }

    @Test func `locking a home that is in use on another machine fails, and names that machine`()
        throws
    {
        let home = try TestHome()
        let opened = try Home.open(at: home.path)
        let lock = try opened.lock()
        // Simulates NFS: another machine holds the lock and has written its name to the file.
        try Data("77 laptop\n".utf8).write(to: URL(fileURLWithPath: home.daemonLock))
        let error = StorageError.lockedElsewhere(home: home.path, machine: "laptop")
        #expect(throws: error) { _ = try opened.lock() }
        lock.release()
    }

    @Test func `a survey tells a home that another machine uses from a copy of it`() throws {
        let home = try TestHome()
        let lock = try Home.lockBeforeOpening(at: home.path)
        #expect(HomeSurvey.lastOwner(of: home.path)?.otherMachine == nil)
        try Data("77 laptop\n".utf8).write(to: URL(fileURLWithPath: home.daemonLock))
        let owner = try #require(HomeSurvey.lastOwner(of: home.path))
        #expect(owner.otherMachine == "laptop" && owner.holdsLock)
        lock.release()
        #expect(HomeSurvey.lastOwner(of: home.path)?.holdsLock == false)
    }

    @Test func `locking before opening creates nothing where there is no newsroom`() throws {
        let home = try TestHome()
        let path = home.directory + "/other"
        #expect(throws: StorageError.noNewsroom(home: path)) {
            _ = try Home.lockBeforeOpening(at: path)
        }
        #expect(mkdir(path, 0o700) == 0)
        #expect(throws: StorageError.noNewsroom(home: path)) {
            _ = try Home.lockBeforeOpening(at: path)
        }
        #expect(try FileManager.default.contentsOfDirectory(atPath: path).isEmpty)
    }

    @Test func `a home's lock is released when it goes out of scope`() throws {
        let home = try TestHome()
        let opened = try Home.open(at: home.path)
        do { _ = try opened.lock() }
        do { _ = try opened.lock() }
    }

    @Test(arguments: ["", "4194304\n", "not a number, and longer than any process id could be"])
    func `a stale lock file does not prevent locking the home`(_ stale: String) throws {
        let home = try TestHome()
        try Data(stale.utf8).write(to: URL(fileURLWithPath: home.daemonLock))
        let lock = try Home.open(at: home.path).lock()
        #expect(home.bytes(home.daemonLock) == Data("\(getpid()) \(HomeLock.machine)\n".utf8))
        lock.release()
    }

    @Test func `a locked home cannot be locked again, even if its lock file is still empty`() throws
    {
        let home = try TestHome()
        let opened = try Home.open(at: home.path)
        let lock = try opened.lock()
        try #require(truncate(home.daemonLock, 0) == 0)
        #expect(throws: StorageError.locked(home: home.path, pid: nil)) { _ = try opened.lock() }
        lock.release()
    }
}
