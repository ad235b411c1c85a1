public import BylineClient
internal import Glibc

/// The right to watch a home's folders. One process has it, until it ends in any way.
public final class SingleInstanceLock: Sendable {
    private let descriptor: Int32

    /// Nil if another process has it.
    public init?(home: HomeLocation) throws(FolderError) {
        let path = Path.join(home.state, "folders.lock")
        descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw FolderError(cannot: "create \(path)") }
        guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else { return nil }
    }

    /// Whether a watcher runs.
    public static func isTaken(home: HomeLocation) -> Bool {
        do {
            return try SingleInstanceLock(home: home) == nil
        } catch {
            return false
        }
    }

    deinit { if descriptor >= 0 { close(descriptor) } }
}
