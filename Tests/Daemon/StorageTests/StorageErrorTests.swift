import Newsroom
import Replication
import SystemAccess
import SystemPackage
import Testing

@testable import Storage

@Suite struct StorageErrorTests {
    static let errors: [StorageError] = [
        .noNewsroom(home: "/h"), .holdsNewsroom(home: "/h", NewsroomID(of: FactID(.zero))),
        .notADirectory(path: "/h"), .locked(home: "/h", pid: 7), .locked(home: "/h", pid: nil),
        .lockedElsewhere(home: "/h", machine: "laptop"),
        .file(FileError(.lock, "/h", .noLocks)),
        .file(FileError(.write, "/h", .noSpace)),
        .file(FileError(.read, "/h", .permissionDenied)),
        .file(FileError(.sync, "/h", .ioError)), .keyMissing(path: "/h"),
        .keySize(path: "/h", bytes: 0),
        .otherKey(path: "/h", holds: MemberID(.zero)),
        .otherMember(path: "/h", holds: MemberID(.zero)),
        .otherNewsroom(path: "/h", holds: NewsroomID(of: FactID(.zero))), .empty(path: "/h"),
        .damaged(path: "/h", reason: "broken"), .foreign(path: "/h"), .newer(path: "/h"),
        .full(path: "/h"), .busy(path: "/h"),
        .database(path: "/h", code: 14, message: "unable to open"), .closed(path: "/h"),
        .journal(path: "/h", reason: "broken"), .journalFull(path: "/h"),
        .oldSQLite(path: "/h", version: "3.31.1"),
    ]

    @Test func `an SQLite before 3.37 is named as the cause`() throws {
        try SQLiteLibrary.requireSupport(for: "/h", version: 3_037_000)
        #expect(throws: StorageError.oldSQLite(path: "/h", version: "3.31.1")) {
            try SQLiteLibrary.requireSupport(for: "/h", version: 3_031_001)
        }
    }

    @Test(arguments: errors)
    func `every storage error names the path and a remedy`(_ error: StorageError) {
        let remedies = [
            "run `", "choose another", "choose one", "choose a data directory", "move that file",
            "stop it",
            "free space", "make it writable", "restore it", "restore a matching", "check that disk",
            "select that newsroom", "install that", "close whatever", "start the",
        ]
        #expect(error.description.contains("/h"))
        #expect(remedies.contains { error.description.contains($0) })
    }

    @Test func `the error for a conflicting promise names the article, term and first claim`()
        throws
    {
        let first = StampID(lamport: LamportStamp(clamping: 9), member: MemberID(.zero))
        let error = StorageError.promiseBroken(
            try ArticleID("budget"), Term(clamping: 4), first: first)
        #expect(error.description.contains("term 4 of budget is already promised to \(first)"))
    }
}
