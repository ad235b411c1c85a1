internal import BylineClient
internal import Foundation
internal import Storage
internal import SystemAccess
internal import SystemPackage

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

    let home: FilePath

    /// The home in which the next newsroom is founded or joined.
    var staging: FilePath { home.appending("next-newsroom") }
    /// It has the path of the directory beside the home.
    private var leaving: FilePath { staging.appending("leaving") }
    private var arriving: FilePath { staging.appending("arriving") }

    var isUnderWay: Bool { leaving.exists || arriving.exists }

    /// Waits for the daemon, which has been asked to stop.
    func lock() async throws -> HomeLock {
        let end = ContinuousClock.now + DaemonLimits.shutdownTimeout
        while .now < end {
            if let lock = try? Home.lock(at: home.string) { return lock }
            try await Task.sleep(for: .milliseconds(100))
        }
        return try Home.lock(at: home.string)
    }

    /// Shows that the files can be set aside, and leaves everything as it was.
    func rehearse() throws {
        for directory in [try makeAside(), staging] { try? directory.removeEmptyDirectory() }
    }

    /// Commits to the swap. The caller holds the lock.
    func begin() throws { try leaving.replace(with: makeAside().string.utf8) }

    /// Creates the directory beside the home by moving it there, as the files will be moved.
    private func makeAside() throws -> FilePath {
        let paths = (1...).lazy.map { home.withSuffix(".left" + ($0 > 1 ? "-\($0)" : "")) }
        let aside = paths.first { !$0.exists } ?? home
        let new = staging.appending("aside")
        do {
            try new.makeDirectory()
            try new.renameDurably(to: aside)
        } catch {
            for directory in [new, staging] { try? directory.removeEmptyDirectory() }
            let problem =
                error.errno == .improperLink
                ? "the data directory is a mount point; move its contents into a directory inside "
                    + "it, and use that one instead"
                : "\(error.reason); make that possible, and try again"
            throw Obstacle(
                "nothing has changed, because the old newsroom cannot be moved to \(aside): "
                    + problem)
        }
        return aside
    }

    /// Moves the files of a swap that is under way, and returns where the old newsroom is. Every
    /// step can be repeated. The caller holds the lock.
    func complete() throws -> String {
        let old = home.appending(Self.database)
        let new = staging.appending(Self.database)
        if leaving.exists {
            let aside = FilePath(String(decoding: try leaving.read(), as: UTF8.self))
            let kept = aside.appending(Self.database)
            // If the file system has no hard links, the database is moved below.
            if new.exists { try? old.link(as: kept) }
            try Self.moveFiles(from: home, to: aside)
            if !kept.exists { try Self.move(old, to: kept) }
            try Self.move(leaving, to: arriving)
        }
        let aside = String(decoding: try arriving.read(), as: UTF8.self)
        try Self.moveFiles(from: staging, to: home)
        if new.exists { try Self.move(new, to: old) }
        return aside
    }

    func discardStaging() throws {
        if staging.exists { try staging.removeTree() }
    }

    private static func moveFiles(from source: FilePath, to target: FilePath) throws {
        for name in try source.list().entries.map(\.name).sorted()
        where files.contains(where: name.hasPrefix) {
            try move(source.appending(name), to: target.appending(name))
        }
    }

    private static func move(_ source: FilePath, to target: FilePath) throws {
        do {
            try source.renameDurably(to: target)
        } catch {
            throw Obstacle(
                "cannot move \(source) to \(target): \(error.reason); "
                    + "make that possible, and try again")
        }
    }
}
