import APITestSupport
import BylineClient
import Foundation
import LocalAPI
import Logging
import Testing

@Suite final class SocketLinkTests: Sendable {
    private let folder = TestServer.freshHome()
    private let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
    private var path: String { folder + "/byline/byline.sock" }
    private var target: String? { try? FileManager.default.destinationOfSymbolicLink(atPath: path) }

    init() throws {
        try FileManager.default.createDirectory(
            atPath: folder, withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
    }

    deinit { try? FileManager.default.removeItem(atPath: folder) }

    private func home(_ state: String, named: String? = nil) throws -> HomeLocation {
        try HomeLocation(
            home: named,
            environment: ["XDG_STATE_HOME": "\(folder)/\(state)", "XDG_RUNTIME_DIR": folder])
    }

    @Test func `the link points to the daemon's socket, and a second daemon leaves it alone`()
        async throws
    {
        let home = try home("first")
        let link = try #require(SocketLink(for: home, logger: logger))
        try await TestServer.run(socket: home.socket) { _ async throws in
            #expect(try await DaemonClient(socketPath: path).status() == Sample.status)
            #expect(SocketLink(for: try self.home("second"), logger: logger) == nil)
            #expect(target == home.socket)
        }
        link.remove()
        #expect(target == nil)
    }

    @Test func `the link of a daemon that does not listen is replaced`() throws {
        let stale = try #require(SocketLink(for: home("first"), logger: logger))
        #expect(SocketLink(for: try home("second"), logger: logger) != nil)
        stale.remove()
        #expect(target == (try home("second").socket))
    }

    @Test func `a daemon leaves its successor's link to the same path alone`() throws {
        let old = try #require(SocketLink(for: home("first"), logger: logger))
        let new = try #require(SocketLink(for: home("first"), logger: logger))
        old.remove()
        #expect(target == (try home("first").socket))
        new.remove()
        #expect(target == nil)
    }

    @Test func `only the default home gets a link to its socket, which never replaces a file`()
        throws
    {
        #expect(SocketLink(for: try home("first", named: folder), logger: logger) == nil)
        #expect(target == nil)
        try FileManager.default.createDirectory(
            atPath: folder + "/byline", withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
        try "kept".write(toFile: path, atomically: true, encoding: .utf8)
        #expect(SocketLink(for: try home("first"), logger: logger) == nil)
        #expect(try String(contentsOfFile: path, encoding: .utf8) == "kept")
    }
}
