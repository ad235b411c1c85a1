import Foundation
import TestSupport

/// A lab host whose editor is an ordinary user, with a folder and its watcher.
final class Workstation {
    /// Accounts that every Debian has.
    private static let accounts = ["news", "games", "backup"]

    let host: Host
    /// The folder's root on this host.
    let folder: String
    /// The user's home directory.
    let home: String
    let account: String
    private let programs: String
    private var watcher: Child?
    /// The process that serves a mounted folder.
    private(set) var fileServer: Child?

    init(_ host: Host, folder: String, in scratch: String) throws {
        self.host = host
        self.folder = folder
        account = Self.accounts[host.number - 1]
        programs = "\(scratch)/bin"
        home = "\(scratch)/\(account)"
        try Command.run("install", "-d", "-m", "2775", "-o", account, "-g", "users", home, folder)
        try Command.run("chown", "-R", account, host.home.path)
        try Command.run("chmod", "755", host.directory.deletingLastPathComponent().path)
        host.environment = asUser
    }

    /// The arguments of env(1) with which a command runs as this editor.
    private var asUser: [String] {
        [
            "HOME=\(home)", "PATH=\(programs):/usr/bin:/bin", "USER=\(account)",
            "LOGNAME=\(account)", "SHELL=/bin/sh", "LANG=C.UTF-8", "setpriv", "--reuid=\(account)",
            "--regid=users", "--clear-groups", "sh", "-c", #"umask 002; cd "$HOME"; exec "$@""#,
            "-",
        ]
    }

    /// Runs a shell command as the editor, in the folder.
    func attempt(_ script: String, _ arguments: String...) throws -> Outcome {
        try attempt(script, arguments)
    }

    /// The same with an array of arguments, and a time limit.
    func attempt(_ script: String, _ arguments: [String], seconds: Int = Command.limitSeconds)
        throws -> Outcome
    {
        try host.run(
            ["env"] + asUser + ["sh", "-ec", #"cd "$0"; "# + script, folder] + arguments,
            seconds: seconds)
    }

    /// Runs a shell command as the editor, requires success, and returns its output.
    @discardableResult
    func sh(_ script: String, _ arguments: String...) throws -> String {
        let outcome = try attempt(script, arguments)
        guard outcome.status == 0 else {
            throw NotAsExpected(description: "\(script) \(arguments) on \(host): \(outcome)")
        }
        return outcome.output
    }

    /// Starts a program as the editor; its output goes to the host's log.
    func start(_ command: [String]) throws -> Child {
        try Command.start(
            ["scripts/lab", "exec", "\(host.number)", "env"] + asUser + command,
            lab: host.lab.name, output: host.log, errors: host.log)
    }

    func path(_ name: String) -> String { "\(folder)/\(name)" }

    func text(of name: String) throws -> String {
        try Command.text(of: URL(fileURLWithPath: path(name)))
    }

    /// The markers in the folder's top directory.
    var markers: [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [])
            .filter { $0.hasPrefix(".~") || $0.hasPrefix(".#") || $0.hasSuffix(".swp") }.sorted()
    }

    /// Mounts a directory through FUSE. As with NFS, the kernel then reports only the changes that
    /// go through this mount.
    ///
    /// - Parameter source: what the mount table names as its source, instead of the directory.
    func mount(_ directory: String, as source: String? = nil) async throws {
        try Command.run("install", "-d", "-m", "2775", "-g", "users", directory)
        fileServer = try Command.start(
            ["scripts/lab", "exec", "\(host.number)", "bindfs", "-f", directory, folder]
                + (source.map { ["-o", "fsname=\($0)"] } ?? []),
            lab: host.lab.name, output: host.log, errors: host.log)
        try await eventually("it is mounted") { try host.run("mountpoint", folder).status == 0 }
    }

    // MARK: The watcher

