internal import Documents
internal import FileFacts
internal import FolderIdentity
internal import Glibc

extension MarkerTable {
    /// Whether a program of this user has left a marker behind in a crash, and it holds no text.
    /// That program would reuse or delete it without a question.
    package func isLeftOver(_ path: String, by user: LocalUser) -> Bool {
        guard let seen = markers[path], let marker = seen.marker, let document = seen.document,
            marker.program.rules.ignoresLeftover, marker.author == .editor,
            marker.host.map(user.isOn) == true,
            seen.metadata.owner == geteuid(),
            .wallClock - seen.metadata.changed > FolderLimits.newMarker
        else { return false }
        // After a restart of the machine, another program may have the marker's pid.
        let isOlder = { (process: LocalProcess) in
            process.started < seen.metadata.changed + FolderLimits.newMarker
        }
        switch marker.program.rules.process {
        case .opensMarker where !marker.isDirty:
            return !LocalProcess.all.contains { $0.openFiles.contains(path, in: folder) }
                && marker.pid.flatMap(LocalProcess.init).map(isOlder) != true
        case .opensDocument(let name):
            return !LocalProcess.all.contains {
                $0.executable.hasPrefix(name)
                    && (isOlder($0) || $0.openFiles.contains(document, in: folder))
            }
        case .hasPID: return marker.pid.flatMap(LocalProcess.init).map(isOlder) != true
        default: return false
        }
    }
}
