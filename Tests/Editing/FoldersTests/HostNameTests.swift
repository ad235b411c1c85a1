import Documents
import FolderIdentity
import Foundation
import SystemPackage
import TestSupport
import Testing

@testable import DocumentIO
@testable import Folders

/// Markers that name another host, on a machine that may have been renamed.
@Suite final class HostNameTests {
    private let scratch: Scratch
    private let folder: Folder
    private let input = Pipe()
    private var children: [Child] = []
    private let user = LocalUser(login: "ada", host: "new")

    init() throws {
        scratch = try Scratch()
        folder = Folder(root: scratch.root, name: "A")
        try scratch.sh("touch a.md b.md; mkdir bin")
    }

    deinit { for child in children { child.send(SIGKILL) } }

    /// Starts a process with a program's name, which has a file open and on its command line.
    private func start(_ program: String, with file: String) async throws -> Int32 {
        try scratch.sh("cp /bin/sh bin/\(program)")
        let path = "\(scratch.root)/\(file)"
        let child = try Child(
            ["\(scratch.root)/bin/\(program)", "-c", #"exec 3<>"$0"; read line"#, path],
            input: input.fileHandleForReading)
        children.append(child)
        try await eventually("it is open", within: .generous) {
            LocalProcess(pid: child.pid)?.openFiles.contains(file, in: folder) == true
        }
        return child.pid
    }

    private func isHers(_ path: String, as user: LocalUser) throws -> Bool {
        var table = MarkerTable(folder: folder)
        table.refresh([path])
        let seen = try #require(table.markers[path])
        let isFollowed = ProgramProbe(seen, at: path, id: 1, in: folder, user: user) != nil
        #expect((seen.openOutside("a.md", in: folder, user: user) == nil) == isFollowed)
        return isFollowed
    }

    @Test(arguments: [("ada", "a.md", true), ("ada", "b.md", false), ("grace", "a.md", false)])
    func `a marker with her pid is hers only with her login, and if that process has the file`(
        login: String, file: String, isOwn: Bool
    ) async throws {
        let pid = try await start("emacs", with: file)
        try scratch.sh("ln -s \(login)@old.\(pid) '.#a.md'")
        #expect(try isHers(".#a.md", as: user) == isOwn)
    }

    @Test func `LibreOffice's marker needs a former name, and a process from before the renaming`()
        async throws
    {
        _ = try await start("soffice.bin", with: "a.md")
        try scratch.sh("echo 'Ada,ada,old,04.01.2027 09:00,file:///p;' > '.~lock.a.md#'")
        func renamed(from name: String, after pause: Duration) -> LocalUser {
            var user = LocalUser(login: "ada", host: name)
            user.rename(to: "new", at: .wallClock + pause)
            return user
        }
        #expect(try isHers(".~lock.a.md#", as: renamed(from: "old", after: .seconds(1))))
        #expect(try !isHers(".~lock.a.md#", as: renamed(from: "old", after: .seconds(-3_600))))
        #expect(try !isHers(".~lock.a.md#", as: renamed(from: "other", after: .seconds(1))))
        #expect(try !isHers(".~lock.a.md#", as: user))
    }
}
