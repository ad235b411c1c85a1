import BylineClient
import Foundation
import Hooks
import Logging
import Synchronization

/// A temporary home with hooks, and the daemon's log of them. The home is deleted with this value.
final class HookHome: Sendable {
    let path = FileManager.default.temporaryDirectory.path + "/byline-hooks-\(UUID())"
    let log = Lines()

    /// The log: one line per message, with its metadata.
    final class Lines: Sendable {
        private let lines = Mutex<[String]>([])

        var all: [String] { lines.withLock { $0 } }

        func add(_ line: String) { lines.withLock { $0.append(line) } }
    }

    init() throws {
        try FileManager.default.createDirectory(
            atPath: path + "/hooks", withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
    }

    deinit { try? FileManager.default.removeItem(atPath: path) }

    /// Writes a hook, or a script that a hook calls.
    func write(_ name: String, _ script: String, mode: Int = 0o700) throws {
        let file = "\(path)/hooks/\(name)"
        try ("#!/bin/sh\n" + script + "\n").write(toFile: file, atomically: true, encoding: .utf8)
        try FileManager.default.setAttributes([.posixPermissions: mode], ofItemAtPath: file)
    }

    func runner(patience: Duration = .seconds(60), grace: Duration = .seconds(2)) throws
        -> HookRunner
    {
        var limits = HookLimits()
        limits.timeout = patience
        limits.grace = grace
        return HookRunner(
            of: try HomeLocation(home: path), limits: limits,
            logger: Logger(label: "hooks") { _ in Recording(lines: self.log) })
    }

    /// Returns the contents of a file that a hook wrote in the home.
    func text(_ name: String) -> String {
        (try? String(contentsOfFile: "\(path)/\(name)", encoding: .utf8)) ?? ""
    }
}

private struct Recording: LogHandler {
    let lines: HookHome.Lines
    var metadata: Logger.Metadata = [:]
    var logLevel = Logger.Level.trace

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { metadata[key] }
        set { metadata[key] = newValue }
    }

    func log(event: LogEvent) {
        lines.add("\(event.message) \(event.metadata ?? [:])")
    }
}

/// Sample daemon events.
enum Events {
    static let grace = Holder(member: "bb", editor: "Grace", device: "host-2", isSelf: false)

    static func claimed(_ article: String) -> Event {
        .change(.claimed, of: article, lock: nil)
    }

    static func released(_ article: String) -> Event {
        .change(.released, of: article, lock: nil)
    }

    static func lost(_ article: String, _ reason: LossReason) -> Event {
        Event(.lost, "you lost \(article)", of: article) {
            $0.by = grace
            $0.reason = reason
            $0.notice = "7-aa"
        }
    }
}
