import TestSupport
import Testing

@testable import DocumentIO
@testable import Documents
@testable import EditorActions

/// No more users can read a copy than its original.
@Suite struct AccessTests {
    /// `user::rw-, user:4711:rw-, group::---, mask::rw-, other::---`, in the kernel's format.
    private static let list =
        "02000000" + "01000600ffffffff" + "0200060067120000" + "04000000ffffffff"
        + "10000600ffffffff" + "20000000ffffffff"

    private let scratch: Scratch
    private let store: VersionStore
    private let path: String

    init() throws {
        scratch = try Scratch()
        store = VersionStore(in: scratch.root + "/state")
        path = try scratch.write("desk/a.md")
    }

    private func python(_ code: String, _ path: String) throws -> String {
        try Command.run("python3", "-c", "import os, sys; p = sys.argv[1]; " + code, path).trimmed
    }

    private func setList(_ kind: String, on path: String) throws {
        _ = try python(
            "os.setxattr(p, 'system.posix_acl_\(kind)', bytes.fromhex('\(Self.list)'))", path)
    }

    private func access(of path: String) throws -> String {
        try python(
            "print(oct(os.stat(p).st_mode & 0o777), "
                + "*[os.getxattr(p, n).hex() for n in os.listxattr(p) if 'acl' in n])", path)
    }

    @Test(arguments: [true, false])
    func `a merged file and a restored copy have the document's ACL, and no other`(hasList: Bool)
        throws
    {
        try scratch.sh("chmod 640 desk/a.md")
        if hasList { try setList("access", on: path) }
        if !hasList { try setList("default", on: scratch.root + "/desk") }
        let expected = hasList ? "0o660 " + Self.list : "0o640"
        let version = try store.keep(path, of: "a", because: .saved)
        #expect(try access(of: store.restore(version, beside: path)) == expected)
        try Replacement.write([65], to: path, notes: DocumentNotes(in: scratch.root + "/state")) {}
        #expect(try access(of: path) == expected && Files.text(of: path) == "A")
    }

    @Test(arguments: [["600"], ["640"], ["644"], ["600", "644"], ["644", "600"]])
    func `a deleted file is restored as private if its text ever was`(modes: [String]) throws {
        for mode in modes {
            try scratch.sh("chmod \(mode) desk/a.md")
            try store.keep(path, of: "a", because: .saved)
        }
        try scratch.sh("rm desk/a.md; touch usual")
        let restored = try store.restore(try #require(store.versions(of: "a").last), beside: path)
        let usual = try access(of: scratch.root + "/usual")
        #expect(try access(of: restored) == (modes == ["644"] ? usual : "0o600"))
    }
}
