internal import Dispatch
internal import Glibc
internal import Synchronization

/// Reads a folder's name, which also shows whether its disk or share is there.
///
/// A file server that has gone can block every call for as long as it is away. A network folder is
/// therefore asked on a thread of its own, so that the other folders go on.
final class RootProbe: Sendable {
    /// Why a folder is unavailable.
    struct Outage: Error {
        let description: String
        /// Whether calls on it would block.
        var isHung = false
    }

    private let root: String
    private let isOnNetwork: Bool
    private let queue = DispatchQueue(label: "byline.probe")
    /// Since when the server's answer is awaited.
    private let pending = Mutex<ContinuousClock.Instant?>(nil)
    private let contact: @Sendable (String) -> Void

    /// - Parameter contact: a call that no cache answers.
    init(
        root: String, isOnNetwork: Bool,
        contact: @escaping @Sendable (String) -> Void = RootProbe.askForFreeSpace
    ) {
        (self.root, self.isOnNetwork, self.contact) = (root, isOnNetwork, contact)
    }

    func read(within limit: Duration = FolderLimits.serverAnswer) async -> Result<Folder, Outage> {
        if isOnNetwork, await !answers(within: limit) {
            let text =
                "the server of \(root) does not answer, so nothing is claimed there; check the "
                + "network and the server"
            return .failure(Outage(description: text, isHung: true))
        }
        do {
            if let folder = try Folder.at(root) { return .success(folder) }
        } catch {
            return .failure(Outage(description: error.description))
        }
        let text =
            "\(root) is unavailable or has lost its file .byline, so nothing is claimed there; "
            + "mount it, or add it again"
        return .failure(Outage(description: text))
    }

    /// A call that is still blocked is not repeated, and not waited for again.
    private func answers(within limit: Duration) async -> Bool {
        let (since, isNew) = pending.withLock { pending in
            defer { pending = pending ?? .now }
            return (pending ?? .now, pending == nil)
        }
        if isNew {
            queue.async { [self] in
                contact(root)
                pending.withLock { $0 = nil }
            }
        }
        while pending.withLock({ $0 != nil }) {
            guard .now < since + limit, (try? await Task.sleep(for: .milliseconds(2))) != nil else {
                return false
            }
        }
        return true
    }

    @Sendable static func askForFreeSpace(_ path: String) {
        var status = statvfs()
        statvfs(path, &status)
    }
}
