internal import Documents
package import FolderIdentity

extension SeenMarker {
    /// Whether the marker names this machine, or a program here wrote it under an earlier name.
    package func isFromThisMachine(in folder: Folder, user: LocalUser) -> Bool {
        guard let host = marker?.host else { return false }
        return user.isOn(host: host) || processUnderFormerName(in: folder, user: user) != nil
    }

    /// Returns this user's process that has written a marker with another host name, because the
    /// machine was renamed since.
    ///
    /// A colleague may have the same login and pid, so the process must also have the document
    /// open. LibreOffice names no pid, and opens a colleague's read-only document like its own. Its
    /// marker must have a former name of this machine, and its process be older than the renaming.
    package func processUnderFormerName(in folder: Folder, user: LocalUser) -> LocalProcess? {
        guard let marker, let host = marker.host, let document, marker.author == .editor,
            marker.login ?? marker.user == user.login
        else { return nil }
        let named = marker.pid.flatMap(LocalProcess.init)
        func isOlderThanRenaming(_ process: LocalProcess) -> Bool {
            user.renaming(from: host).map { process.started < $0 } ?? false
        }
        switch marker.program.rules.process {
        case .opensDocument(let name):
            guard user.renaming(from: host) != nil else { return nil }
            return LocalProcess.all.first {
                $0.executable.hasPrefix(name) && isOlderThanRenaming($0)
                    && $0.openFiles.contains(document, in: folder)
            }
        case .opensMarker: return named?.openFiles.contains(path, in: folder) == true ? named : nil
        case .hasPID(let name):
            // These programs keep no file open, and may have opened this one after their start.
            guard let named, named.executable.contains(name) else { return nil }
            return named.wasStarted(with: document, in: folder) || isOlderThanRenaming(named)
                ? named : nil
        case .none: return nil
        }
    }
}
