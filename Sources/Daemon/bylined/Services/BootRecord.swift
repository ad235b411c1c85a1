internal import DurableFiles
internal import FoundationEssentials

/// Remembers in which boot of the machine the daemon last ran.
enum BootRecord {
    /// Records this boot in a home, and returns whether the last run was in another one. A boot
    /// that is unknown, or cannot be recorded, counts as the same.
    static func advance(in home: String, from source: String = "/proc/sys/kernel/random/boot_id")
        -> Bool
    {
        let path = home + "/boot-id"
        let last = (try? String(contentsOfFile: path, encoding: .utf8)) ?? ""
        guard let current = try? String(contentsOfFile: source, encoding: .utf8), !current.isEmpty,
            current != last,
            (try? DurableFile.replace(path, with: Array(current.utf8), mode: 0o600)) != nil
        else { return false }
        return !last.isEmpty
    }
}
