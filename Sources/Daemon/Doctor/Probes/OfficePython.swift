internal import FolderIdentity
internal import FoundationEssentials
internal import Glibc

/// LibreOffice finds its Python through PATH, and crashes at start if that is another one.
enum OfficePython {
    /// The other `python3` that LibreOffice would take; nil without Byline's extension.
    static var foreign: String? {
        guard OfficeExtension.isInstalled, let path = ProcessInfo.processInfo.environment["PATH"]
        else { return nil }
        let first = path.split(separator: ":").first { access("\($0)/python3", X_OK) == 0 }
        return first.flatMap { Path.resolved(String($0)) == "/usr/bin" ? nil : "\($0)/python3" }
    }
}
