import Foundation
import TestSupport
import Testing

extension Lab {
    /// Whether the editor programs of these tests are installed.
    static let hasEditors = ["soffice", "vim", "nano", "emacs", "tmux", "syncthing"]
        .allSatisfy { FileManager.default.isExecutableFile(atPath: "/usr/bin/\($0)") }

    /// Whether FUSE mounts can be made.
    static let hasMounts =
        (try? Command.run(
            "unshare", "--mount", "sh", "-ec",
            "mount -t tmpfs none /mnt; bindfs /usr /mnt; umount /mnt"))
        != nil

    /// Ada and Grace, each with a watcher on the folder Articles, which has the file story.md.
    ///
    /// - Parameters:
    ///   - options: those of `byline folder add`. The tests sync no markers, and say so. With
    ///     `--share` both use one directory.
    ///   - isMounted: each host reaches the share through a mount of its own.
    ///   - source: what the mount table names as the source of those mounts.
    ///   - prepare: runs on each workstation before its folder is added.
    static func withFolder(
        _ options: String..., policy: String = "advisory", isMounted: Bool = false,
        source: String? = nil,
        prepare: (Workstation) throws -> Void = { _ in },
        _ body: (_ ada: Workstation, _ grace: Workstation) async throws -> Void
    ) async throws {
        try await withScratch { scratch in
            try await with(hosts: 2) { lab in
                try await lab.found(["Ada", "Grace"], policy: policy)
                let stations = try lab.hosts.map { host in
                    let place = options.contains("--share") && !isMounted ? "server" : "\(host)"
                    return try Workstation(
                        host, folder: "\(scratch)/\(place)/Articles", in: scratch)
                }
                for station in stations {
                    // Unless its directory has a comma, bindfs names that as the source.
                    let server = "\(scratch)/" + (source == nil ? "server" : "file,server")
                    if isMounted { try await station.mount(server, as: source) }
                    try station.host.launch()
                }
                try await lab.meet()
                if policy == "quorum" { try await lab.vote() }
                for station in stations {
                    try station.sh("[ -e story.md ] || echo 'First draft.' > story.md")
                    try prepare(station)
                    try station.sh(
                        "byline folder add . --markers-excluded " + options.joined(separator: " "))
                }
                for station in stations { try await station.startWatcher() }
                try await body(stations[0], stations[1])
                #expect(stations.map(\.watcherHasDied) == [false, false])
            }
        }
    }

    /// Gives `body` a directory that all users can enter, with the programs in `bin`.
    static func withScratch(_ body: (String) async throws -> Void) async throws {
        // Vim saves differently below /tmp, and the checkout may be closed to other users.
        let scratch = "/var/tmp/byline-folders-\(UUID().uuidString.prefix(8))"
        defer { _ = try? Command.run("rm", "-rf", scratch) }
        try Command.run("install", "-d", "-m", "755", scratch, "\(scratch)/bin")
        let programs =
            ["byline", "bylined"].map { "\(Programs.directory.path)/\($0)" }
            + ["office", "saver", "file_events"].map {
                "\(Command.root.path)/Tests/System/LabTests/editors/\($0).py"
            }
            + ["\(scratch)/bin"]
        if (try? Command.run(["cp", "-l"] + programs)) == nil {
            try Command.run(["cp", "-f"] + programs)
        }
        try Command.run("install", "-d", "-m", "755", "\(scratch)/share/byline")
        try Command.run(
            "cp", "-rL", "\(Command.root.path)/Sources/Editing/Comparison",
            "\(scratch)/share/byline/comparison")
        try await body(scratch)
    }
}
