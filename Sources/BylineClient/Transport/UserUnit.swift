internal import Glibc

/// The daemon as a unit of its user's systemd, which starts it at every login.
public enum UserUnit {
    /// Its name to systemctl(1) and journalctl(1).
    public static let name = "bylined.service"
    /// The unit of the folder watcher.
    package static let watcher = "byline-folders.service"

    /// Whether the user's systemd runs, and some directory of systemd.unit(5) has the unit.
    static func isAvailable(in userHome: String, runtime: String?) -> Bool {
        guard let runtime, access("\(runtime)/systemd/private", F_OK) == 0 else { return false }
        let directories = [
            "\(userHome)/.local/share", "/etc", "/usr/local/lib", "/usr/lib",
        ]
        return directories.contains { access("\($0)/systemd/user/\(name)", F_OK) == 0 }
    }
}
