import Foundation
import Newsroom
import Replication
import Testing
import Wire

@testable import Storage

@Suite struct ActionTests {
    @Test func `this member's actions survive a restart in order, until they are discarded`() throws
    {
        let home = try TestHome()
        let first = try action("chat/said", stamp: 5, of: home.member)
        let second = try action("chat/read", stamp: 6, of: home.member)
        for _ in 1...2 {
            let boot = try home.rebooted(after: [.ownAction(second), .ownAction(first)])
            #expect(boot.ownActions == [first, second])
        }
        let later = try home.rebooted(after: [.forgetOwnActions(through: first.id.lamport)])
        #expect(later.ownActions == [second])
    }

    @Test func `when more actions are stored than the window holds, the oldest are deleted`() throws
    {
        let home = try TestHome()
        let actions = try (1...UInt64(NewsroomLimits.actionWindow) + 3).map {
            try action("a", stamp: $0 * 7, of: home.member)
        }
        let boot = try home.rebooted(after: actions.map { .ownAction($0) })
        #expect(boot.ownActions == Array(actions.dropFirst(3)))
    }

    @Test func `a stored action with an invalid type is reported as database damage`() throws {
        let home = try TestHome()
        _ = try home.rebooted(
            after: [.ownAction(try action("chat/said", stamp: 5, of: home.member))])
        var database = try #require(home.bytes(home.database))
        let type = try #require(database.range(of: Data("chat/said".utf8)))
        database.replaceSubrange(type, with: Data("chat\nsaid".utf8))
        for suffix in ["-wal", "-shm"] {
            try? FileManager.default.removeItem(atPath: home.database + suffix)
        }
        try database.write(to: URL(fileURLWithPath: home.database))
        let error = #expect(throws: StorageError.self) { try home.boot() }
        #expect(error?.description.contains("own_actions") ?? false)
    }
}
