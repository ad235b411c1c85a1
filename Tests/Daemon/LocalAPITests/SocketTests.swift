import APITestSupport
import BylineClient
import Foundation
import TestSupport
import Testing

@testable import LocalAPI

@Suite struct SocketTests {
    private static func mode(_ path: String) throws -> Int {
        let attributes = try FileManager.default.attributesOfItem(atPath: path)
        return try #require(attributes[.posixPermissions] as? Int)
    }

    @Test func `only the user can access the socket`() async throws {
        try await TestServer.run { server async throws in
            #expect(try Self.mode(server.socket) == 0o600)
        }
    }

    @Test func `a dead daemon's socket is replaced`() async throws {
        let home = TestServer.freshHome()
        try FileManager.default.createDirectory(atPath: home, withIntermediateDirectories: true)
        let path = home + "/byline.sock"
        let descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0)
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
        let bound = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, socklen_t(MemoryLayout<sockaddr_un>.size))
            }
        }
        #expect(bound == 0)
        close(descriptor)
        await #expect(throws: ClientError.noDaemon(socket: path)) {
            try await DaemonClient(socketPath: path).status()
        }
        try await TestServer.run(socket: path) { server async throws in
            #expect(try await server.client.status() == Sample.status)
        }
    }

    @Test func `a daemon whose home was moved does not overwrite the new home's board file`() throws
    {
        let home = TestServer.freshHome()
        let files = FileManager.default
        defer { for path in [home, home + ".old"] { try? files.removeItem(atPath: path) } }
        try files.createDirectory(atPath: home, withIntermediateDirectories: true)
        let old = BoardFile(home: home)
        try files.moveItem(atPath: home, toPath: home + ".old")
        try files.createDirectory(atPath: home, withIntermediateDirectories: true)
        let new = BoardFile(home: home)
        try new.write(BoardFile.Content(port: 2))
        #expect(throws: (any Error).self) { try old.write(BoardFile.Content(port: 1)) }
        #expect(new.read().port == 2)
    }

    @Test func `a file that is not a socket is left alone`() async throws {
        let home = TestServer.freshHome()
        let path = home + "/byline.sock"
        try FileManager.default.createDirectory(atPath: home, withIntermediateDirectories: true)
        try Data("precious".utf8).write(to: URL(fileURLWithPath: path))
        defer { try? FileManager.default.removeItem(atPath: home) }
        let error = await #expect(throws: Obstacle.self) {
            try await TestServer.run(socket: path) { _ in }
        }
        #expect(error?.description.contains("is not a socket") == true)
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "precious")
    }

    @Test func `the socket is removed at shutdown, and a client then finds no daemon`() async throws
    {
        let home = TestServer.freshHome()
        let path = home + "/byline.sock"
        try await TestServer.run(socket: path) { server async throws in
            #expect(FileManager.default.fileExists(atPath: server.socket))
        }
        #expect(!FileManager.default.fileExists(atPath: path))
        await #expect(throws: ClientError.noDaemon(socket: path)) {
            try await DaemonClient(socketPath: path).locks()
        }
        await #expect(throws: ClientError.noDaemon(socket: path)) {
            try await DaemonClient(socketPath: path).events()
        }
    }

    @Test(.needsOtherUser)
    func `a client sends nothing to another user's socket`() async throws {
        let home = TestServer.freshHome()
        let path = home + "/byline.sock"
        try FileManager.default.createDirectory(
            atPath: home, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o777])
        // The umask applied to the mode above.
        try FileManager.default.setAttributes([.posixPermissions: 0o777], ofItemAtPath: home)
        defer { try? FileManager.default.removeItem(atPath: home) }
        let trap = """
            import os, socket
            os.setgid(4711); os.setuid(4711)
            server = socket.socket(socket.AF_UNIX); server.bind("\(path)"); server.listen()
            open("\(home)/ready", "w").close()
            heard = server.accept()[0].recv(4096)
            open("\(home)/heard", "wb").write(heard)
            """
        async let trapped = Command(["python3", "-c", trap]).result()
        #expect(await eventually { FileManager.default.fileExists(atPath: home + "/ready") })
        await #expect(throws: ClientError.foreign(socket: path, user: 4_711)) {
            try await DaemonClient(socketPath: path).status()
        }
        #expect(try await trapped.status == 0)
        #expect(FileManager.default.contents(atPath: home + "/heard") == Data())
    }
}
