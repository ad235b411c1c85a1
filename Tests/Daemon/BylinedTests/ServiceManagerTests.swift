import BylineClient
import Foundation
import Testing

@testable import bylined

/// The notifications that a service manager receives, on a real socket.
@Suite struct ServiceManagerTests {
    @Test(arguments: ["@byline-\(getpid())", "\(NSTemporaryDirectory())/byline-\(getpid())"])
    func `a notification is one datagram, and the watchdog timeout is read`(name: String) throws {
        let listener = socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue), 0)
        defer {
            close(listener)
            unlink(name)
        }
        let address = try #require(UnixAddress(name))
        try #require(address.with { bind(listener, $0, $1) } == 0)
        let manager = try #require(
            ServiceManager(environment: ["NOTIFY_SOCKET": name, "WATCHDOG_USEC": "30000000"]))
        #expect(manager.watchdogTimeout == .seconds(30))
        manager.notify("READY=1", "STATUS=well")
        var heard = [UInt8](repeating: 0, count: 100)
        let count = recv(listener, &heard, heard.count, Int32(MSG_DONTWAIT))
        let text = String(decoding: heard.prefix(max(0, count)), as: UTF8.self)
        #expect(text == "READY=1\nSTATUS=well")
    }

    @Test func `systemd is used only with NOTIFY_SOCKET, and another pid's watchdog is ignored`() {
        #expect(ServiceManager(environment: [:]) == nil)
        let other = ServiceManager(
            environment: ["NOTIFY_SOCKET": "/s", "WATCHDOG_USEC": "1", "WATCHDOG_PID": "1"])
        #expect(other != nil && other?.watchdogTimeout == nil)
    }
}
