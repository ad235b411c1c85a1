import Foundation
import TestSupport
import Testing

extension Lab {
    /// Whether `scripts/lab guest --install` has run.
    static let hasGuests = FileManager.default.fileExists(
        atPath: "\(Command.root.path)/.build/guest")

    /// The host that serves the share of ``withShare(over:_:)``.
    static let fileServer = 3

    /// Ada and Grace in QEMU guests, each with a watcher on a real mount of the folder Articles,
    /// which has the file story.md. A guest mounts it at the path that it has on the server, so a
    /// workstation's `text(of:)` reads the server's disk.
    ///
    /// - Parameters:
    ///   - fileSystem: `smb` or `nfs`.
    ///   - prepare: runs on each workstation before it becomes a guest, and so at full speed.
    static func withShare(
        over fileSystem: String, prepare: (Workstation) async throws -> Void = { _ in },
        _ body: (_ ada: Workstation, _ grace: Workstation) async throws -> Void
    ) async throws {
        try await withScratch { scratch in
            try await with(hosts: 3) { lab in
                lab.setLastHostAside()
                try await lab.found(["Ada", "Grace"])
                let folder = "\(scratch)/server/Articles"
                let stations = try lab.hosts.map {
                    try Workstation($0, folder: folder, in: scratch)
                }
                try stations[0].sh("echo 'First draft.' > story.md")
                for station in stations { try await prepare(station) }
                try lab.run("share", "\(fileServer)", folder)
                try Command.run(
                    "env", "LAB_NAME=\(lab.name)", "\(Command.root.path)/scripts/lab", "guest",
                    "1,2")
                for station in stations {
                    let host = station.host
                    try lab.run(
                        "mount", "\(host.number)", fileSystem, "\(fileServer)", folder,
                        station.account)
                    try host.launch()
                }
                try await lab.meet(within: .seconds(60))
                for station in stations {
                    try station.sh("byline folder add . --share")
                    try await station.startWatcher()
                }
                try await body(stations[0], stations[1])
                #expect(stations.map(\.watcherHasDied) == [false, false])
            }
        }
    }
}
