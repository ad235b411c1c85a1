internal import BylineClient
internal import DurableFiles
internal import Foundation
internal import Storage

/// Moves a home's key and newsroom into a directory beside it, and a staged newsroom into their
/// place. Folders, kept versions, hooks, settings and allowed sites stay.
///
/// A file in the staging directory records which half is under way, so that the next start can
/// complete an interrupted swap. The swap counts as under way until that directory is discarded.
/// The home has a `byline.sqlite` throughout, or systemd would not start its daemon.
struct HomeSwap {
    private static let database = "byline.sqlite"
    /// The beginnings of the other names that belong to a newsroom.
    private static let files = [
        "identity.key", "joining.key", "backup-before-", "journal.sqlite", "byline.sqlite-",
        "seats",
        DatedTag.former, Uninvited.fileName,
    ]

    let home: String

    /// The home in which the next newsroom is founded or joined.
    var staging: String { home + "/next-newsroom" }
    /// It has the path of the directory beside the home.
    private var leaving: String { staging + "/leaving" }
    private var arriving: String { staging + "/arriving" }

    var isUnderWay: Bool { Self.exists(leaving) || Self.exists(arriving) }

    /// Waits for the daemon, which has been asked to stop.
    func lock() async throws -> HomeLock {
        let end = ContinuousClock.now + DaemonLimits.shutdownTimeout
        while .now < end {
            if let lock = try? Home.lock(at: home) { return lock }
            try await Task.sleep(for: .milliseconds(100))
        }
        return try Home.lock(at: home)
    }

    /// Shows that the files can be set aside, and leaves everything as it was.
    func rehearse() throws {
        rmdir(try makeAside())
        rmdir(staging)
    }

    /// Commits to the swap. The caller holds the lock.
    func begin() throws { try DurableFile.replace(leaving, with: makeAside().utf8) }

    /// Creates the directory beside the home by moving it there, as the files will be moved.
    private func makeAside() throws -> String {
        let paths = (1...).lazy.map { "\(home).left" + ($0 > 1 ? "-\($0)" : "") }
        let aside = paths.first { !Self.exists($0) } ?? home
        let new = staging + "/aside"
        for directory in [staging, new] { mkdir(directory, 0o700) }
        do {
            try DurableFile.move(new, to: aside)
        } catch {
            for directory in [new, staging] { rmdir(directory) }
            let problem =
                error.code == EXDEV
                ? "the home is a mount point; move its contents into a directory inside it, and "
                    + "use that as the home"
                : "\(String(cString: strerror(error.code))); make that possible, and try again"
            throw Obstacle(
                "nothing has changed, because the old newsroom cannot be moved to \(aside): "
                    + problem)
        }
        return aside
    }

    /// Moves the files of a swap that is under way, and returns where the old newsroom is. Every
    /// step can be repeated. The caller holds the lock.
    func complete() throws -> String {
        let old = "\(home)/\(Self.database)"
        let new = "\(staging)/\(Self.database)"
        if Self.exists(leaving) {
            let aside = try String(contentsOfFile: leaving, encoding: .utf8)
            let kept = "\(aside)/\(Self.database)"
            if Self.exists(new) { link(old, kept) }
            try Self.moveFiles(from: home, to: aside)
            if !Self.exists(kept) { try Self.move(old, to: kept) }
            try Self.move(leaving, to: arriving)
        }
        let aside = try String(contentsOfFile: arriving, encoding: .utf8)
        try Self.moveFiles(from: staging, to: home)
        if Self.exists(new) { try Self.move(new, to: old) }
        return aside
    }

    func discardStaging() throws {
        if Self.exists(staging) { try FileManager.default.removeItem(atPath: staging) }
    }

    private static func exists(_ path: String) -> Bool { access(path, F_OK) == 0 }

    private static func moveFiles(from source: String, to target: String) throws {
        for name in try FileManager.default.contentsOfDirectory(atPath: source).sorted()
        where files.contains(where: name.hasPrefix) {
            try move("\(source)/\(name)", to: "\(target)/\(name)")
        }
    }

    private static func move(_ source: String, to target: String) throws {
        do {
            try DurableFile.move(source, to: target)
        } catch {
            throw Obstacle(
                "cannot move \(source) to \(target): \(String(cString: strerror(error.code))); "
                    + "make that possible, and try again")
        }
    }
}
