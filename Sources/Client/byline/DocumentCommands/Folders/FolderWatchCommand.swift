internal import ArgumentParser
internal import BylineClient
internal import DocumentIO
internal import FolderIdentity
internal import Folders
internal import FoundationEssentials
internal import Glibc
internal import SystemAccess
internal import SystemPackage
internal import UnixSignals

struct FolderWatchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Run the folder watcher in the foreground.",
        discussion: """
            With systemd, the unit byline-folders.service runs this command at every login. It \
            prints one line per event, picks up changes made by `byline folder add` and `remove`, \
            and keeps running when the daemon restarts. If the watcher is restarted within 10 s, \
            open documents keep their locks.

            EXAMPLES
              byline folder watch
            """)

    /// Only remove the markers of a watcher that has crashed.
    @Flag(name: .long, help: .private)
    var cleanUp = false

    @OptionGroup var home: HomeOption

    func run() async throws {
        let location = try home.location()
        // A share cannot be unmounted while it is a process's current directory.
        try? FilePath("/").enter()
        if cleanUp {
            guard let lock = try SingleInstanceLock(home: location) else { return }
            defer { withExtendedLifetime(lock) {} }
            return try FolderWatcher(home: location) { _ in }.cleanUp()
        }
        guard try !FolderSettings.load(from: location).folders.isEmpty else {
            throw Failure(.other, "there is no folder to watch; add one with `byline folder add`")
        }
        await AbsenceNotification(home: location).waitForHome()
        let lock = try await lock(location)
        defer { withExtendedLifetime(lock) {} }
        let guardian = startGuardian(location)
        let signals = await UnixSignalsSequence(trapping: [.sigint, .sigterm, .sighup])
        let bindings = try FolderBindings(
            paths: FolderSettings.load(from: location).folders.map(\.path))
        async let _: Void = bindings.restartWhenStale(log: Self.log)
        try await withThrowingTaskGroup { group in
            let (stop, stopper) = AsyncStream<Void>.makeStream()
            group.addTask {
                for await _ in signals { break }
                stopper.finish()
                try? await Task.sleep(for: FolderLimits.lastPasses * 2)
            }
            group.addTask { try await Self.watch(location, until: stop) }
            try await group.next()
            group.cancelAll()
            try await group.waitForAll()
        }
        // The shell may have been killed, and then needs no notice.
        _ = try? guardian?.writeAll("\n".utf8)
    }

    private static func watch(_ home: HomeLocation, until stop: AsyncStream<Void>) async throws {
        let watcher = try FolderWatcher(home: home, log: log)
        let (contacts, contact) = AsyncStream<FolderWatcher.Contact>.makeStream()
        watcher.onContact = { contact.yield($0) }
        async let notifying: Void = AbsenceNotification(home: home).follow(contacts)
        await watcher.run(until: stop)
        contact.finish()
        await notifying
    }

    @Sendable private static func log(_ text: String) {
        // A full disk or a closed pipe must not stop the watcher.
        try? Output.lines(["\(Clock.now().second)  \(text)"])
    }

    /// Acquires the watcher lock. Retries briefly, because the clean-up after a crashed watcher may
    /// still hold it.
    private func lock(_ location: HomeLocation) async throws -> SingleInstanceLock {
        let end = ContinuousClock.now + CommandLimits.instanceLock
        repeat {
            if let lock = try SingleInstanceLock(home: location) { return lock }
            try await Task.sleep(for: .milliseconds(50))
        } while .now < end
        throw Failure(
            .other,
            "a folder watcher is already running for this data directory; see `byline folder list`")
    }

    /// Starts a shell that removes the planted markers if this process is killed.
    ///
    /// - Returns: a descriptor. Writing a line to it makes the shell exit without cleaning up.
    private func startGuardian(_ location: HomeLocation) -> FileDescriptor? {
        guard let (reader, writer) = try? FileDescriptor.pipe(options: .closeOnExec) else {
            return nil
        }
        defer { try? reader.close() }
        let script = #"trap '' INT TERM HUP; read -r _ || exec "$0" "$@""#
        let command = [
            "/bin/sh", "-c", script, FilePath.ownProgram.string, "folder", "watch", "--clean-up",
        ]
        _ = try? ChildProcess(
            command + (location.named.map { ["--home", $0] } ?? []), [reader: .standardInput])
        return writer
    }
}