    /// Starts the watcher, and waits until it has reported to the daemon.
    ///
    /// - Parameter wrapper: a command that runs it.
    func startWatcher(under wrapper: [String] = []) async throws {
        let starts = {
            (try? Command.text(of: self.host.log))?.ranges(of: "  watching ").count ?? 0
        }
        let before = starts()
        watcher = try start(wrapper + ["byline", "folder", "watch"])
        try await eventually("\(host) watches its folder", within: patience) {
            try starts() > before && listing().folders.first?.files.isEmpty == false
        }
    }

    func signalWatcher(_ signal: Int32) {
        watcher?.send(signal)
        guard [SIGTERM, SIGKILL].contains(signal) else { return }
        watcher?.wait()
        watcher = nil
    }

    var watcherHasDied: Bool { watcher?.isRunning == false }

    /// The output of `byline folder list --json`.
    struct Listing: Decodable {
        struct Folder: Decodable {
            let fileCount: Int
            let files: [[String: String]]
            let warnings: [String]
        }
        struct Alert: Decodable {
            let event: String
            let text: String
        }
        let folders: [Folder]
        let alerts: [Alert]
    }

    func listing() throws -> Listing { try host.succeed("folder", "list", "--json").decoded() }

    /// The texts of the alerts of one kind so far.
    func alerts(_ event: String) throws -> [String] {
        try listing().alerts.filter { $0.event == event }.map(\.text)
    }

    // MARK: Expectations

    /// Waits for an alert that contains a text.
    func isTold(_ event: String, _ text: String, line: Int = #line, file: String = #fileID)
        async throws
    {
        try await eventually("\(host) is told \(text)", within: patience, line: line, file: file) {
            try alerts(event).contains { $0.contains(text) }
        }
    }

    /// Waits for a warning that contains a text.
    func isWarned(_ text: String, line: Int = #line, file: String = #fileID) async throws {
        try await eventually("\(host) warns of \(text)", within: patience, line: line, file: file) {
            try listing().folders.flatMap(\.warnings).contains { $0.contains(text) }
        }
    }

    /// Waits until this host sees that an editor holds a file of the folder.
    @discardableResult
    func sees(
        _ editor: String, holding name: String, as changes: String? = nil, line: Int = #line,
        file: String = #fileID
    ) async throws -> Lock {
        let what = "\(host) sees \(editor) hold \(name) \(changes ?? "")"
        return try await eventually(what, within: patience, line: line, file: file) { () -> Lock? in
            try host.lock("Articles/\(name)").flatMap {
                $0.state == "held" && $0.holder.editor == editor
                    && changes ?? $0.changes?.state == $0.changes?.state ? $0 : nil
            }
        }
    }

    func seesFree(_ name: String, line: Int = #line, file: String = #fileID) async throws {
        try await eventually("\(host) sees \(name) free", within: patience, line: line, file: file)
        {
            try host.lock("Articles/\(name)") == nil
        }
    }

    /// Waits until the last recorded revision is the hash of the file on a workstation.
    func seesSave(of name: String, on other: Workstation, line: Int = #line, file: String = #fileID)
        async throws
    {
        try await eventually("\(host) sees the save", within: patience, line: line, file: file) {
            try host.lock("Articles/\(name)")?.lastRevision?.revision == other.revision(of: name)
        }
    }

    func revision(of name: String) throws -> String {
        String(try Command.run("sha256sum", path(name)).prefix(16))
    }

    /// The kept versions of a file, as "reason revision".
    func versions(of name: String) throws -> [String] {
        struct Version: Decodable { let reason, revision: String }
        return try attempt(#"byline versions "./$1" --json"#, name).decoded(as: [Version].self)
            .map { "\($0.reason) \($0.revision)" }
    }

    /// Copies a file to another workstation and keeps its modification time, as a sync tool does.
    func sync(_ name: String, to other: Workstation) throws {
        try other.sh(#"cp --preserve=timestamps "$1" .part; mv .part "$2""#, path(name), name)
    }

    /// A generous timeout, because several suites and LibreOffice share the processors.
    private var patience: Duration { .seconds(25) }
}
